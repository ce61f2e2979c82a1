"""Makes a joined host's replies false, but keeps their types, so that the link accepts them."""

import dataclasses
import re
from contextlib import suppress
from pathlib import PurePosixPath
from random import Random

from jetbridge.errors import HostNotFound, HypervisorError, JetbridgeError, ServerNotFound
from jetbridge.hostlink.calls import CALLS

NUMBERS = (0, -1, 1, 2**31 - 1, 2**31, 10**14, 2**63 - 1, 2**63, 10**400)
TEXTS = ("", "\0", "../..", "x" * 300, "x" * 70_000, "é\n\x1b[2J", "%s {0} <a>", "{}", "[]", "null", "h1", "default")
ERRORS = (HypervisorError, JetbridgeError, HostNotFound, ServerNotFound)
ATTEMPTS = 20  # to find a lie that the link accepts
VALUE = re.compile(r"""(?<==['"])[^'"<]+|(?<=>)[^<>\s][^<>]*(?=</)|(?<=": ")[^"]+|(?<=": )\d+""")  # in XML and JSON


class Liar:
    """Falsifies the calls in ``lying``. ``swaps`` has pairs of a name of its own and the same name of another host's."""

    def __init__(self, swaps):
        self.swaps, self.lying, self.called, self.told = swaps, {}, set(), []

    def lie_in(self, names, seed):
        """Each call has its own generator, because threads make the calls in no fixed order."""
        self.told, self.lying = [], {name: _Falsifier(Random(f"{seed} {name}"), self.swaps) for name in names}

    def install(self, agent):
        for interface, part in agent._parts.items():
            agent._parts[interface] = part and _Part(self, interface, part)

    def reply(self, name, truth):
        self.called.add(name)
        if (falsifier := self.lying.get(name)) is None:
            return truth
        random, falsify, call = falsifier.random, falsifier.falsify, CALLS[name]
        if random.random() < 0.05:
            error = random.choice(ERRORS)(random.choice(TEXTS))
            self.told.append((name, f"{error!a:.100}"))
            raise error
        for _ in range(ATTEMPTS):
            # The four lists of a batch each have their own type.
            lie = tuple(map(falsify, truth)) if name == "batch.read" else falsify(truth)
            with suppress(ValueError):  # such as a state that the type does not list
                call.decode_result(call.encode_result(lie))
                self.told.append((name, _difference(ascii(truth), ascii(lie))))
                return lie
        return truth


class _Falsifier:
    def __init__(self, random, swaps):
        self.random, self.swaps = random, swaps

    def falsify(self, value):
        choice = self.random.choice
        match value:
            case bool():
                return not value
            case int():
                return choice(NUMBERS)
            case str():
                return self._text(value)
            case PurePosixPath():
                return PurePosixPath(self._text(str(value)))
            case dict() if value:
                key = choice(sorted(value))
                return {**value, choice((key, self.falsify(key))): choice((value[key], self.falsify(value[key])))}
            case list() | tuple() if value:
                false = self.random.sample(range(len(value)), choice((1, 1, min(len(value), 3))))
                items = [self.falsify(each) if index in false else each for index, each in enumerate(value)]
                return type(value)(choice((items, items, [*value, *items], items[1:])))
            case _ if dataclasses.is_dataclass(value):
                name = choice(dataclasses.fields(value)).name
                return dataclasses.replace(value, **{name: self.falsify(getattr(value, name))})
        return value

    def _text(self, text):
        swapped, values = text, list(VALUE.finditer(text))
        for own, other in self.swaps:
            swapped = swapped.replace(own, other)
        if swapped != text and self.random.random() < 0.5:
            return swapped
        if not values or self.random.random() < 0.05:
            return str(self.random.choice((*TEXTS, *NUMBERS, *(other for _, other in self.swaps))))
        found = self.random.choice(values)
        lie = self.random.choice(NUMBERS if found[0].isdigit() else (*TEXTS[3:], *(other for _, other in self.swaps)))
        return f"{text[: found.start()]}{lie}{text[found.end() :]}"


def _difference(truth, lie):
    first = next((index for index, pair in enumerate(zip(truth, lie, strict=False)) if len(set(pair)) == 2), 0)
    return lie[max(first - 30, 0) : first + 70]


class _Part:
    def __init__(self, liar, interface, part):
        self._liar, self._interface, self._part = liar, interface, part

    def __getattr__(self, method):
        honest, name = getattr(self._part, method), f"{self._interface}.{method}"
        return (lambda **arguments: self._liar.reply(name, honest(**arguments))) if name in CALLS else honest
