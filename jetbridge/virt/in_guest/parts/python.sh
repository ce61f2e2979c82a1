# The one Python environment that the login user's shells, notebooks and jobs share.
# It belongs to the user, so that pip needs no sudo. Root runs nothing from it.

environment=$root/opt/jetbridge-jupyter
python_profile=$root/etc/profile.d/zz-jetbridge-python.sh

# The owner of a guest from an earlier release may rely on the system's python3, so only a new guest gets the profile.
note_new_guest() {
    [ -d "$kept" ] || { mkdir -p "$kept" && touch "$kept/needs-profile"; }
}

own_environment() {
    mkdir -p "$environment"
    [ "$(stat -c %U "$environment")" = "$login" ] || chown -R "$login:" "$environment"
}

# PyTorch's wheels have gigabytes. Debian 13's /tmp is in memory, and so is each file that pip before 23.3 caches.
write_python_profile() {
    printf '[global]\nno-cache-dir = true\n' | as_user tee "$environment/pip.conf" >/dev/null
    cat >"$python_profile" <<END
# Gives shells and jobs the Python environment of the notebooks. Delete this file to use the system's Python.
if [ -O $environment ] && [ "\$(command -v python3)" = /usr/bin/python3 ]; then
    export VIRTUAL_ENV=$environment PATH="$environment/bin:\$PATH" TMPDIR="\${TMPDIR:-/var/tmp}"
fi
END
}

# `ssh SERVER COMMAND` reads no profile, and ~/.bashrc only up to its test for an interactive shell.
share_environment() {
    [ -e "$python_profile" ] && [ -x "$environment/bin/pip" ] && own_environment || return 0
    bashrc=$root$(awk -F: -v name="$login" '$1 == name { print $6 }' "$root/etc/passwd")/.bashrc
    if [ -f "$bashrc" ] && ! grep -qF "$python_profile" "$bashrc"; then
        as_user sed -i --follow-symlinks "1i [ ! -r $python_profile ] || . $python_profile" "$bashrc"
    fi
    echo shared >"$results/python"
}

# The GPU and JupyterLab work without, so a failure only leaves this to the next boot.
provide_environment() {
    [ -e "$kept/needs-profile" ] && own_environment || return 0
    [ -x "$environment/bin/pip" ] || as_user python3 -m venv "$environment" || return 0
    write_python_profile && rm "$kept/needs-profile"
    share_environment
}
