import pytest

from jetbridge.model.launch import (
    GpuRequest,
    NoChoice,
    choose_flavor,
    choose_image,
    choose_network,
    named,
    option_for,
)


def flavor(name, model=None, count=1, **changed):
    gpus = {model: count} if model else {}
    size = {"gpu_ids": [], "vcpus": 8, "memory_mb": 32768, "disk_gb": 50}
    rules = {"fits": 1, "limited_by": "hosts", "preemptible": False, "releases_on_stop": False}
    return {"id": name, "name": name, "gpus": gpus, "models": gpus, "devices": gpus, **size, **rules, **changed}


def image(name, **changed):
    return {
        "id": f"id-{name}",
        "name": name,
        "tags": [],
        "builtin": False,
        "iso": False,
        "snapshot": False,
        "prepared": None,
        **changed,
    }


def prepared(name, base, **changed):
    return image(name, snapshot=True, prepared={"base": f"id-{base}"}, **changed)


def network(name, routed=False):
    return {"id": name, "name": name, "routed": routed}


def refusal(choose, *arguments):
    with pytest.raises(NoChoice) as caught:
        choose(*arguments)
    return caught.value.message


TINY = image("tiny", builtin=True)
FLEET = [
    flavor("cpu"),
    flavor("a10", "A10"),
    flavor("a100", "A100 PCIe 40GB"),
    flavor("a100-4", "A100 PCIe 40GB", 4),
    flavor("a40", "A40"),
    flavor("a40-12q", "NVIDIA A40-12Q"),
    flavor("4090", "GeForce RTX 4090"),
    flavor("unknown", "10de:2901"),
]


@pytest.mark.parametrize(
    ("text", "chosen"),
    [
        ("a100", "a100"),
        ("A100:4", "a100-4"),
        ("4xA100", "a100-4"),
        ("4 x A100 PCIe 40GB", "a100-4"),
        ("4", "a100-4"),
        ("a10", "a10"),
        ("A40", "a40"),
        ("a40-12q", "a40-12q"),
        ("4090", "4090"),
        ("rtx4090:1", "4090"),
        ("RTX 4090", "4090"),
        ("10de:2901", "unknown"),
        ("none", "cpu"),
        ("0", "cpu"),
    ],
)
def test_a_gpu_is_named_by_whole_words_and_a_count(text, chosen):
    assert choose_flavor(FLEET, GpuRequest.parse(text))["name"] == chosen


def test_the_only_model_is_taken_with_its_fewest_gpus():
    assert choose_flavor([flavor("cpu"), flavor("two", "T4", 2), flavor("one", "T4", fits=0)])["name"] == "one"


@pytest.mark.parametrize(
    "worse",
    [
        {"preemptible": True, "vcpus": 1},
        {"fits": 0, "vcpus": 1},
        {"releases_on_stop": False, "vcpus": 1},
        {"vcpus": 9},
        {"models": {"T4": 1, "NVMe SSD": 1}, "vcpus": 1},
        {"limited_by": "flavor", "vcpus": 1},
    ],
)
def test_the_order_among_flavors_with_the_same_gpus(worse):
    flavors = [
        flavor("other", "T4", **{"releases_on_stop": True, **worse}),
        flavor("best", "T4", releases_on_stop=True),
    ]
    assert choose_flavor(flavors)["name"] == "best"


@pytest.mark.parametrize("wanted", [None, GpuRequest("h100"), GpuRequest("a100", 2), GpuRequest(""), GpuRequest("-")])
def test_each_listed_option_chooses_a_flavor(wanted):
    options = [line.split()[1] for line in refusal(choose_flavor, FLEET, wanted).splitlines()[1:]]
    chosen = {choose_flavor(FLEET, GpuRequest.parse(each))["name"] for each in options}
    assert chosen == {each["name"] for each in FLEET if each["gpus"]}


def test_a_flavor_that_its_gpus_do_not_choose_is_offered_by_name():
    flavors = [flavor("small", "Tesla T4", 2), flavor("my large", "Tesla T4", 2, vcpus=32)]
    assert [option_for(each, flavors) for each in flavors] == ["--gpu Tesla-T4:2", "--flavor 'my large'"]


def test_without_any_gpu_only_a_single_size_is_plain():
    assert choose_flavor([flavor("cpu")])["name"] == "cpu"
    assert "--flavor b  8 CPUs, 32 GiB of memory" in refusal(choose_flavor, [flavor("a"), flavor("b")])
    assert "no flavor has a GPU" in refusal(choose_flavor, [flavor("cpu")], GpuRequest("T4"))
    assert "flavor generate" in refusal(choose_flavor, [])


@pytest.mark.parametrize(
    "others",
    [
        [],
        [image("windows", iso=True)],
        [image("backup", snapshot=True)],
    ],
)
def test_the_only_operating_system_is_the_default_image(others):
    assert choose_image([TINY, *others, image("debian")])["name"] == "debian"


def test_the_test_image_is_the_last_resort():
    assert choose_image([TINY]) is TINY
    assert "jetbridge image add" in refusal(choose_image, [])


def test_several_images_are_listed_unless_one_is_tagged():
    images = [TINY, image("debian"), image("ubuntu 24")]
    assert refusal(choose_image, images).splitlines()[1:] == ["  --image debian", "  --image 'ubuntu 24'"]
    assert choose_image([*images, image("rocky", tags=["default"])])["name"] == "rocky"


def test_images_of_one_name_are_listed_by_id_and_without_control_characters():
    images = [image("a\x1b[2J", id="1"), image("a\x1b[2J", id="2")]
    assert refusal(named, images, "a\x1b[2J", "image").splitlines()[1:] == ["  --image 1  a [2J", "  --image 2  a [2J"]


def test_the_routed_network_comes_before_the_one_named_default():
    networks = [network("lab"), network("default")]
    assert choose_network([*networks, network("routed", routed=True)])["name"] == "routed"
    assert choose_network(networks)["name"] == "default"
    assert choose_network([]) is None
    assert "--network lab" in refusal(choose_network, [network("lab"), network("office")])


DEFAULT = {"tags": ["default"]}
DEBIAN, UBUNTU, READY = image("debian"), image("ubuntu"), prepared("ready", "debian")


@pytest.mark.parametrize(
    ("images", "if_it_suits", "otherwise"),
    [
        ([READY, DEBIAN, image("mine", snapshot=True), TINY], "ready", "debian"),
        ([READY, prepared("older", "debian"), DEBIAN], "ready", "debian"),
        ([READY, DEBIAN | DEFAULT, UBUNTU], "ready", "debian"),
        ([READY | DEFAULT, DEBIAN, UBUNTU], "ready", "debian"),
        ([READY | DEFAULT, DEBIAN | DEFAULT], "ready", "debian"),
        ([READY, DEBIAN, UBUNTU | DEFAULT], "ubuntu", "ubuntu"),
        ([READY, image("mine", snapshot=True), TINY], "ready", "ready"),
        ([READY, UBUNTU], "ubuntu", "ubuntu"),
        ([READY | DEFAULT, UBUNTU], "ready", "ready"),
    ],
)
def test_a_prepared_image_takes_the_place_of_its_base_where_it_suits(images, if_it_suits, otherwise):
    assert choose_image(images, {"prepared_images": ["id-ready", "id-older"]})["name"] == if_it_suits
    assert choose_image(images, {"prepared_images": []})["name"] == otherwise
