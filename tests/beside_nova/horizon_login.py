"""Logs in as Horizon's form does, and prints the user's regions. Runs in the released Horizon's environment."""

import json
import os
import sys

import django

if __name__ == "__main__":
    os.environ["DJANGO_SETTINGS_MODULE"] = "openstack_dashboard.settings"
    django.setup()

    from django.contrib.auth import authenticate
    from django.contrib.sessions.backends.signed_cookies import SessionStore
    from django.test import RequestFactory

    request = RequestFactory().post("/auth/login/")
    request.session = SessionStore()
    user = authenticate(request, **json.loads(sys.argv[1]))
    print(json.dumps({"default": user.services_region, "menu": user.available_services_regions}))
