"""A packet-hook that misbehaves about the clients in FAULTS, and gives all others the option domain-name or
domain-search. It shows each question on its standard error if it has the argument `verbose`."""
import json
import os
import sys
import time

# Numbers of clients, as in lab.packets.hwaddr_of().
FAULTS = {"sleeps": 0xff01, "crashes": 0xff02, "prints garbage": 0xff03, "answers wrongly": 0xff04,
          "floods its output": 0xff05, "floods its errors": 0xff06, "writes an endless line": 0xff07, "hangs": 0xff08}
BY_ADDRESS = {f"02:ff:00:00:ff:{number & 255:02x}": fault for fault, number in FAULTS.items()}
NAME = "hooked"
FLOOD_MIB = 64


def misbehave(fault: str) -> None:
    if fault == "crashes":
        raise ValueError("cannot cope with this client")
    if fault == "hangs":
        time.sleep(300)
    if fault == "prints garbage":
        os.write(1, b"\x1b[31mdebug\xff\0\n{{{\n")
    for _ in range(FLOOD_MIB if fault in ("floods its output", "writes an endless line") else 0):
        os.write(1, b"spam\n" * 200_000 if fault == "floods its output" else b"x" * (1 << 20))
    if fault == "floods its errors":
        os.write(2, b"a warning\n" * 10_000)


def main() -> None:
    family = json.loads(sys.stdin.readline())["family"]
    print(json.dumps({"version": 1, "options": [53 if family == 4 else 8]}), flush=True)
    option = {"name": "domain-name" if family == 4 else "domain-search", "data": NAME, "always-send": True}
    for line in sys.stdin:
        question = json.loads(line)
        if "verbose" in sys.argv:
            print(os.getpid(), line, file=sys.stderr, flush=True)
        fault = BY_ADDRESS.get(question["hw-address"], "")
        misbehave(fault)
        fields = {"reservation": {"hostname": 7}} if fault == "answers wrongly" else {"option-data": [option]}
        if fault != "sleeps":
            print(json.dumps({"id": question["id"], **fields}), flush=True)


if __name__ == "__main__":
    main()
