#!/bin/sh
# Makes the machine that researchers expect: git, tmux and rsync, Docker with NVIDIA's container toolkit, and PyTorch
# with a matching nvcc. It suits Debian and Ubuntu.
#
# `jetbridge image prepare --research` runs this file as root, after the driver's recipe. To change it, edit a copy
# and give that to `--script`. A script can rely on these:
#
#   pip, python                 Those of the environment that shells, notebooks and jobs share
#   JETBRIDGE_CARD              The PCI IDs of the image's card, such as 10de:20b0
#   JETBRIDGE_PYTORCH_INSTALL   The line that installs the PyTorch for that card and its driver, or nothing
#   JETBRIDGE_USER              The login user. The image keeps no home folder, so write to /etc/skel instead
set -eu
: "${JETBRIDGE_CARD:?run this script with jetbridge image prepare --script FILE}"

# The admin sees these lines at once, and all others only after a failure.
tell() { echo "jetbridge: $*"; }

install_packages() {
    apt-get -y -q --no-install-recommends --no-remove -o DPkg::Lock::Timeout=900 install "$@"
}

is_offered() { apt-cache policy "$1" | grep -q 'Candidate: [0-9]'; }

install_docker() {
    tell "Installing Docker."
    install_packages docker.io apparmor ca-certificates xz-utils
    # Later releases have split these off.
    command -v docker || install_packages docker-cli
    if is_offered docker-buildx; then install_packages docker-buildx; fi
    # Each server creates its accounts anew. Docker gives root's rights, so only those with sudo get it.
    mkdir -p /var/lib/cloud/scripts/per-instance
    cat >/var/lib/cloud/scripts/per-instance/docker-group <<'END'
#!/bin/sh
with_rule=$(awk '!/^#/ && $NF ~ /ALL$/ { print $1 }' /etc/sudoers.d/90-cloud-init-users)
for name in $with_rule $(getent group sudo | cut -d: -f4 | tr , ' '); do usermod -a -G docker "$name"; done
END
    chmod 755 /var/lib/cloud/scripts/per-instance/docker-group
}

# The recipes check the repository's key, and do not add it to apt's sources.
install_container_toolkit() {
    tell "Installing NVIDIA's container toolkit."
    sh /run/jetbridge-recipes container-toolkit && status=0 || status=$?
    case $status in
        0) nvidia-ctk runtime configure --runtime=docker ;;
        3) tell "Left out: NVIDIA's container toolkit, because nvidia_mirror is none. docker run --gpus will not work." ;;
        *) exit "$status" ;;
    esac
}

# Sets $driver_major and $driver_minor to the version of CUDA that the driver has. Its library tells that without a GPU.
ask_driver() {
    number=$(python -c 'import ctypes; number = ctypes.c_int()
ctypes.CDLL("libcuda.so.1").cuDriverGetVersion(ctypes.byref(number)); print(number.value)')
    driver_major=$((number / 1000)) driver_minor=$((number % 1000 / 10))
}

# install_pytorch [REQUIREMENT]
install_pytorch() {
    tell "Installing PyTorch, which takes some minutes: $JETBRIDGE_PYTORCH_INSTALL $*"
    $JETBRIDGE_PYTORCH_INSTALL "$@"
    pip install numpy ninja # PyTorch warns without the first, and builds extensions with the second
    python -c 'import torch; print("jetbridge: The image has PyTorch", torch.__version__ + ".")'
}

# A driver cannot load the PTX of a newer nvcc, which is all that nvcc makes by default for a card after Turing.
# So this takes the newest PyTorch on PyPI whose CUDA is no newer than the driver's. Other indexes bring no nvcc.
install_pytorch_for_driver() {
    case $JETBRIDGE_PYTORCH_INSTALL in
        *--index-url*) install_pytorch ;;
        *) install_pytorch "cuda-toolkit<$driver_major.$((driver_minor + 1))" ;;
    esac
}

compare_nvcc_with_driver() {
    release=$(/usr/local/cuda/bin/nvcc --version | sed -En 's/.*release ([0-9]+\.[0-9]+).*/\1/p')
    dpkg --compare-versions "${release:?}" gt "$driver_major.$driver_minor" || return 0
    tell "nvcc has CUDA $release, so the driver, with CUDA $driver_major.$driver_minor, could not run its programs."
    exit 1
}

# PyTorch has brought the libraries of one version of CUDA. This adds that version's compiler and headers.
install_nvcc() {
    version=$(pip show cuda-toolkit 2>/dev/null | sed -n 's/^Version: //p')
    major=${version%%.*}
    if [ "${major:-0}" -lt 13 ]; then
        tell "Left out: nvcc. PyPI has it only from CUDA 13, and this card or its driver needs PyTorch for CUDA 12."
        return
    fi
    tell "Installing nvcc of CUDA $version."
    pip install "cuda-toolkit[nvcc,cccl,cudart]==$version"

    # Build tools expect the layout of NVIDIA's installer, and the linker a library's name without its version.
    cuda=$(python -c 'import site; print(site.getsitepackages()[0])')/nvidia/cu$major
    for library in "$cuda"/lib/lib*.so.*; do ln -sf "${library##*/}" "${library%.so.*}.so"; done
    ln -sfn lib "$cuda/lib64"
    ln -sT "$cuda" /usr/local/cuda
    echo /usr/local/cuda/lib >/etc/ld.so.conf.d/jetbridge-cuda.conf
    ldconfig
    cat >>/etc/profile.d/zz-jetbridge-python.sh <<'END'
case :$PATH: in *:/usr/local/cuda/bin:*) ;; *) PATH=$PATH:/usr/local/cuda/bin ;; esac
END

    compare_nvcc_with_driver
    folder=$(mktemp -d)
    echo '__global__ void kernel() {} int main() { kernel<<<1, 1>>>(); }' >"$folder/check.cu"
    /usr/local/cuda/bin/nvcc -o "$folder/check" "$folder/check.cu"
    rm -r "$folder"
}

tell "Installing git, tmux and rsync."
apt-get -q update
install_packages git tmux rsync
install_docker

case $JETBRIDGE_CARD in
    10de:*)
        install_container_toolkit
        ask_driver
        install_pytorch_for_driver
        install_nvcc
        ;;
    1002:*)
        install_pytorch
        tell "Left out: nvcc and NVIDIA's container toolkit, and ROCm's compiler."
        tell "This PyTorch lacks some Radeons, which shows only with the card. Launch a server, and read its warnings."
        tell "A container gets this GPU with --device /dev/kfd --device /dev/dri."
        ;;
    *) tell "Left out: PyTorch, nvcc and NVIDIA's container toolkit. Jetbridge knows no PyTorch for this GPU." ;;
esac
