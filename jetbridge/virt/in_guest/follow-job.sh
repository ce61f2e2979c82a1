#!/bin/sh
# Runs in the login user's SSH session. Prints a job's log as it grows, and exits with 0 when it has printed all of it.
# Usage: follow-job.sh JOB_ID RUN_ID [OFFSET]. The first line names the offset of the output.

log=/var/log/jetbridge-jobs/$1.log
result=/var/lib/jetbridge-jobs/$2

size=$(wc -c <"$log") || exit
offset=0
[ "$size" -le 1048576 ] || offset=$((size - 16384)) # progress bars can fill hundreds of megabytes
offset=${3:-$offset}
printf '\njetbridge-log %s\n' "$offset"

# tail reads once more after this process has ended.
(until [ -s "$result" ]; do sleep 0.2; done) >/dev/null 2>&1 &
watcher=$!
tail -c "+$((offset + 1))" -f -s 0.2 --pid "$watcher" "$log" && exit 0
kill "$watcher"
exit 1
