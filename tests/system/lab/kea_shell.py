"""kea_shell.py KEA_SHELL HOST FILE: runs kea-shell for each line of the file, "OPTIONS COMMAND|ARGUMENTS".

All run in one process, because starting Python takes longer than a command."""
import io
import runpy
import sys

shell, host, lines = sys.argv[1:]
with open(lines, encoding="utf-8") as file:
    for line in file:
        words, _, arguments = line.strip().partition("|")
        sys.argv = ["kea-shell", "--host", host, *words.split()]
        sys.stdin = io.StringIO(arguments)
        try:
            runpy.run_path(shell, run_name="__main__")
        except SystemExit:
            pass
