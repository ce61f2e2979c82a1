#!/bin/sh -e
# Installs Debian's NVIDIA driver in a Debian cloud image. DKMS builds the module for the newest kernel.
export DEBIAN_FRONTEND=noninteractive
sed -i 's/^Components:.*/Components: main contrib non-free non-free-firmware/' /etc/apt/sources.list.d/debian.sources
apt-get update
apt-get install --yes --no-install-recommends linux-image-amd64 linux-headers-amd64 nvidia-kernel-dkms nvidia-smi libcuda1
apt-get clean
