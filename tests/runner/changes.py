"""Finds the files that a change touches, so that expensive checks can look at those first."""
import subprocess

from runner.process import ROOT


def _git(*arguments: str) -> list[str]:
    """The lines that git prints; none if it fails, as it does without that commit or without a repository."""
    done = subprocess.run(["git", "-c", "safe.directory=*", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
    return done.stdout.splitlines() if done.returncode == 0 else []


def changed_files() -> set[str]:
    """New files, and those that differ from origin/main. If none differ, as in a fresh clone, those of the last commit."""
    base = _git("merge-base", "HEAD", "origin/main") or ["HEAD"]
    changed = _git("diff", "--name-only", base[0]) or _git("diff", "--name-only", "HEAD~1", "HEAD")
    return {*changed, *_git("ls-files", "--others", "--exclude-standard")}
