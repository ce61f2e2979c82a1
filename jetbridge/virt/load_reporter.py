"""The program that reports a guest's GPU load, and the part of the boot hook that starts it.

The host cannot see into a passed GPU. ``model/load.py`` reads the reports.
"""

from __future__ import annotations

from jetbridge.model.load import BUSY_PERCENT, PORT, REPORT_KEY

# nvidia-smi runs anew for each sample. If it kept running, it would block driver upgrades and changes of MIG mode.
REPORTER = rf"""#!/bin/sh
# Tells Jetbridge once a minute how busy this guest's GPUs are. The flavor key {REPORT_KEY} turns it on.
# It sends only "gpu MEAN PEAK BUSY", in percent. The port carries nothing from the host to the guest.
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

utilisation() {{
  if command -v nvidia-smi >/dev/null; then
    nvidia-smi --query-gpu=utilization.gpu --format=csv,noheader,nounits || echo unknown
  fi
  for file in /sys/bus/pci/devices/*/gpu_busy_percent; do
    if [ -e "$file" ]; then cat "$file" || echo unknown; fi
  done
}}

seconds() {{ cut -d. -f1 /proc/uptime; }}

while :; do
  end=$(($(seconds) + 60))
  line=$(while [ "$(seconds)" -lt "$end" ]; do utilisation 2>/dev/null; sleep 10; done | awk '
    /^ *[0-9]+ *$/ {{ n++; sum += $1; if ($1 > peak) peak = $1; if ($1 >= {BUSY_PERCENT}) busy++; next }}
    {{ unknown = 1 }}
    END {{ if (n && !unknown) printf "gpu %d %d %d", sum / n + 0.5, peak, 100 * busy / n + 0.5 }}')
  port=$(grep -lxF {PORT} /sys/class/virtio-ports/*/name 2>/dev/null | cut -d/ -f5)
  [ -n "$port" ] || exit 0
  if [ -n "$line" ]; then echo "$line" >"/dev/$port"; fi
done
"""

UNIT = "jetbridge-load-reporter"

BOOT_PART = f"""
file=/run/{UNIT}
[ ! -e $file ] || exit 0
cat >$file <<'END_OF_REPORTER'
{REPORTER}END_OF_REPORTER
if [ -d /run/systemd/system ]; then
  systemd-run --no-block --quiet --unit={UNIT} --description='Reports the GPU load to Jetbridge' /bin/sh $file
else
  setsid /bin/sh $file </dev/null >/dev/null 2>&1 &
fi
"""
