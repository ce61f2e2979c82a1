# Holds a job back while its guest is about to reboot, or still mounts a file system.

# The pattern does not match grep's own arguments.
is_cloud_init_alive() { grep -qsaE 'cloud-init.(--all-stages|modules.--mode.final)' "$root"/proc/[0-9]*/cmdline; }

# logind delays a shutdown for up to half a minute, if a program such as unattended-upgrades asks for that.
is_shutting_down() {
    [ "$(systemctl is-system-running)" != stopping ] || return 0
    [ "$(busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager \
        PreparingForShutdown)" = 'b true' ]
} 2>/dev/null

# A later reboot is not worth an idle GPU, and the service gives up on a guest that is silent for an hour.
is_reboot_scheduled() {
    schedule=$root/run/systemd/shutdown/scheduled
    grep -qsxE 'MODE=(reboot|kexec|soft-reboot)' "$schedule" || return
    microseconds=$(sed -n 's/^USEC=//p' "$schedule")
    [ $((${microseconds:-0} / 1000000 - $(date +%s))) -le 1800 ]
}

# Ends the script if the guest goes down. The next boot then runs the recipes and the job.
# For `power_state`, a fork of cloud-init outlives cloud-init's result, tests its condition, and calls `shutdown`.
await_reboot() {
    for _ in $(seq 600); do
        is_cloud_init_alive || break
        sleep 1
    done
    note_new_guest # it creates the folder in which a failure outlasts the reboot
    if [ -n "$job_id" ] && [ ! -e "$job_marker" ] && is_reboot_scheduled; then
        keep_user_data_failure
        while is_reboot_scheduled && ! is_shutting_down; do sleep 2; done
    fi
    is_shutting_down || return 0
    keep_user_data_failure
    exit 0
}

# await_mounts SECONDS. The boot does not wait for a `nofail` mount. Sets $pending_mounts, and fails if there are any.
await_mounts() {
    for _ in $(seq "$1"); do
        pending_mounts=$(systemctl list-jobs --full --no-legend | awk '$2 ~ /\.mount$/ && $3 == "start" { printf " %s", $2 }')
        [ -n "$pending_mounts" ] || return 0
        sleep 1
    done
    return 1
}

# Fails if the guest lacks one of the server's shares. A guest of an earlier release does not mount them at its boot.
require_shares() {
    missing_shares=
    for share in $job_shares; do
        target=$root$share_folder$share
        mountpoint -q "$target" || { mkdir -p "$target" && mount -t virtiofs "$share" "$target"; } ||
            missing_shares="$missing_shares $share"
    done
    [ -n "$missing_shares" ] || return 0
    echo "jetbridge: These shares are not mounted:$missing_shares"
    return 1
}

note_failed_mounts() {
    findmnt --tab-file "$root/etc/fstab" --fstab --options nofail --list --noheadings --output TARGET 2>/dev/null |
        while read -r target; do
            [ "${target#/}" = "$target" ] || mountpoint -q "$root$target" ||
                echo "jetbridge: $target of /etc/fstab is not mounted, so files below it go to the server's own disk."
        done
}
