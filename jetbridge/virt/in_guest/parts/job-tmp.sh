# Lets /tmp outlast the stop that follows a job. Debian 12 and Ubuntu 24.04 empty it at boot, and Debian 13 has it in memory.

tmp_on_disk=$root/var/lib/jetbridge-tmp
tmp_in_memory=$root/run/jetbridge-tmp

# move_tmp_to_disk SECONDS. Running programs keep their open files, and links lead to their sockets.
move_tmp_to_disk() {
    mkdir -p "$tmp_on_disk" "$tmp_in_memory" "$root/etc/systemd/system/tmp.mount.d" || return
    timeout "$1" cp -a "$root/tmp/." "$tmp_on_disk" && mount --bind --make-private "$root/tmp" "$tmp_in_memory" || return
    (cd "$tmp_in_memory" && find . \( -type s -o -type p \) -exec ln -sf "$tmp_in_memory/{}" "$tmp_on_disk/{}" \;)
    cat >"$root/etc/systemd/system/tmp.mount.d/jetbridge.conf" <<END || return
# Keeps the files of jobs on the disk. Jetbridge writes this file before a job, if /tmp is in memory.
[Unit]
After=systemd-remount-fs.service

[Mount]
What=$tmp_on_disk
Type=none
Options=bind
END
    mount --bind "$tmp_on_disk" "$root/tmp"
}

# keep_tmp SECONDS. Of two lines for one folder, systemd-tmpfiles takes that of the first file.
keep_tmp() {
    mkdir -p "$root/etc/tmpfiles.d" || return
    cat >"$root/etc/tmpfiles.d/00-jetbridge.conf" <<'END' || return
# Keeps the files of jobs across a stop, until they are unused for 90 days. Jetbridge writes this file before each job.
d /tmp 1777 root root 90d
END
    if [ "$(stat -f -c %T "$root/tmp" 2>/dev/null)" = tmpfs ]; then
        had_copy=$(ls -A "$tmp_on_disk" 2>/dev/null)
        move_tmp_to_disk "$1" || { [ -n "$had_copy" ] || rm -rf "$tmp_on_disk"; return 1; }
    fi
    sync
}
