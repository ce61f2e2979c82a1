#!/bin/sh
# Tells Jetbridge whether this guest's GPUs work, and how busy they are. The flavor key jetbridge:report_load turns it on.
# It sends only these two lines. The port carries nothing from the host to the guest.
#   gpu MEAN PEAK BUSY                                 in percent, once a minute
#   gpus ADDRESS,VENDOR:PRODUCT,DRIVER,CONDITION ...   at each change
# It also prints each of NVIDIA's errors in the kernel's log on the serial console, once in each boot.
#   jetbridge-xid: SYSFS-PATH NUMBER;
# With the argument "install", it becomes a systemd service that replaces the reporter from cloud-init.

# The host fills in these settings.
root=
unit=
port_name=
busy_percent=
xid_prefix=
max_xids=

PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

if [ "${1-}" = install ]; then
  set -e
  install -m 755 "$0" "/usr/local/sbin/$unit"
  systemctl stop "$unit" 2>/dev/null || true
  systemctl reset-failed "$unit" 2>/dev/null || true # a failed transient unit stays loaded, and would hide the new file
  printf '%s\n' '[Unit]' 'Description=Reports on the GPUs to Jetbridge' '[Service]' "ExecStart=/usr/local/sbin/$unit" \
    '[Install]' 'WantedBy=multi-user.target' >"/etc/systemd/system/$unit.service"
  systemctl daemon-reload
  exec systemctl enable --now "$unit"
fi

# Each function below examines $device, and may set its $condition and $load.

is_gpu() {
  read -r class <"$device/class" && read -r vendor <"$device/vendor" && read -r product <"$device/device" || return
  case $vendor:$class in
    0x1013:* | 0x1234:* | 0x15ad:* | 0x1af4:* | 0x1b36:*) return 1 ;; # QEMU's displays
    *:0x03* | 0x1002:0x12*) return 0 ;;                               # AMD Instinct is a processing accelerator
    *) return 1 ;;
  esac
}

# Linux erases a BAR that it could not assign from "resource", so only the register shows that there is one.
check_bars() {
  required=yes upper_half=
  for register in $(od -An -v -tx4 -j16 -N24 "$device/config"); do
    read -r start _ flags
    if [ -n "$upper_half" ]; then
      upper_half=
    elif [ "$register" = ffffffff ]; then
      condition=no-response
    elif [ $((0x$register & 1)) = 0 ]; then # memory, and not I/O ports
      [ $((0x$register & 4)) = 0 ] || upper_half=yes
      [ $((0x$register | flags)) = 0 ] || required=yes
      is_unassigned=$((start == 0 || flags & 0x30000000)) # IORESOURCE_UNSET and IORESOURCE_DISABLED
      [ -z "$required" ] || [ $is_unassigned = 0 ] || condition=unmapped
    fi
    required=
  done <"$device/resource"
}

# Prints the fdinfo file and the name of each open device file of a GPU.
open_files() {
  # shellcheck disable=SC2012 # ls also shows each link's target
  ls -l "$root"/proc/[0-9]*/fd /dev/null | awk '
    /\/fd:$/ { folder = substr($0, 1, length($0) - 1) "info/" }
    { sub(/ \(deleted\)$/, "") }
    $NF ~ /\/dev\/(dri\/[a-zA-Z]+|nvidia)[0-9]+$/ { name = $NF; sub(/.*\//, "", name); print folder $(NF - 2), name }'
}

# nvidia-smi runs anew for each sample. If it kept running, it would block driver upgrades and changes of MIG mode.

is_nvidia_open() {
  case $open in *" nvidia"*) ;; *) return 1 ;; esac
  minor=$(awk '/^Device Minor:/ { print $3 }' "$root/proc/driver/nvidia/gpus/$address/information")
  [ -z "$minor" ] || echo "$open" | grep -q " nvidia$minor\$"
}

# The module binds to a card that it cannot initialise, and then logs each attempt.
count_nvidia_failures() {
  dmesg | awk -v card="GPU $address" '
    /NVRM: loading/ { count = 0 }
    /RmInitAdapter failed/ && index($0, card) { count++ }
    END { print count + 0 }'
}

# After an upgrade, the libraries refuse the module that is still loaded. Their file names have their version.
has_other_libraries() {
  read -r loaded <"$root/sys/module/nvidia/version" || return
  for link in "$root"/usr/lib/*-linux-gnu/libnvidia-ml.so.1 "$root/usr/lib64/libnvidia-ml.so.1"; do
    library=$(readlink -e "$link") || continue
    case ${library##*.so.} in "$loaded") return 1 ;; *.*) return 0 ;; esac
  done
  return 1
}

# nvidia-smi initialises a card that is not open, and reads that as load. So it gets such a card only after a failure.
read_nvidia() {
  if has_other_libraries; then
    condition=mismatch
    is_nvidia_open || load=0
    return
  fi
  failures=$(count_nvidia_failures)
  if ! is_nvidia_open; then
    if [ -e "$memory.failed" ]; then
      [ -n "$is_first_sample" ] || { condition='driver-failed'; return; }
    elif [ "$failures" = 0 ] || [ "$failures" = "$(cat "$memory.overcome")" ]; then
      load=0
      return
    fi
  fi
  output=$(timeout 30 nvidia-smi -q -i "$address" -d UTILIZATION,PIDS)
  case $?:$failures in
    0:* | 14:*) rm -f "$memory.failed"; echo "$failures" >"$memory.overcome" ;; # 14 is only a damaged infoROM
    124:0 | 127:0) return ;; # it is slow, or not installed
    *) : >"$memory.failed"; condition='driver-failed'; return ;;
  esac
  load=$(echo "$output" | awk '
    /^ +(Gpu|GPU) +: [0-9]+ %/ { cores = $3 }
    /^ +(Encoder|Decoder|JPEG|OFA) +: [0-9]+ %/ { if ($3 > peak) peak = $3 }
    /^ +Processes +: None/ { is_unused = 1 }
    END {
      if (is_unused) cores = 0
      if (cores == "") print "unknown"; else print (cores > peak ? cores : peak) + 0
    }')
}

# Prints the percentage of the busiest engine since the previous sample, from the counters of the card's clients.
# xe counts cycles, and the other drivers nanoseconds. A new client's counters began at zero.
busiest_engine() {
  # shellcheck disable=SC2086 # a list
  counters=$(echo "time: $(cut -d' ' -f1 "$root/proc/uptime")"; grep -h '^drm-' $clients)
  { cat "$memory.counters"; echo now; echo "$counters"; } | awk '
    $1 == "now" { now = 1 }
    $1 == "time:" { time[now + 0] = $2 }
    $1 == "drm-client-id:" { client = $2 }
    /^drm-engine-capacity-/ { next }
    sub(/^drm-total-cycles-/, "") { clock[now + 0, $1] = $2 }
    sub(/^drm-(engine|cycles)-/, "") {
      if (!now) before[client, $1] = $2
      else if (!counted[client, $1]++) used[$1] += $2 - before[client, $1]
    }
    END {
      for (engine in used) {
        period = (0 in time ? time[1] - time[0] : 10) * 1e9
        if ((1, engine) in clock) period = (0, engine) in clock ? clock[1, engine] - clock[0, engine] : 1
        percent = period > 0 ? 100 * used[engine] / period : 0
        if (percent >= peak) peak = percent
      }
      if (peak != "") printf "%d\n", (peak > 100 ? 100 : peak)
    }'
  echo "$counters" >"$memory.counters"
}

read_drm() {
  clients=$(for node in "$device"/drm/*; do echo "$open" | awk -v name="${node##*/}" '$2 == name { print $1 }'; done)
  if [ -z "$clients" ]; then
    rm -f "$memory.counters"
    load=0
    return
  fi
  figures=$(busiest_engine)
  if [ "$driver" = amdgpu ]; then # the counters leave out ROCm's work
    cores=$(cat "$device/gpu_busy_percent") || return
    figures="$figures $cores $(cat "$device/vcn_busy_percent")"
  fi
  # shellcheck disable=SC2086 # a list
  load=$(printf '%s\n' $figures | sort -n | tail -n 1)
}

examine() {
  # Almost any other read would wake a suspended card.
  if [ "$driver" != - ] && [ "$(cat "$device/power/runtime_status")" = suspended ]; then
    rm -f "$memory.counters"
    case $driver in nvidia | amdgpu | radeon | i915 | xe) load=0 ;; esac
    return
  fi
  check_bars
  [ "$condition" = ok ] || return
  case $driver in
    nvidia) read_nvidia ;;
    amdgpu | radeon | i915 | xe) read_drm ;;
  esac
}

# Sets $state, and adds each GPU's load to $loads.
sample() {
  state=gpus open=$(open_files)
  for device in "$root"/sys/bus/pci/devices/*; do
    is_gpu || continue
    address=${device##*/} condition=ok load=unknown
    memory=$folder/$address
    driver=$(readlink "$device/driver") || driver=-
    driver=${driver##*/}
    examine
    state="$state $address,${vendor#0x}:${product#0x},$driver,$condition"
    loads="$loads ${load:-unknown}"
  done
}

# Prints the address and the number of each different Xid. The driver leaves out the address's function.
# It wrote no "PCI:" in old versions, and adds the instance with MIG: "NVRM: Xid (PCI:0000:05:00 GPU-I:05): 94, ...".
logged_xids() {
  dmesg | awk 'match($0, /NVRM: Xid \((PCI:)?[0-9a-f]+:[0-9a-f]+:[0-9a-f]+[^)]*\): [0-9]+/) {
    count = split(substr($0, RSTART, RLENGTH), words, " ")
    sub(/^\((PCI:)?/, "", words[3]); sub(/[.)].*/, "", words[3])
    if (!seen[words[3], words[count]]++) print words[3] ".0", words[count]
  }'
}

# The host knows a card by its path, because the guest's firmware has chosen the bus numbers.
report_xids() {
  logged_xids | grep -vxFf "$folder/xids" | while read -r card number; do
    [ "$(wc -l <"$folder/xids")" -le "$max_xids" ] || break
    path=$(readlink -f "$root/sys/bus/pci/devices/$card")
    # Twice, because other output can cut a line.
    for console in "$root/dev/ttyS0" "$root/dev/ttyAMA0"; do
      [ ! -e "$console" ] || printf '\n%s %s %s;\n' "$xid_prefix" "${path##*/devices/}" "$number" \
        "$xid_prefix" "${path##*/devices/}" "$number" >>"$console"
    done
    echo "$card $number" >>"$folder/xids"
  done
}

summary() {
  # shellcheck disable=SC2086 # a list
  printf '%s\n' $loads | awk -v limit="$busy_percent" '
    /^[0-9]+$/ && $1 <= 100 { n++; sum += $1; if ($1 > peak) peak = $1; if ($1 >= limit) busy++; next }
    { unknown = 1 }
    END { if (n && !unknown) printf "gpu %d %d %d", sum / n + 0.5, peak, 100 * busy / n + 0.5 }'
}

find_port() {
  port=$(grep -lxF "$port_name" "$root"/sys/class/virtio-ports/*/name) || return
  port=${port%/name}
  port=$root/dev/${port##*/}
}

send() { find_port && echo "$1" >>"$port"; }

seconds() { cut -d. -f1 "$root/proc/uptime"; }

folder=$root/run/$unit.d
mkdir -p "$folder"
[ -s "$folder/xids" ] || echo reported >"$folder/xids" # BusyBox's grep matches every line with an empty list
# An error that ends a job is followed by the server's stop within seconds.
trap 'report_xids 2>/dev/null; exit 0' TERM
sent='' minutes=0
while :; do
  end=$(($(seconds) + 60)) loads='' is_first_sample=yes
  while [ "$(seconds)" -lt "$end" ]; do
    report_xids 2>/dev/null
    sample 2>/dev/null
    if [ "$state" != "$sent" ] && send "$state" 2>/dev/null; then sent=$state; fi
    is_first_sample=
    sleep 10
  done
  find_port 2>/dev/null || exit 0
  line=$(summary)
  [ -z "$line" ] || send "$line"
  # The host reads only the end of the reports, and takes silence for a reporter that has stopped.
  minutes=$((minutes + 1))
  if [ -z "$line" ] || [ $((minutes % 30)) = 0 ]; then send "$state"; fi
done
