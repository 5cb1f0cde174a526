#!/usr/bin/env python3
"""The type checker, the linter and the unit tests of the web page. `npm run format` in frontend/page mends its layout.

    tests/tidy/page.py      exit 0: nothing to say; 1: something to do
"""
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "system"))

from lab.page_tools import BUILT_TESTS, PAGE, prepare  # noqa: E402 (the path comes first)


def main() -> int:
    prepare()
    commands = (["npm", "run", "--silent", "check"], ["node", "--test", *map(str, BUILT_TESTS.glob("*.test.mjs"))])
    return max(min(subprocess.run(command, cwd=PAGE, check=False).returncode, 1) for command in commands)


if __name__ == "__main__":
    sys.exit(main())
