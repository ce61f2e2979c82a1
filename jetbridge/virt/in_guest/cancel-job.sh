#!/bin/sh
# Runs in the login user's SSH session. Ends a job as a stop would, and leaves the guest running.
# Usage: cancel-job.sh JOB_ID

[ ! -s "/var/lib/jetbridge-jobs/$1" ] || exit 0 # it has a result, so the unit may be another job's
[ "$(id -u)" = 0 ] || exec sudo -n systemctl stop jetbridge-job.service
systemctl stop jetbridge-job.service
