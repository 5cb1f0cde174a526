"""The log: an output that hangs, breaks or fills up never keeps a frontend from serving."""
import glob
import json
import os
import re
import signal
import socket
import stat
import time

from lab import PATIENCE, Lab, until
from lab.cases import case
from lab.claims import expect
from lab.control import ask_unix
from lab.packets import discover, hwaddr_of
from lab.process import text_of

EVERYTHING = {"severity": "DEBUG", "debuglevel": 99}


class LoggingLab(Lab):
    """A lab with one frontend that logs into a file, and perhaps elsewhere, too."""

    def log_into(self, *outputs: dict, **logger):
        self.file = os.path.join(self.directory, "frontend", "log")
        self.socket = os.path.join(self.directory, "socket")
        settings = self.configuration()
        settings["Dhcp4"]["loggers"] = [{"name": "kea-dhcp4", "output-options": list(outputs), **logger}]
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": self.socket}]
        return self.frontend(settings)

    def starts(self, frontend) -> None:
        frontend.launch()
        until(lambda: "DHCP4_STARTED" in text_of(self.file), PATIENCE, "the frontend to log that it serves")
        self.sent, self.heard = self.sender(), self.capture(self.server_link)

    def flood(self, frontend, count: int) -> None:
        """DISCOVERs of 50 clients."""
        for start in range(0, count, 100):
            self.sent.send(frontend.address, [discover(number % 50, self.sent.address)
                                              for number in range(start, start + 100)])
            frontend.has_read(67)

    def answers(self, frontend, number: int) -> None:
        """A client that is new is answered."""
        self.sent.send(frontend.address, [discover(number, self.sent.address)])

        def answered():
            return hwaddr_of(number) in {one.hwaddr for one in self.heard.messages("OFFER")}

        until(lambda: answered() or not frontend.process.alive, PATIENCE, f"an answer to client {number}")
        expect(answered(), f"the frontend ended with {frontend.process.popen.returncode}")


def into_pipe(lab: LoggingLab):
    """A frontend whose stdout is a pipe, and the end of it that somebody may read."""
    frontend = lab.log_into({"output": "stdout"}, {"output": os.path.join(lab.directory, "frontend", "log")}, **EVERYTHING)
    pipe = os.path.join(lab.directory, "pipe")
    os.mkfifo(pipe)
    frontend.prefix = ["sh", "-c", 'exec "$@" > "$0"', pipe]
    reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    lab.starts(frontend)
    return frontend, reader


@case("sqlite")
def test_a_frontend_serves_and_ends_while_nobody_reads_its_stdout(database):
    with LoggingLab(database) as lab:
        frontend, reader = into_pipe(lab)
        lab.flood(frontend, 1000)  # a pipe holds 64 KiB
        lab.answers(frontend, 77)
        until(lambda: hwaddr_of(77) in text_of(lab.file), PATIENCE, "the other output to have the line")
        expect(ask_unix(lab.socket, "status-get")["result"] == 0, "commands are not answered")
        start = time.monotonic()
        expect(frontend.stop() == 0, "did not end well")
        print(f"ended after {time.monotonic() - start:.1f} s")
        expect("DHCP4_SHUTDOWN ended" in text_of(lab.file), "the last lines are missing")
        os.close(reader)


@case("sqlite")
def test_a_frontend_serves_after_the_reader_of_its_stdout_has_ended(database):
    with LoggingLab(database) as lab:
        frontend, reader = into_pipe(lab)
        os.close(reader)
        for number in (77, 78):
            lab.answers(frontend, number)
        expect(frontend.stop() == 0, "did not end well")


@case("sqlite")
def test_log_files_are_rotated_as_configured(database):
    with LoggingLab(database) as lab:
        log = {"output": os.path.join(lab.directory, "frontend", "log"), "maxsize": 204800, "maxver": 2}
        frontend = lab.log_into(log, **EVERYTHING)
        lab.starts(frontend)
        lab.flood(frontend, 1500)
        until(lambda: os.path.exists(lab.file + ".2"), PATIENCE, "two rotated files")
        lab.answers(frontend, 77)  # the flood is over
        # A reload goes on in the same file.
        frontend.process.send(signal.SIGHUP)
        until(lambda: "DHCP4_DYNAMIC_RECONFIGURATION_SUCCESS" in text_of(lab.file) + text_of(lab.file + ".1"), PATIENCE,
              "the reload")
        lab.flood(frontend, 1500)
        expect(frontend.stop() == 0, "did not end well")
        files = {os.path.basename(path): os.stat(path) for path in glob.glob(lab.file + "*")}
        print({name: found.st_size for name, found in files.items()})
        expect(set(files) == {"log", "log.1", "log.2"}, f"files: {sorted(files)}")
        expect(all(found.st_size <= 204800 for found in files.values()), "a file is too long")
        expect(min(files["log.1"].st_size, files["log.2"].st_size) > 200000, "a file was rotated before it was full")
        expect(all(found.st_mode & 0o007 == 0 for found in files.values()), "everybody may read the log")


@case("sqlite")
def test_syslog_gets_lines_with_the_facility_and_without_a_date(database):
    with LoggingLab(database) as lab:
        devices = os.path.join(lab.directory, "dev")
        os.mkdir(devices)
        for name in ("null", "urandom"):
            os.mknod(os.path.join(devices, name), 0o666 | stat.S_IFCHR, os.stat(f"/dev/{name}").st_rdev)
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as syslog:
            syslog.bind(os.path.join(devices, "log"))
            syslog.settimeout(PATIENCE)
            frontend = lab.log_into({"output": "syslog"}, {"output": "syslog:local3"})
            # Only the frontend sees that /dev. It keeps /dev/shm, where the lab's folder may be.
            script = 'mkdir "$0/shm" && mount --bind /dev/shm "$0/shm" && mount --rbind "$0" /dev && exec "$@"'
            frontend.prefix = ["unshare", "--mount", "sh", "-c", script, devices]
            frontend.launch()
            said = []
            while sum("DHCP4_STARTED" in line for line in said) < 2:
                said.append(syslog.recv(65536).decode())
        # 16 is local0, Kea's default, 19 is local3, and 6 is INFO (RFC 5424, 6.2.1).
        line = rf"<(\d+)>.*kea-dhcp4\[{frontend.process.pid}\]: INFO  \[kea-dhcp4.dhcp4"
        found = [re.match(line, started) for started in said if "DHCP4_STARTED" in started]
        expect(all(found), f"syslog got {said[-1]}")
        expect({int(one[1]) for one in found} == {16 * 8 + 6, 19 * 8 + 6}, f"syslog got {said[-2:]}")


@case("sqlite")
def test_lines_that_a_flood_repeats_are_summed_up(database):
    with LoggingLab(database) as lab:
        frontend = lab.log_into({"output": os.path.join(lab.directory, "frontend", "log")})
        lab.starts(frontend)
        start = time.monotonic()
        lab.flood(frontend, 2000)
        lab.answers(frontend, 77)
        expect(frontend.stop() == 0, "did not end well")
        seconds = time.monotonic() - start + 1
        offers = [line for line in text_of(lab.file).splitlines() if "DHCP4_LEASE_OFFER" in line]
        summed_up = [line for line in offers if "more of these lines" in line]
        print(f"{len(offers)} lines in {seconds:.1f} s, {len(summed_up)} of them with a count")
        expect(summed_up, "no line has a count")
        expect(len(offers) <= 22 * (seconds + 1), f"{len(offers)} lines in {seconds:.1f} s")


@case("sqlite")
def test_each_line_is_an_object_of_json_if_that_is_configured(database):
    with LoggingLab(database) as lab:
        frontend = lab.log_into({"output": os.path.join(lab.directory, "frontend", "log"), "format": "json"},
                                **EVERYTHING)
        lab.starts(frontend)
        lab.flood(frontend, 200)
        lab.answers(frontend, 77)
        expect(frontend.stop() == 0, "did not end well")
        said = [json.loads(line) for line in text_of(lab.file).splitlines()]
        expect({one["frontend"] for one in said} == {frontend.name}, "a line lacks its frontend")
        offers = [one for one in said if one["id"] == "DHCP4_LEASE_OFFER" and hwaddr_of(77) in one["text"]]
        print(json.dumps(offers[0]))
        expect(offers[0]["logger"] == "kea-dhcp4.leases" and offers[0]["severity"] == "INFO", f"{offers[0]}")
        expect(re.fullmatch(r"[-\d]+T[:\d]+\.\d{6}Z", offers[0]["time"]), f"{offers[0]}")


@case("sqlite")
def test_a_client_is_traced_by_whichever_frontend_hears_it(database):
    with Lab(database) as lab:
        path = os.path.join(lab.directory, "socket")
        settings = lab.configuration()
        settings["Dhcp4"]["relay-sends-to"] = "all"  # so that one frontend leaves the client to the other at once
        other = lab.frontend(settings).start()
        settings["Dhcp4"]["control-sockets"] = [{"socket-type": "unix", "socket-name": path}]
        asked = lab.frontend(settings).start()
        asked.knows(other)
        other.knows(asked)
        sender = lab.sender()
        client, nobody = hwaddr_of(1), hwaddr_of(2)
        told = ask_unix(path, "trace-client", arguments={"hw-address": client, "max-period": 60})
        expect(told["result"] == 0, f"{told}")

        def lines_of(frontend, hwaddr):
            return [line for line in frontend.output().splitlines() if hwaddr in line and "DEBUG" in line]

        words = ("DHCP4_PACKET_RECEIVED", "DHCP4_SUBNET_SELECTED", "LEASEHOLD_LEASES_FOUND", "DHCP4_PACKET_SEND",
                 "HA_BUFFER4_RECEIVE_NOT_FOR_US")

        def both_tell() -> bool:
            """The trace may reach a frontend in the middle of a message, so the client keeps asking."""
            for frontend in lab.frontends:
                sender.send(frontend.address, [discover(number, sender.address) for number in (1, 2)])
            told = ["\n".join(lines_of(frontend, client)) for frontend in lab.frontends]
            return all(told) and all(word in "".join(told) for word in words)

        until(both_tell, PATIENCE, f"both frontends to tell of the client, with {', '.join(words)}")
        print("\n".join(line for frontend in lab.frontends for line in lines_of(frontend, client)))
        expect(not any(lines_of(frontend, nobody) for frontend in lab.frontends), "another client is traced")
        ask_unix(path, "trace-client", arguments={"hw-address": client, "max-period": 0})
        expect(ask_unix(path, "trace-client")["result"] == 3, "the trace goes on")
