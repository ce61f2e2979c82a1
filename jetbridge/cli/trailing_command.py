"""The parser of the commands that end in `-- COMMAND`."""

from __future__ import annotations

from typing import Any

from typer.core import TyperCommand


class WithTrailingCommand(TyperCommand):
    """Requires the two hyphens. Without them a slip would become a job, and a job would lose options such as --json."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        after_hyphens = len(args) - args.index("--") - 1 if "--" in args else 0
        rest = super().parse_args(ctx, args)
        command = ctx.params.get("command") or []
        if len(command) > after_hyphens and not ctx.resilient_parsing:
            ctx.fail(f"Got unexpected extra argument ({command[0]})")
        if 0 < len(command) < after_hyphens and not ctx.resilient_parsing:  # the program was taken for the name
            ctx.fail(f"Name the server before --, as in `{ctx.command_path} train -- python train.py`")
        return rest
