# Starts a job in a guest that is already running. SSH has brought this script, and the config drive knows of no job.

crash_unit=$root/etc/systemd/system/jetbridge-job-crash.service
crash_link=$root/etc/systemd/system/multi-user.target.wants/jetbridge-job-crash.service
crash_script=$root/var/lib/jetbridge-jobs/report-crash.sh

# A crash prints no result, and the guest may boot again without its host's notice. The copy lacks the job's command, files and variables.
report_at_next_boot() {
    mkdir -p "${crash_script%/*}" "${crash_link%/*}" && sed -E '/^job_(command|copy_name|archive|variables)=/d' "$0" >"$crash_script" || return
    cat >"$crash_unit" <<END || return
[Unit]
Description=Reports a job of Jetbridge that a crash has ended

[Service]
Type=oneshot
ExecStart=/bin/sh $crash_script job-crashed
END
    ln -sf "$crash_unit" "$crash_link"
}

forget_crash_report() {
    rm -f "$crash_link" "$crash_unit" "$crash_script"
}

# Removes what an earlier job of this boot has left: one that was not run, or that a restored service has forgotten.
clear_earlier_job() {
    systemctl stop jetbridge-job-log.service
    systemctl reset-failed jetbridge-job.service jetbridge-job-log.service
    rm -rf "$job_folder" "$root/run/systemd/system/jetbridge-job.service"
    for earlier in "$root"/run/jetbridge-job.??????; do # receive-job.sh has saved each with its files, in memory
        [ "${earlier##*/}" = "${job_script##*/}" ] || rm -f "$earlier"
    done
    systemctl daemon-reload
} 2>/dev/null

is_job_active() {
    case $(systemctl show --value -p ActiveState jetbridge-job.service) in active | activating | deactivating) return 0 ;; esac
    return 1
}

# The owner leaves at the report `running`, so a job that cannot begin must end before that. The service waits a minute more.
await_command() {
    for _ in $(seq 100); do
        is_job_active && [ ! -s "$job_folder/begun" ] || break
        sleep 0.3
    done
    sleep 0.2 # from the file `begun` to the program's start
    [ ! -e "$job_folder/no-program" ] || while is_job_active; do sleep 0.2; done
}

start_job_now() {
    [ ! -e "$job_marker" ] || return 0
    if is_job_active; then print_job_line 'not_run other-job'; print_job_line 'not_run other-job'; return; fi
    job_script=$(realpath "$0") admin=${SUDO_USER:-$admin}
    login=$(find_login)
    if [ ! -e "$root/run/systemd/logind.conf.d/jetbridge.conf" ]; then # the guest has booted without recipes
        guard_services
        systemctl kill --signal=HUP systemd-logind.service
    fi
    clear_earlier_job
    report_at_next_boot || { end_job 'not_run disk-full'; return; }
    cd / && start_job now
}
