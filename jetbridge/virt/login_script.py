"""The shell scripts that give a guest a new key or password.

cloud-init applies keys once, and keeps the vendor data of its first boot. So the boot hook only runs a script from the
config drive, which can change.
"""

from __future__ import annotations

import shlex

from jetbridge.model.login_offer import REPORT, LoginOffer, key_data

PATH = "jetbridge/login.sh"

HOOK = f"""
drive=$(blkid -c /dev/null -t LABEL=config-2 -o device /dev/sr* | head -n 1)
folder=$(mktemp -d /run/jetbridge.XXXXXX) || exit
if mount -t iso9660 -o ro "$drive" "$folder"; then
    [ ! -e "$folder/{PATH}" ] || sh "$folder/{PATH}"
    umount "$folder"
fi
rmdir "$folder"
"""
"""The part of the boot hook."""

_APPLY = r"""
applied=$root/var/lib/jetbridge-logins/$id
instance=$root/var/lib/cloud/instance
late=$instance/scripts/00-jetbridge-login

# At the first boot, cloud-init has yet to create the accounts. It runs this copy after that.
if [ "$0" = "$late" ]; then
    rm -f "$late"
elif [ ! -e "$instance/sem/config_scripts_user" ]; then
    mkdir -p "$instance/scripts" && install -m 700 "$0" "$late"
    exit
fi

default_user() {
    cat "$root"/etc/cloud/cloud.cfg "$root"/etc/cloud/cloud.cfg.d/*.cfg 2>/dev/null | tr -d "\"'" |
        awk '$1 == "default_user:" { inside = 1 } inside && $1 == "name:" { name = $2; inside = 0 } END { print name }'
}

# rewrite KEYS_TO_DROP LINES_TO_ADD
rewrite() {
    [ ! -L "$home/.ssh" ] && [ ! -L "$file" ] || return
    [ -d "$home/.ssh" ] || install -d -m 700 -o "$uid" -g "$gid" "$home/.ssh" || return
    new=$(mktemp "$file.XXXXXX") || return
    if { [ ! -e "$file" ] || grep -avF "$1" "$file" || [ $? = 1 ]; } >"$new" &&
        { [ -z "$2" ] || printf '%s\n' "$2" >>"$new"; } && chown "$uid:$gid" "$new" && mv "$new" "$file"; then
        ! command -v restorecon >/dev/null || restorecon -R "$home/.ssh"
    else
        rm -f "$new"
        return 1
    fi
}

# The new keys go to the named account, and to each account that a known key opens without restrictions.
change_keys() {
    added=
    while IFS=: read -r name _ uid gid _ home _; do
        home=$root$home
        file=$home/.ssh/authorized_keys
        [ "$(stat -Lc %u "$home" 2>/dev/null)" = "$uid" ] || continue
        if [ "$name" = "$1" ] || { [ -n "$known" ] && grep -asF "$known" "$file" | grep -Eq '^(ssh|ecdsa|sk)-'; }; then
            rewrite "$changed" "$add" || return
            added=yes
        elif [ -n "$remove" ] && grep -qsF "$remove" "$file"; then
            rewrite "$remove" "" || return
        fi
    done <"$root/etc/passwd"
    [ -n "$added" ] || [ -z "$add" ]
}

apply() {
    account=${admin:-$(default_user)}
    cut -d: -f1 "$root/etc/passwd" | grep -qxF -e "$account" || account=
    [ -z "$changed" ] || change_keys "$account" || { [ -z "$account$added" ] && change_keys root; } || return
    [ -z "$hash" ] || printf '%s:%s\n' "${admin:-root}" "$hash" | chpasswd -e || return
    sync
    mkdir -p "${applied%/*}" && touch "$applied" && sync
}

# An imported or restored disk, or a snapshot, has keys of which the database has no record.
count_unknown_keys() {
    while IFS=: read -r _ _ _ _ _ home _; do
        [ ! -f "$root$home/.ssh/authorized_keys" ] || grep -av '^[[:space:]]*#' "$root$home/.ssh/authorized_keys"
    done <"$root/etc/passwd" | grep -aoE 'AAAA[A-Za-z0-9+/]{16,}=*' | sort -u | grep -cvxF "$expected"
}

if [ -e "$applied" ] || apply; then result=applied; else result=failed; fi
lines="$report $id $result"
[ -z "$changed" ] || lines=$(printf '%s\n' "$report $id keeps $(count_unknown_keys) unknown keys" "$lines")
for port in "$root/dev/ttyS0" "$root/dev/ttyAMA0"; do
    [ ! -e "$port" ] || printf '\n%s\n' "$lines" >>"$port"
done
echo "$lines"
"""


def login_script(offer: LoginOffer, admin_user: str, root: str = "") -> bytes:
    """Return the script that applies the offer once, in the file system at ``root``, and reports at every boot.

    ``admin_user`` is the image's account, if it names one. Otherwise keys go to cloud-init's default user, and a
    password to root.
    """
    variables = {
        "root": root,
        "id": offer.id,
        "report": REPORT,
        "admin": admin_user,
        "hash": offer.password_hash or "",
        "add": "\n".join(offer.add),
        "remove": "\n".join(offer.remove),
        "changed": "\n".join((*offer.remove, *key_data(*offer.add))),
        "known": "\n".join((*offer.remove, *offer.earlier)),
        "expected": "\n".join((*offer.earlier, *key_data(*offer.add))),
    }
    lines = ["#!/bin/sh", *(f"{name}={shlex.quote(value)}" for name, value in variables.items()), _APPLY]
    return "\n".join(lines).encode()
