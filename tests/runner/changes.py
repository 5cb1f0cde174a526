"""Finds the files that a change touches, so that expensive checks can look at those first."""
import subprocess

from runner.process import ROOT


def _git(*arguments: str) -> list[str]:
    """The lines that git prints; none if it fails, as it does without that commit or without a repository."""
    done = subprocess.run(["git", "-c", "safe.directory=*", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    return done.stdout.splitlines() if done.returncode == 0 else []


def changed_files() -> set[str]:
    """The files that differ from origin/main. If none do, as in a fresh clone, those of the last commit."""
    base = _git("merge-base", "HEAD", "origin/main") or ["HEAD"]
    changed = _git("diff", "--name-only", base[0]) + _git("ls-files", "--others", "--exclude-standard")
    return set(changed or _git("diff", "--name-only", "HEAD~1", "HEAD"))
