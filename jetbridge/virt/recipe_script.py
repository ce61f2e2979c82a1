"""The shell script that runs a guest's recipes at each boot, and prints their results on the serial console.

It is a file on the config drive, so it leaves the user data alone, and each start can bring a newer one.
``model/recipe_report.py`` reads its lines, and ``model/readiness.py`` explains its codes.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence

from jetbridge.model import recipe_report, recipes
from jetbridge.virt.driver_recipe import GPU_DRIVER
from jetbridge.virt.login_script import DEFAULT_USER

PATH = "jetbridge/recipes.sh"

STARTER = b"""#!/bin/sh
[ ! -e "${0%/*}/recipes.sh" ] || sh "${0%/*}/recipes.sh" hook
"""
"""The beginning of the drive's login script. That is the one file which the boot hooks of earlier releases run."""

_COMMON = r"""
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 LC_ALL=C
umask 022
results=$root$script.d
kept=$root/var/lib/jetbridge-recipes

report() {
    echo "$2" >"$results/$1"
    line=$prefix
    for file in "$results"/*; do line="$line ${file##*/}=$(cat "$file")"; done
    # Twice, because other output can cut a line.
    for port in "$root/dev/ttyS0" "$root/dev/ttyAMA0"; do
        [ ! -e "$port" ] || printf '\n%s;\n' "$line" "$line" >>"$port"
    done 2>/dev/null
}

# Ends the recipe, which runs in a subshell.
finish() {
    sync
    report "$recipe" "$1"
    exit
}

fail_to_install() {
    ! grep -Eq 'No space left on device|enough free space' "$log" || finish disk-full
    [ "$(df -Pk "$root/" | awk 'NR == 2 { print $4 }')" -gt 10240 ] || finish disk-full
    finish "$1"
}

apt_get() { apt-get -y -q -o DPkg::Lock::Timeout=900 -o Dpkg::Options::=--force-confold "$@"; }

# A daily update may hold the lists' lock. Other errors may concern only a repository that the recipe does not need.
update_lists() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        apt_get update 2>&1 | tee -a "$log" | grep 'Could not get lock' || return 0
        sleep 30
    done
}

candidate() { apt-cache policy "$1" | awk '$1 == "Candidate:" && $2 != "(none)" { print $2; exit }'; }

install_packages() {
    for name in "$@"; do [ -n "$(candidate "$name")" ] || fail_to_install no-packages; done
    dpkg --force-confold --configure -a # after a stop during an earlier run
    apt_get install --no-install-recommends --no-remove "$@" && return
    ! grep -Eq 'Unable to fetch some archives' "$log" || fail_to_install no-packages
    fail_to_install install-failed
}
"""

_JUPYTER = r"""
as_user() { runuser -u "$login" -- "$@"; }

# The environment belongs to the user, so that a notebook can install packages. Root runs nothing from it.
install_jupyter() {
    if ! python3 -c 'import ensurepip'; then
        command -v apt-get || finish unsupported
        update_lists
        install_packages python3-venv
    fi
    as_user python3 -m venv "$environment" || fail_to_install install-failed
    as_user "$environment/bin/pip" install --disable-pip-version-check jupyterlab && return
    ! grep -Eq 'No matching distribution|ConnectionPool' "$log" || fail_to_install no-packages
    fail_to_install install-failed
}

# The token and Jupyter's runtime files, which repeat it, are only in memory, so no snapshot has them.
# A notebook that runs out of memory does not end the others.
start_jupyter() {
    systemctl reset-failed "$jupyter_unit"
    install -d -m 700 -o "$login" "$root${token%/*}"
    od -An -N24 -tx1 /dev/urandom | tr -d ' \n' | as_user tee "$root$token" >/dev/null
    systemd-run --quiet --unit="$jupyter_unit" --description=JupyterLab --uid="$login" -p 'WorkingDirectory=~' \
        -p Restart=always -p RestartSec=2 -p OOMPolicy=continue -p EnvironmentFile=-/etc/environment \
        env "JUPYTER_TOKEN_FILE=$token" "JUPYTER_RUNTIME_DIR=${token%/*}" "PATH=$environment/bin:$PATH" LANG=C.UTF-8 \
        jupyter-lab --no-browser --allow-root --ip=127.0.0.1 --port="$jupyter_port" --ServerApp.port_retries=0
}

fail_to_start() {
    systemctl stop "$jupyter_unit"
    rm -f "$root$token"
    finish start-failed
}

recipe_jupyter() {
    environment=$root/opt/jetbridge-jupyter
    mkdir -p "$environment"
    [ "$(stat -c %U "$environment")" = "$login" ] || chown -R "$login:" "$environment"
    [ -x "$environment/bin/jupyter-lab" ] || install_jupyter
    systemctl is-active --quiet "$jupyter_unit" || start_jupyter || fail_to_start
    for _ in $(seq 450); do
        ! grep -q " 0100007F:$(printf %04X "$jupyter_port") 00000000:0000 0A " "$root/proc/net/tcp" || finish done
        [ "$(systemctl show --value -p NRestarts "$jupyter_unit")" -lt 3 ] || break
        sleep 2
    done
    fail_to_start
}
"""

_MAIN = r"""
# Prints the first account with a key. The user data may have replaced the image's default user.
find_login() {
    usual="$admin $(default_user)"
    others=$(awk -F: '$3 >= 1000 && $3 < 60000 { print $1 }' "$root/etc/passwd")
    for needs_key in yes ""; do
        for name in $usual $others; do
            home=$(awk -F: -v name="$name" '$1 == name { print $6 }' "$root/etc/passwd")
            [ -n "$home" ] || continue
            if [ -z "$needs_key" ] || [ -s "$root$home/.ssh/authorized_keys" ]; then echo "$name"; return; fi
        done
    done
    echo root
}

is_boot=
case ${1-} in
hook) # The boot waits for this part.
    [ -d "$root/run/systemd/system" ] && [ ! -e "$root$script" ] || exit 0
    mkdir -p "$results" && cp "$0" "$root$script" || exit
    for recipe in $chosen; do echo waiting >"$results/$recipe"; done
    report boot waiting
    exec systemd-run --no-block --quiet --unit=jetbridge-recipes --description='Runs the recipes of Jetbridge' \
        -p Type=oneshot -p EnvironmentFile=-/etc/environment /bin/sh "$root$script" boot
    ;;
boot) # The user data comes first, because it may set a mirror, a proxy or the accounts.
    until [ -e "$root/run/cloud-init/result.json" ]; do sleep 2; done
    is_boot=yes
    set -- $chosen
    ;;
accept-nvidia)
    accepts_nvidia=yes
    shift
    ;;
esac
[ -n "$is_boot" ] || [ $# -gt 0 ] || set -- $chosen
for recipe in "$@"; do
    case $recipe in gpu-driver | jupyter) continue ;; esac
    echo "usage: sudo sh $script [accept-nvidia] [gpu-driver] [jupyter]" >&2
    exit 2
done

mkdir -p "$results" "$kept" && cd / || exit
exec 9>"$root$script.lock"
flock 9
trap : INT HUP # these end only the recipe, which is then reported as failed
login=$(find_login) status=0
echo "$login" | grep -Ex '[A-Za-z0-9_.-]{1,32}' >"$root$script.login" && mv "$root$script.login" "$results/login"
report boot done
for recipe in "$@"; do
    log=$root/var/log/jetbridge-$recipe.log
    echo "Running $recipe. Its log is $log."
    report "$recipe" running
    : >"$log"
    ("recipe_$(echo "$recipe" | tr - _)") </dev/null >>"$log" 2>&1 9>&-
    [ "$(cat "$results/$recipe")" != running ] || report "$recipe" install-failed
    result=$(cat "$results/$recipe")
    echo "$recipe: $result"
    case $result in
        rebooting) exec systemctl reboot ;;
        done | no-gpu | driver-removed) ;;
        *) status=1 ;;
    esac
done
exit $status
"""


def recipe_script(
    chosen: Sequence[str], admin_user: str = "", *, accepts_nvidia: bool = False, has_vgpu: bool = False, root: str = ""
) -> bytes:
    """Return the script for the guest whose file system is at ``root``. ``admin_user`` is the image's account."""
    variables = {
        "root": root,
        "chosen": " ".join(chosen),
        "admin": admin_user,
        "accepts_nvidia": "yes" if accepts_nvidia else "",
        "has_vgpu": "yes" if has_vgpu else "",
        "prefix": recipe_report.PREFIX,
        "script": recipes.SCRIPT,
        "token": recipes.JUPYTER_TOKEN,
        "jupyter_unit": recipes.JUPYTER_UNIT,
        "jupyter_port": str(recipes.JUPYTER_PORT),
    }
    settings = [f"{name}={shlex.quote(value)}" for name, value in variables.items()]
    return "\n".join(["#!/bin/sh", *settings, _COMMON, DEFAULT_USER, GPU_DRIVER, _JUPYTER, _MAIN]).encode()
