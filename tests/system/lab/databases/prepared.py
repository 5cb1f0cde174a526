"""Data folders that the first case of a run makes and all others copy, which is much cheaper."""
import fcntl
import os
import shutil

from lab.process import run


def copy(source, target):
    run("cp", "--archive", source, target)


def make_or_copy(name, folder, make):
    """Creates `folder`, as `make()` does. The run keeps a copy under `name` in the folder that LAB_SHARED names.
    Without LAB_SHARED, every case calls `make()`."""
    shared = os.environ.get("LAB_SHARED")
    if not shared:
        make()
        return
    prepared = os.path.join(shared, name)
    with open(f"{prepared}.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(prepared):
            make()
            # A case that is stopped here must not leave half a folder for the others.
            unfinished = f"{prepared}.unfinished"
            shutil.rmtree(unfinished, ignore_errors=True)
            copy(folder, unfinished)
            os.rename(unfinished, prepared)
            return
    copy(prepared, folder)
