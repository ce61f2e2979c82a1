# Keeps automatic upgrades from breaking what runs in the guest. All other packages are still upgraded.

# New libraries would refuse the loaded module. A hold would also block the owner's apt, and the recipe's.
guard_nvidia_driver() {
    file=$root/etc/apt/apt.conf.d/52jetbridge-gpu
    [ -d "${file%/*}" ] || return
    # On Debian, DKMS builds the module for each new kernel. A prebuilt module's package brings its kernel instead.
    kernels=
    if prebuilt_modules; then kernels="\"linux-(image-|headers-)?(generic|virtual|${kernel#*-*-})\";"; fi
    cat >"$file" <<END
// Jetbridge's driver recipe writes this file at each boot.
Unattended-Upgrade::Package-Blacklist {
    "(lib|firmware-|xserver-xorg-video-)?nvidia"; "lib.*-nvidia"; "libcuda"; "libnvcuvid"; "libnvoptix"; "cuda-drivers";
    $kernels
};
END
}

# After an upgrade of libc, needrestart would restart JupyterLab, the jobs of systemd-run, and Fabric Manager.
guard_services() {
    mkdir -p "$root/etc/needrestart/conf.d"
    cat >"$root/etc/needrestart/conf.d/jetbridge.conf" <<'END'
# Jetbridge's recipes write this file at each boot.
$nrconf{override_rc}{qr(^(jetbridge|nvidia)-)} = 0;
# The jobs of systemd-run under any name, also those that were resumed after the driver's reboot.
for my $file (glob '/run/systemd/{transient,system}/*.service') {
    my $unit = $file =~ s{.*/}{}r;
    $nrconf{override_rc}{qr(^\Q$unit\E\z)} = 0;
}
END
}
