"""The Docker images that the tests of docker-compose.yml start from. Where no registry can be reached, Debian's
packages stand in for the public images. All images stay on the machine, as a cache."""
import os
import shutil
import subprocess
import tempfile

from lab.cases import Skip
from lab.installs.debian import bare_root, this_release
from lab.process import run
from lab.programs import BIN, ROOT

POSTGRES = "postgres:17"  # as in docker-compose.yml
MICROMAMBA = "mambaorg/micromamba:2.10.0"  # as in the Dockerfile
STAND_IN = "leasehold-test-{}"


def _docker(*words: str) -> bool:
    try:
        return subprocess.run(["docker", *words], capture_output=True, timeout=300, check=False).returncode == 0
    except subprocess.TimeoutExpired:
        return False


def _import(root: str, image: str) -> None:
    run("bash", "-o", "pipefail", "-c", 'tar -C "$1" -c . | docker import - "$2"', "-", root, image, seconds=600)


def _choose(public: str, stand_in: str) -> str:
    """The first that is on this machine, or the public one if it can be pulled; empty if neither."""
    if not shutil.which("docker") or not _docker("info"):
        raise Skip("no Docker engine answers `docker info`; start one")
    for image in (public, stand_in):
        if _docker("image", "inspect", image):
            return image
    return public if _docker("pull", public) else ""


def debian(release: str = "") -> str:
    """Without a release, that of this machine, whose libraries the programs of this build need."""
    release = release or this_release()
    stand_in = STAND_IN.format(release)
    if found := _choose(f"debian:{release}-slim", stand_in):
        return found
    with bare_root(release) as root:
        _import(root, stand_in)
    return stand_in


def postgres() -> str:
    stand_in = STAND_IN.format("postgres")
    if _choose(POSTGRES, stand_in) == POSTGRES:
        return POSTGRES
    run("docker", "build", "--build-arg", f"BASE={debian()}", "--tag", stand_in,
        os.path.join(ROOT, "tests", "debian", "postgres-image"), seconds=900)
    return stand_in


def micromamba() -> str:
    """The stand-in holds this machine's micromamba, and the authorities that this machine trusts."""
    stand_in = STAND_IN.format("micromamba")
    if found := _choose(MICROMAMBA, stand_in):
        return found
    program = shutil.which("micromamba")
    if not program:
        raise Skip(f"{MICROMAMBA} cannot be pulled, and micromamba is not installed")
    with tempfile.TemporaryDirectory() as root:
        for source, folder in ((program, "bin"), ("/etc/ssl/certs/ca-certificates.crt", "etc/ssl/certs")):
            os.makedirs(os.path.join(root, folder))
            shutil.copy(source, os.path.join(root, folder))
        _import(root, stand_in)
    return stand_in


def context_of_this_build(folder: str) -> str:
    """Makes a build context in which the Dockerfile's last stage takes the programs of build/bin, instead of those
    that its first stage would compile again."""
    context = os.path.join(folder, "context")
    os.makedirs(os.path.join(context, "build", "bin"))
    for program in ("leasehold", "leasehold-admin", "kea-dhcp4", "kea-dhcp6"):
        shutil.copy2(os.path.join(BIN, program), os.path.join(context, "build", "bin"), follow_symlinks=False)
    shutil.copytree(os.path.join(ROOT, "packaging"), os.path.join(context, "packaging"))
    with open(os.path.join(context, "runtime-packages"), "w", encoding="utf-8") as file:
        file.write(run(os.path.join(ROOT, "dev"), "runtime-packages", seconds=120))
    run(os.path.join(ROOT, "dev"), "runtime-libraries", os.path.join(context, "runtime"), seconds=120)
    with open(os.path.join(ROOT, "Dockerfile"), encoding="utf-8") as file:
        last_stage = file.read().rpartition("\nFROM ")[2]
    with open(os.path.join(context, "Dockerfile"), "w", encoding="utf-8") as file:
        file.write(f"ARG BASE\nFROM scratch AS build\nCOPY . /src\n\nFROM {last_stage}")
    return context
