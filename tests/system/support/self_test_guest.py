"""Console output in the format of the self-test's guest script, for guests that cannot run it."""

SMALL_BAR = "0xfd000000 0xfdffffff 0x40200"
LARGE_BAR = "0x380000000000 0x380fffffffff 0x14220c"
NO_BAR = "0x0 0x0 0x0"
ALL_BARS = (SMALL_BAR, LARGE_BAR, NO_BAR, "0x381000000000 0x381001ffffff 0x14220c")
"""An NVIDIA card has a second 64-bit BAR, of 32 MiB."""
ADDRESS = "0000:05:00.0"


def guest_output(boot, ids="10de:1eb8", bars=(SMALL_BAR, LARGE_BAR), driver="nouveau", messages=(), nvidia_smi="none"):
    vendor, product = ids.split(":")
    resource = " ".join([*bars, *[NO_BAR] * (6 - len(bars))])
    lines = [
        *(f"[    1.{number:06}] {message}" for number, message in enumerate(messages)),
        f"self-test: {boot:08} device {ADDRESS} 0x{vendor} 0x{product} 0x030200 driver={driver} {resource} ;",
        f"self-test: {boot:08} done 1 kernel=6.1.0 nvidia-smi={nvidia_smi} firmware=BIOS SeaBIOS 1.16.3 ;",
    ]
    return "".join(f"{line}\r\n" for line in lines)


def with_gpu_report(boot, *lines):
    """Return the output of a guest that goes on to examine its GPUs."""
    numbered = [*(f"{number} {line}" for number, line in enumerate(lines, 1)), f"done {len(lines)}"]
    first = guest_output(boot).replace(" firmware=", " more firmware=")
    return first + "".join(f"self-test: {boot:08} gpus {line};\r\n" for line in numbered)
