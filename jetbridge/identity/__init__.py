"""Authentication: the password file, tokens and Keystone.

A user's tokens, tunnels, consoles and transfers end when the serial in ``logins`` changes (``endings.py``). Each ended
secret is recorded in ``ended_access``, which a restore carries over. The tokens of an application credential are tied
to its row instead (``credentials.py``), and each policy rule must allow both its roles and its user's.

With single sign-on, ``provider.py`` says who someone is, ``sign_on.py`` finds their account, and they get our own tokens
and login keys. An expiry or a lapse changes no secret: ``Authenticator`` compares the time at each check (``expiry.py``).
"""
