"""Password files as operators save them."""

import pytest

from jetbridge.errors import InvalidConfiguration
from jetbridge.identity.users import read_password_file

HASH = "$2b$04$" + "a" * 53


def read(tmp_path, text, encoding="utf-8"):
    (tmp_path / "users").write_bytes(text.encode(encoding))
    return read_password_file(tmp_path / "users")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_byte_order_marks_and_line_ends_do_not_change_the_users(tmp_path, encoding, end):
    assert list(read(tmp_path, f"zoë:{HASH}:lab:member{end}ops:{HASH}:lab:admin{end}", encoding)) == ["zoë", "ops"]


def test_another_encoding_is_refused_with_the_line(tmp_path):
    with pytest.raises(InvalidConfiguration, match="users: line 2: byte 0xeb is not UTF-8"):
        read(tmp_path, f"# users\nzoë:{HASH}:lab:member", "latin-1")


def test_utf_32_and_joined_files_are_refused_with_the_cause(tmp_path):
    with pytest.raises(InvalidConfiguration, match=r"line 1: a NUL byte .* save the file as UTF-8"):
        read(tmp_path, f"ops:{HASH}:lab:member", "utf-32")
    with pytest.raises(InvalidConfiguration, match="line 2: a second byte-order mark"):
        read(tmp_path, f"# users\n\ufeffops:{HASH}:lab:member", "utf-8-sig")


def test_a_misspelt_role_names_the_nearest_one(tmp_path, caplog):
    with pytest.raises(InvalidConfiguration, match=r"line 1: 'memebr' is not a role \(did you mean member"):
        read(tmp_path, f"ops:{HASH}:lab:memebr")
    assert "gpu-admin" in read(tmp_path, f"ops:{HASH}:lab:member,admn,gpu-admin")["ops"].principal.roles
    assert caplog.messages == ["Password file: user 'ops' has the unknown role 'admn'; did you mean admin?"]
