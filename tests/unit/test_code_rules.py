"""`make check` refuses dense functions, and tests that import tests."""

import pytest

from scripts import code_rules


def function(complexity, name="dense", indent=""):
    """Return a function without a statement that branches, which ruff would count as 1."""
    return f"{indent}def {name}(a):\n{indent}    return {'1 if a else ' * (complexity - 1)}0\n"


@pytest.fixture
def check(tmp_path, capsys):
    def run(files, exceptions="", *arguments):
        for name, text in {**files, code_rules.EXCEPTIONS: exceptions}.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)
        return code_rules.main(tmp_path, list(arguments)), capsys.readouterr().out

    return run


def test_conditional_expressions_count_in_the_source_but_not_in_tests(check):
    assert check({"jetbridge/a.py": function(11), "tests/test_a.py": function(30)})[0] == 0
    status, output = check({"jetbridge/a.py": function(12)})
    assert (status, output.partition(". ")[0]) == (1, "jetbridge/a.py:dense has a complexity of 12, above 11")


def test_methods_and_nested_functions_count(check):
    source = f"class Host:\n{function(12, 'claim', '  ')}\ndef outer():\n  if True:\n{function(12, 'inner', '    ')}"
    names = [line.split()[0] for line in check({"jetbridge/a.py": source})[1].splitlines()]
    assert names == ["jetbridge/a.py:Host.claim", "jetbridge/a.py:outer.inner"]


def test_an_exception_covers_one_function_up_to_its_value(check):
    exceptions = "jetbridge/a.py:dense 14\n"
    assert check({"jetbridge/a.py": function(14)}, exceptions)[0] == 0
    assert check({"jetbridge/a.py": function(15)}, exceptions)[0] == 1
    assert check({"jetbridge/a.py": function(14, "other")}, exceptions)[0] == 1


def test_lowering_neither_adds_nor_raises_an_exception(check, tmp_path):
    source = function(13, "simpler") + function(20, "grown") + function(12, "new") + function(3, "simple")
    exceptions = "".join(f"jetbridge/a.py:{name} 15\n" for name in ("simpler", "grown", "simple", "gone"))
    assert check({"jetbridge/a.py": source}, exceptions, "--lower")[0] == 1
    assert code_rules.read_exceptions(tmp_path) == {"jetbridge/a.py:grown": 15, "jetbridge/a.py:simpler": 13}


@pytest.mark.parametrize(
    ("source", "status"),
    [
        ("from tests.guest.test_moves import upload", 1),
        ("import tests.guest.test_moves", 1),
        ("from tests.guest import (\n    clouds,\n    test_moves,\n)", 1),
        ("from tests.guest import clouds, test_moves", 1),
        ("from .test_moves import upload", 1),
        ('PROGRAM = """\nfrom tests.guest.test_moves import upload\n"""', 1),
        ("from tests.guest import clouds\n\n\ndef test_boot(): ...", 0),
        ("from tests.system.support.self_test_guest import report", 0),
    ],
)
def test_a_test_may_import_only_helpers(check, source, status):
    assert check({"tests/test_a.py": source})[0] == status
