"""The manual's start page and its search, as the service serves them."""

from urllib.parse import urljoin

import lxml.html
import pytest

from jetbridge.api.console import manual
from jetbridge.api.console.manual_search import Index
from tests.system.support.cloud import fleet, host, running


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    with running(tmp_path_factory.mktemp("manual"), fleet(host("h1", []))) as cloud:
        yield cloud


def search(cloud, query):
    response = cloud.client.get(f"{cloud.url}/ui/manual/search", params={"q": query}).raise_for_status()
    return lxml.html.fromstring(response.text)


@pytest.mark.parametrize("path", ["/ui/manual/", "/ui/manual"])
def test_the_documented_address_opens_a_page_whose_links_work(cloud, path):
    response = cloud.client.get(cloud.url + path, follow_redirects=True).raise_for_status()
    first_link = lxml.html.fromstring(response.text).xpath("//main//a/@href")[0]
    assert cloud.client.get(urljoin(str(response.url), first_link)).status_code == 200


@pytest.mark.parametrize(
    ("query", "page"),
    [
        ("GPU-hours csv", "how-to/quotas.md"),
        ("How do I attach volumes?", "how-to/volumes.md"),
        ("reserve a gpu for next week, zzzz", "how-to/reservations.md"),
        ("RESERVATION", "how-to/reservations.md"),
        ("[reservations]max_advance_days", "reference/options.md"),
    ],
)
def test_a_search_leads_to_the_page(cloud, query, page):
    results = search(cloud, query)
    assert page in [address.partition("#")[0] for address in results.xpath("//main//li/a/@href")[:5]]
    assert results.xpath("//main//li//mark")


@pytest.mark.parametrize(
    ("query", "text"),
    [
        ("", "Type a few words"),
        ("gpu zzzz", "some of the words"),
        ("zzzz", "Try other words"),
        ("x" * 201, "200 characters"),
        ("gpu", "The best 30"),
    ],
)
def test_a_search_says_what_it_left_out(cloud, query, text):
    assert text in search(cloud, query).find(".//main/p").text_content()


def test_a_query_stays_text(cloud):
    query = '"><b>{title}</b> (.*'
    results = search(cloud, query)
    assert (results.find(".//input").value, results.findtext(".//main//strong")) == (query, query)
    assert not results.xpath("//b")


def test_every_result_has_its_anchor():
    addresses = [section.address.partition("#") for section in manual.index().sections]
    assert len(addresses) > 300
    assert [
        (name, anchor) for name, _, anchor in addresses if anchor and f'id="{anchor}"' not in manual.page(name)
    ] == []


@pytest.mark.parametrize("forms", ["stop stops stopped stopping", "copy copies copied copying", "key keys"])
def test_each_form_of_a_word_finds_the_others(forms):
    index = Index({f"{form}.md": f"# Title\n\n{form}\n" for form in forms.split()})
    assert [index.search(form) for form in forms.split()] == [index.sections] * len(index.sections)


def test_a_heading_outranks_a_mention_and_a_comment_in_code_is_no_heading():
    page = "# Title\n\n## Other\n\nA drain.\n\n```sh\n# Drain\n```\n\n## Draining\n\nText.\n"
    assert [section.address for section in Index({"a.md": page}).search("drains")] == ["a.md#draining", "a.md#other"]
