"""The ``jetbridge`` entry point. Commands import their dependencies lazily to keep --help and completion fast."""

from __future__ import annotations

import gc
import io
import os
import sys
from contextvars import copy_context
from functools import cache
from typing import Annotated, Any

import typer
from typer.core import TyperGroup

from jetbridge.cli import mistaken_commands
from jetbridge.cli.commands import LazyCommands
from jetbridge.cli.overview import print_overview
from jetbridge.cli.plain_help import HELP_OPTIONS
from jetbridge.cli.shared import versions
from jetbridge.cli.shared.failures import FAILURE, NOT_FOUND, USAGE, CliError

INTERRUPTED = 130


class _Root(TyperGroup):
    def __init__(self, **arguments: Any) -> None:
        super().__init__(**arguments)
        self.commands = LazyCommands()  # type: ignore[assignment]  # nothing adds a command later

    def list_commands(self, ctx: Any) -> list[str]:
        return list(self.commands)

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        if args[0] in mistaken_commands.FOR_COMMAND and not ctx.resilient_parsing:
            raise CliError(f"there is no command {args[0]!r}. {mistaken_commands.FOR_COMMAND[args[0]]}", USAGE)
        return super().resolve_command(ctx, args)

    def format_help(self, ctx: Any, formatter: Any) -> None:
        print_overview(ctx, everything=False)


app = typer.Typer(
    name="jetbridge",
    cls=_Root,
    no_args_is_help=True,
    rich_markup_mode="rich",
    pretty_exceptions_enable=False,
    context_settings={"help_option_names": HELP_OPTIONS, "max_content_width": 120},
)


def _print_version(wanted: bool) -> None:
    if wanted:
        from jetbridge.cli.admin.status import version

        version()
        raise typer.Exit


@app.callback()
def root(
    version: Annotated[
        bool, typer.Option("--version", help="Print the version.", is_eager=True, callback=_print_version)
    ] = False,
) -> None:
    """Get a GPU, or any PCI device, into a virtual machine.

    [bold]With an invitation[/bold]

      jetbridge login        accept it

      jetbridge launch NAME  get a server with a GPU, or wait for one

      jetbridge ssh NAME     log in to the server

    [bold]With a machine to set up[/bold]

      jetbridge demo         watch a device travel into a simulated guest

      jetbridge scan         see what this machine has

      jetbridge init         set up this machine

    [bold]Exit codes[/bold]: 0 done, 1 failed, 2 usage, 3 not found, 4 no service answers.
    """


def main() -> None:
    """Run the command line and exit. Tracebacks are shown only if JETBRIDGE_DEBUG is set."""
    if sys.platform == "win32":  # there, pipes and files default to a code page that lacks most characters
        for stream in (sys.stdin, sys.stdout, sys.stderr):
            if isinstance(stream, io.TextIOWrapper):
                stream.reconfigure(encoding="utf-8-sig" if stream is sys.stdin else "utf-8", errors=stream.errors)
    code = run(sys.argv[1:])
    gc.freeze()  # the interpreter's garbage collections at exit would walk every imported object, several times
    sys.exit(code)


@cache
def _command() -> Any:
    """Build the parser once, for programs that run many commands."""
    return typer.main.get_command(app)


def run(arguments: list[str]) -> int:
    """Run the command line and return the exit code."""
    return copy_context().run(_run, arguments)  # the next command must not see this one's client


def _run(arguments: list[str]) -> int:
    for argument in arguments:
        if not _is_text(argument):
            return _fail(f"{argument!a} on the command line is not UTF-8: write it as text", USAGE)
    try:
        code = _command()(arguments, prog_name="jetbridge", standalone_mode=False)
        sys.stdout.flush()
    except CliError as error:
        from jetbridge.cli.shared.sentences import text_of

        return _fail(text_of(error), error.code)
    except KeyboardInterrupt:
        return INTERRUPTED
    except BrokenPipeError:
        # The reader has exited (`jetbridge devices | head`). Without this, the flush at exit would fail again.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return FAILURE
    except Exception as error:  # noqa: BLE001  print a message instead of a traceback
        return _other_error(error)
    return code if isinstance(code, int) else 0


def _is_text(argument: str) -> bool:
    try:
        argument.encode()
    except UnicodeEncodeError:  # bytes that Python kept as lone surrogates
        return False
    return True


def _other_error(error: Exception) -> int:
    from jetbridge.errors import JetbridgeError
    from jetbridge.sentences.prose import closed

    if isinstance(error, JetbridgeError):
        return _fail(error.message, NOT_FOUND if error.http_status == 404 else FAILURE)
    message = getattr(error, "format_message", None)
    if message is not None:  # a usage error from the parser
        context: Any = getattr(error, "ctx", None)
        command = context.command_path if context is not None else "jetbridge"
        text = message()
        if not text:
            return USAGE
        advice = mistaken_commands.for_usage_error(type(error).__name__, command)
        parts = (closed(text), advice, f"See `{command} --help`")
        return _fail(" ".join(filter(None, parts)), int(getattr(error, "exit_code", USAGE)))
    if type(error).__name__ == "Abort":
        return INTERRUPTED
    if os.environ.get("JETBRIDGE_DEBUG"):
        raise error
    return _fail(f"unexpected {type(error).__name__}: {error} (JETBRIDGE_DEBUG=1 shows where)", FAILURE)


def _fail(message: str, code: int) -> int:
    print(f"error: {message}", file=sys.stderr)
    if mismatch := versions.mismatch():
        print(f"note: {mismatch}", file=sys.stderr)
    return code


if __name__ == "__main__":
    main()
