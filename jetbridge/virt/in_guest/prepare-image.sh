#!/bin/sh
# The user data of the server that `jetbridge image prepare` creates. It runs the recipes for a card that the guest
# does not have, and the admin's script. It then verifies the driver, removes everything that identifies this machine,
# and powers off.
# Nobody can log in, so the results go to the serial console, where model/guests/prepared_image.py reads them.

# The host fills in these settings.
root=
card=
consent=
recipes=
packed_script=
minutes=
pytorch=
older_pytorch=
cuda_13_branch=
cuda_check=

PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL=C
[ -n "$card" ] || exit 2 # this file, without its settings, must not erase the machine on which someone tries it

print() {
    for port in "$root/dev/ttyS0" "$root/dev/ttyAMA0"; do
        [ ! -e "$port" ] || printf '\n%s\n' "$1" >>"$port"
    done 2>/dev/null
}

# Twice, because other output can cut a line.
report() {
    print "jetbridge-image: $1;"
    print "jetbridge-image: $1;"
}

# Without --force, the services would write a random seed, a DHCP lease and logs while they stop.
power_off() {
    trap - TERM
    sync
    systemctl poweroff --force
    exit 0
}

# fail CODE [LOG [LINES]]
fail() {
    [ -z "${2-}" ] || print "$(tail -n "${3-20}" "$2" | cut -c 1-200 | sed 's/^/jetbridge-image-log: /')"
    report "failed=$1"
    power_off
}

run_recipe() {
    report "step=$1"
    # shellcheck disable=SC2086 # without a licence, $consent is no argument
    sh "$root$recipes" $consent "for=$card" "$1" ||
        fail "$(cat "$root$recipes.d/$1")" "$root/var/log/jetbridge-$1.log"
}

# Runs the admin's script, and passes on each of its lines that begins with "jetbridge: ".
run_script() {
    verify # for the driver's $version
    report step=script
    # Programs cannot run from /run. The cleaning erases this folder.
    file=$root/var/lib/cloud/data/jetbridge-script log=$root/var/log/jetbridge-script.log
    mkdir -p "${file%/*}" && echo "$packed_script" | base64 -d | gzip -d >"$file" && chmod 700 "$file" && : >"$log" ||
        fail install-failed
    case $card in 10de:*) [ "${version%%.*}" -ge "$cuda_13_branch" ] || pytorch=$older_pytorch ;; esac
    # A script that hangs must end before the command gives up, which could then show no log.
    seconds=$((60 * minutes - 60 - $(cut -d. -f1 "$root/proc/uptime")))
    trap 'fail script-rebooted "$log" 100' TERM
    JETBRIDGE_CARD=$card JETBRIDGE_PYTORCH_INSTALL=$pytorch timeout $((seconds > 0 ? seconds : 1)) \
        sh "$root$recipes" image-script "$file" </dev/null >>"$log" 2>&1 &
    process=$!
    tail -n +1 -f -s 0.2 --pid="$process" "$log" | sed -un 's/^jetbridge: /jetbridge-image-note: /p' |
        while read -r line; do print "$line"; done &
    wait "$process"
    code=$?
    wait
    [ "$code" != 0 ] || return 0
    ! grep -Eq 'No space left on device|enough free space' "$log" || fail disk-full "$log" 100
    [ "$code" != 124 ] || fail script-timeout "$log" 100
    fail "script code=$code" "$log" 100
}

# The shipped script refuses such a pair itself. An admin's own may want it.
compare_nvcc_with_driver() {
    release=$(PATH=$root/usr/local/cuda/bin:$PATH nvcc --version | sed -En 's/.*release ([0-9]+\.[0-9]+).*/\1/p')
    supported=$(python3 -I -c "$cuda_check" | cut -d ' ' -f 1)
    [ -n "$release" ] && [ -n "$supported" ] || return 0
    [ "$(printf '%s\n' "$release" "$supported" | sort -V | tail -n 1)" != "$supported" ] || return 0
    print "jetbridge-image-note: nvcc has CUDA $release, and the driver only $supported. Its programs need -arch=native."
}

# Sets $facts for the kernel that the image will boot. That may be newer than the running one.
verify() {
    kernel=$(printf '%s\n' "$root"/boot/vmlinuz-* | sed 's/.*vmlinuz-//' | sort -V | tail -n 1)
    facts=
    case $card in
        10de:*) verify_nvidia ;;
        1002:*) modinfo -k "$kernel" -n amdgpu ;;
        *) modinfo -k "$kernel" -n i915 ;;
    esac || fail no-module "$root/var/log/jetbridge-gpu-driver.log"
    [ -x "$root/opt/jetbridge-jupyter/bin/jupyter-lab" ] && [ -z "$(dpkg --audit)" ] || fail install-failed
}

# Debian's packages rename the module.
verify_nvidia() {
    python3 -I -c 'import ctypes; ctypes.CDLL("libcuda.so.1")' || return
    for module in nvidia nvidia-current-open nvidia-current; do
        version=$(modinfo -k "$kernel" -F version "$module") && [ -n "$version" ] || continue
        case $(modinfo -k "$kernel" -F license "$module") in
            *GPL*) facts=" driver=$version modules=open" ;;
            *) facts=" driver=$version modules=proprietary" ;;
        esac
        return 0
    done
    return 1
}

# Overwrites files first, because a snapshot also copies the blocks of deleted files.
erase() {
    for path in "$@"; do
        [ ! -e "$path" ] || find "$path" -type f -exec shred -n 0 -z {} + && rm -rf "$path" || return
    done
}

# cloud-init appends a server's key to those that it finds. It creates its default user again, with the same ID.
remove_logins() {
    created=$(awk '!/^#/ && NF { print $1 }' "$root/etc/sudoers.d/90-cloud-init-users" | sort -u)
    for name in $created; do
        [ "$name" = root ] || userdel --force "$name" || return
    done
    erase "$root/etc/sudoers.d/90-cloud-init-users" "$root/root/.ssh" "$root"/root/.*history "$root/root/.cache" || return
    for home in "$root"/home/*; do
        [ -d "$home" ] || continue
        erase "$home" || return
        owner=$(awk -F: -v home="${home#"$root"}" '$6 == home { print $3 ":" $4; exit }' "$root/etc/passwd")
        [ -z "$owner" ] || { cp -a "$root/etc/skel" "$home" && chown -R "$owner" "$home" && chmod 750 "$home"; } || return
    done
    # In place, so that no hash stays in a free block.
    locked=$(awk -F: -v OFS=: '$2 !~ /^[!*]+$/ { $2 = "!" } 1' "$root/etc/shadow") && [ -n "$locked" ] &&
        shred -n 0 -z "$root/etc/shadow" && echo "$locked" >"$root/etc/shadow" && erase "$root/etc/shadow-"
}

# Ubuntu's images have both programs. Each makes a new identity at the next boot.
remove_snapd_and_iscsi_identity() {
    if [ -n "$(ls "$root/var/lib/snapd/device/private-keys-v1" 2>/dev/null)" ]; then
        # snapd's state names the key, so only snapd can remove it.
        curl --fail --silent --show-error --noproxy '*' --unix-socket "$root/run/snapd.socket" \
            --header 'Content-Type: application/json' --data '{"action": "forget", "no-registration-until-reboot": true}' \
            http://localhost/v2/model/serial >/dev/null || return
    fi
    initiator=$root/etc/iscsi/initiatorname.iscsi
    [ ! -e "$initiator" ] || echo GenerateName=yes >"$initiator"
}

remove_identity() {
    remove_snapd_and_iscsi_identity || return
    journalctl --relinquish-var
    systemctl stop rsyslog.service syslog.socket
    cd "$root/var/lib" || return
    erase cloud/instance cloud/instances cloud/data cloud/sem jetbridge-logins jetbridge-recipes/rebooted &&
        erase jetbridge-recipes/jobs "$root/etc/modprobe.d/jetbridge-nvlink.conf" &&
        erase "$root"/etc/ssh/ssh_host_* dkms/mok.* shim-signed/mok/* systemd/credential.secret &&
        erase docker/engine-id containerd/*.introspection/uuid "$root/etc/docker/key.json" "$root/root/.docker" &&
        erase systemd/random-seed urandom/random-seed "$root/boot/efi/loader/random-seed" &&
        erase dhcp/* dhcpcd/* "$root/etc/netplan/50-cloud-init.yaml" "$root/etc/network/interfaces.d/50-cloud-init" &&
        erase "$root"/var/log/journal/* || return
    [ -L dbus/machine-id ] || erase dbus/machine-id || return
    # A log can name a proxy with its password.
    find "$root/var/log" -type f -exec shred -n 0 -z {} + -exec truncate -s 0 {} + || return
    # Without the file, systemd would enable every service that its presets allow.
    : >"$root/etc/machine-id" && echo localhost >"$root/etc/hostname"
}

if [ "${1-}" != run ]; then
    # The recipes' script is ready only after cloud-init has ended, so cloud-init must not wait for it.
    cp "$0" "$root/run/jetbridge-prepare-image" || fail install-failed
    systemd-run --no-block --quiet --unit=jetbridge-prepare-image -p After=jetbridge-recipes.service \
        -p EnvironmentFile=-/etc/environment /bin/sh "$root/run/jetbridge-prepare-image" run || fail recipes-not-run
    exit
fi

until [ -e "$root/run/cloud-init/result.json" ]; do sleep 2; done
[ -e "$root$recipes" ] || fail recipes-not-run
# The power-off must not interrupt an automatic upgrade.
systemctl stop apt-daily.timer apt-daily-upgrade.timer
while systemctl list-jobs --no-legend | grep -q apt-daily; do sleep 5; done
run_recipe gpu-driver
run_recipe jupyter
[ -z "$packed_script" ] || run_script
case $card in 10de:*) compare_nvcc_with_driver 2>/dev/null ;; esac
report step=clean
verify
[ ! -s "$root$recipes.d/driver" ] || facts="$facts notice=$(cat "$root$recipes.d/driver")"
apt-get clean
{ remove_logins && remove_identity; } 2>"$root/run/jetbridge-prepare-image.log" ||
    fail not-cleaned "$root/run/jetbridge-prepare-image.log"
sync
fstrim "$root/"
report "done$facts"
power_off
