"""The tables of tidy.py: which floor may include what, and what may stand where. tidy: table

Adding a ban, a floor or a library is a row here, and a bad line in tidy_test.py that it catches.
"""

import re

# Folder of frontend/ → folders it may include besides itself (docs/design.md, Floors). Only downward, and
# never sideways: store and cluster do not know each other.
FLOORS = {
    "base": (),
    "threads": ("base",),
    "codec": ("base",),
    "domain": ("base", "codec"),
    "config": ("base", "codec", "domain"),
    "store": ("base", "threads", "codec", "domain", "config"),
    "cluster": ("base", "codec", "domain"),
    "dns": ("base", "codec", "domain", "store"),
    "events": ("base", "codec", "domain", "config", "store"),
    "control": ("base", "codec", "domain", "config", "store", "cluster", "dns", "events"),
    "server": ("base", "threads", "codec", "domain", "config", "store", "cluster", "dns", "events", "control"),
    "admin": ("base", "codec", "domain", "config", "store", "cluster"),
}

# Folders of one floor, the lowest first: each may include those before it.
ROOMS = (
    "codec", "codec/context", "codec/frames", "codec/radius",
    "domain/dns", "domain", "domain/settings", "domain/events", "domain/hooks",
    "domain/expression", "domain/pools", "domain/limits", "domain/clients", "domain/v4", "domain/v6", "domain/queries",
    "domain/rehearsal",
    "config/keywords", "config/document", "config/dns", "config/subscribers", "config", "config/process", "config/libraries",
    "config/radius", "config/objects",
    "store", "store/sql", "store/lease_table", "store/obstacles", "store/duties", "store/dns", "store/events", "store/reports",
    "store/devices",
    "store/access", "store/hosts", "store/changes",
    "store/registry", "store/slots", "store/repair", "store/leases", "store/servers",
    "store/memory", "store/mysql", "store/postgres", "store/sqlite", "store/open", "store/revisions",
    "cluster", "cluster/health", "cluster/sharing",
    "dns", "dns/wire",
    "events", "events/hooks", "events/kea", "events/radius",
    "control", "control/service", "control/configuration", "control/edits", "control/remote",
    "control/stores", "control/reports", "control/devices",
    "control/dns", "control/events", "control/accounts", "control/sign_on",
    "control/access", "control/statistics", "control/monitoring", "control/requests", "control/http",
    "server/runtime", "server/observer", "server/programs",
    "server/sockets", "server/database", "server/queues", "server/packets", "server/queries",
    "server/devices", "server/dns", "server/hooks", "server/radius", "server/receivers", "server/scripts", "server/events",
    "server/access", "server/control", "server/sharing", "server/cluster", "server/revisions", "server",
    "admin/command", "admin/migrate", "admin/import", "admin/import/isc", "admin/import/kea",
    "admin/import/lists", "admin/access", "admin/backup", "admin/kea_views", "admin/config",
    "admin/convert", "admin/convert/output", "admin/convert/dhcpd", "admin/convert/dnsmasq", "admin/convert/windows",
    "admin/rehearse", "admin",
)

# Third-party header → the files that adapt it. Tests may use any of them.
THIRD_PARTY = {
    r"tl/": r"frontend/(base/result|store/session)\.h",
    r"nlohmann/": r"frontend/(codec/|control/|events/|config/document/tree_json\.|config/objects/).*|admin/config/.*|"
                  r"admin/import/lists/windows_json\.cpp|frontend/dns/wire/name_change\.cpp",
    r"expat\.h": r"admin/import/lists/windows_xml\.cpp",
    r"yaml-cpp/": r"frontend/config/document/\w+\.(h|cpp)",
    r"sqlite3\.h": r"frontend/store/sqlite/\w+\.(h|cpp)",
    r"(pqxx/|libpq)": r"frontend/store/postgres/\w+\.(h|cpp)",
    r"(mysql|jdbc|cppconn)": r"frontend/store/mysql/\w+\.(h|cpp)",
    r"spdlog/": r"frontend/server/(observer|packets)/observer\w*\.(h|cpp)",
    r"CLI/": r"(frontend|admin)/main\.cpp|admin/command/options\.cpp",
    # And the simulator's fibers.
    r"boost/": r"frontend/server/(cluster/gossip_loop\.cpp|(control/control|queries/bulk)_\w+\.(h|cpp))",
    r"curl/": r"frontend/server/receivers/http_client\.cpp",
    r"prometheus/": r"frontend/control/monitoring/(exposition|metric_rows)\.(h|cpp)",
    r"openssl/": r"frontend/domain/limits/limits\.cpp|admin/migrate/schema_statements\.cpp|"
                 r"frontend/(cluster/hmac|control/configuration/config_hash|dns/dhcid|dns/wire/\w+"
                 r"|events/webhook_request|server/receivers/http_client|codec/base64|codec/radius/radius_message)\.cpp",
    r"sodium\.h": r"frontend/store/access/hashing\.cpp",
    r"jose/": r"frontend/control/sign_on/signature\.cpp",
    r"(gssapi|krb5)/": r"frontend/server/dns/kerberos\w*\.cpp",
    r"pcap/": r"admin/rehearse/capture_file\.cpp",
    r"ldns/": r"frontend/dns/wire/\w+\.(h|cpp)",
    r"(gtest|gmock|benchmark)/": r"(?!)",
}

# System headers with a slash in them; any other one is a library that needs a row above.
SYSTEM_HEADER = re.compile(r"(sys|net|netinet|netpacket|arpa|linux|asm|bits)/")

SOCKETS = (r"#\s*include\s*<(sys/socket|sys/un|netinet/in|netinet/udp|netpacket/packet|sys/epoll|"
           r"sys/select|poll|linux/if_packet)\.h>|\b(socket|recvmsg|sendmsg|recvfrom|sendto|"
           r"setsockopt|epoll_wait)\s*\(")
THREADS = (r"#\s*include\s*<(thread|mutex|shared_mutex|condition_variable|future|semaphore|latch|"
           r"barrier|stop_token|pthread\.h)>|\bstd::(j?thread|mutex|async)\b")
WALL_CLOCK = r"\b(system_clock|gettimeofday|CLOCK_REALTIME)\b|(?<![\w.>])time\s*\(\s*(nullptr|NULL|0|&)"
ANY_CLOCK = rf"{WALL_CLOCK}|\b(steady_clock|high_resolution_clock|clock_gettime)\b"
DICE = (r"#\s*include\s*<random>|\bstd::(mt19937|random_device|default_random_engine)"
        r"|(?<![\w.>:])s?rand\s*\(")
LOG = r"#\s*include\s*[<\"](spdlog/|iostream|server/observer)|\bstd::(cout|cerr|clog)\b"
FILES = r"#\s*include\s*<(fstream|filesystem|fcntl\.h|unistd\.h)>|\bstd::(i|o)?fstream\b|\bfopen\s*\("
# Not sleep() alone: the simulator has one, in virtual time.
SLEEP = r"\b(sleep_for|sleep_until|usleep|nanosleep)\s*\(|(?<![\w>])::sleep\s*\("

# (rule, files, files left out, what is banned in code (comments and strings blanked), what to do)
BANS = [
    ("base-pure", r"frontend/base/", r"", f"{SOCKETS}|{THREADS}|{FILES}|{LOG}",
     "base has no I/O, threads or log: move it to a floor that may (arpa/inet.h is allowed)"),
    ("codec-pure", r"frontend/codec/", r"", f"{SOCKETS}|{THREADS}|{FILES}|{LOG}",
     "codec turns bytes into values and remembers nothing: move it up"),
    ("domain-pure", r"frontend/domain/", r"", f"{SOCKETS}|{THREADS}|{FILES}|{LOG}",
     "domain is pure: sockets, threads, files and log lines belong to server"),
    # Loading a configuration reads files (includes), nothing else.
    ("config-pure", r"frontend/config/", r"", f"{SOCKETS}|{THREADS}|{LOG}",
     "loading a configuration may read files, but starts no thread and logs nothing"),
    ("domain-counters", r"frontend/(domain|config)/", r"", r"\bstd::atomic\b|#\s*include\s*<atomic>",
     "counters belong to control and server: return what happened as an Event"),
    ("no-sockets", r"frontend/(cluster|dns|events|control)/", r"", SOCKETS,
     "this floor decides, server moves bytes: return what is to be sent"),
    ("no-threads", r"frontend/(dns|events|control)/", r"", THREADS,
     "threads live in server"),
    ("thread-kit", r"frontend/(store|server)/", r"", r"\bstd::(j?thread\b(?!::)|async\b)|\beventfd\s*\(",
     "use a Thread, LoopThread, Task or Waker of frontend/threads"),
    ("no-dhcp-rules", r"frontend/store/", r"",
     r"#\s*include\s*\"(codec/packet|domain/v4/)",
     "the store knows leases, not DHCP: use the vocabulary of domain/exchange.h"),
    ("no-dhcp-rules", r"frontend/server/", r"", r"\bOptionCode::|\boption_code::",
     "DHCP rules live in domain: put this into engine4 or reply_options"),
    # A session measures how long its server may take to answer: a deadline, not the time.
    # And the memory database that a factory makes has the host's clock for its own; `check` compares it.
    ("clock", r"(frontend|admin)/",
     r"frontend/server/|frontend/main\.cpp|frontend/store/(\w+/)?(\w*session|session_factory|own_sockets|fair_lock)\."
     r"|frontend/threads/watchdog\.|admin/check\.",
     ANY_CLOCK, "time enters as Facts.now or tick(now); the only clock is server/runtime/clock.h"),
    ("clock", r"frontend/(server/|main|store/(\w+/)?\w*session\.)", r"frontend/server/runtime/clock", WALL_CLOCK,
     "wall time is the database's (Facts.now), or server/runtime/clock.h's for log lines"),
    ("dice", r"(frontend|admin)/", r"frontend/base/random|main\.cpp", DICE,
     "dice are a Random (base/random.h) that main seeds"),
    ("catch", r"(frontend|admin)/",
     r"frontend/store/(postgres|mysql|sqlite)/|frontend/config/|main\.cpp|"
     r"frontend/server/(observer/|packets/observer_|control/(control_server|loop_calls)\."
     r"|queries/bulk_server\.)|frontend/threads/thread\.|frontend/store/sql/database\."
     r"|frontend/control/(requests/command_table|envelope)\.|frontend/domain/expression/pattern\.|admin/command/options\.cpp",
     r"\bcatch\s*\(",
     "only the file that adapts a driver or library catches: return Result<T>"),
    # Drivers have only a text for some errors, and so has the table dns_record.
    ("error-text", r"(frontend|admin)/", r"frontend/store/(postgres|mysql|sqlite)/|frontend/dns/(jobs|working_set)\.",
     r"(\.|->)(message|error|what\(\))\.(r?find|starts_with|ends_with)\(",
     "decide by the error's kind, or by a value beside it, and not by its text"),
    ("singleton", r"(frontend|admin|tests)/", r"", r"\binstance\s*\(\s*\)",
     "no singletons: pass the collaborator in"),
    ("macro", r"(frontend|admin|tests)/", r"\.h\.in$", r"^[ \t]*#\s*define\b",
     "no macros: a constexpr value or a function"),
    ("using-namespace", r"(frontend|admin|tests)/.*\.h$", r"", r"\busing\s+namespace\b",
     "a header opens no namespace for those who include it"),
    # Constants of one table (option4) in a function, and our own names where main must stand outside.
    ("using-namespace", r"(frontend|admin|tests)/.*\.cpp$", r"",
     r"\busing\s+namespace\b(?!\s+(std::(\w+::)*\w*literals|leasehold|option\d|\w+_test)\b)",
     "name what is used"),
    # Between two attempts to reach a database that owes an answer there is nothing to wait for; nor does a
    # talk that lets the time of a real database pass wait for anything else. A standby can only be polled.
    ("sleep", r"(frontend|admin|tests)/",
     r"frontend/store/leases/(commit_reconnector|lease_loader|sql_commit)\.|tests/talks/talk_run\.|admin/access/lasting_change\.",
     SLEEP,
     "no sleeps: wait for a condition, or move tick(now)"),
]

# SQL is in a file *_statements.h of store (or a migration), nowhere else: searched in string literals.
SQL = re.compile(r"\b(SELECT\s+(.*\s)?FROM\b|SELECT\s+[\w*(]|INSERT\s+(OR\s+\w+\s+|IGNORE\s+)?INTO\s|"
                 r"UPDATE\s+\w+\s+SET\s|DELETE\s+FROM\s|(CREATE|ALTER|DROP)\s+"
                 r"(TABLE|INDEX|UNIQUE|VIEW|SCHEMA|DATABASE)\b)")
SQL_FILES = re.compile(r"(frontend/store/\w+|admin/(migrate|backup))/(\w+_statements|common_fragments)\.(h|cpp)|tests/"
                       r"|admin/kea_views/views_\w+\.cpp"
                       r"|admin/import/kea/kea_(database|hosts|tables)\.cpp")  # Kea's tables, told by their columns

# What no committed file may name: this machine. Written in pieces, so that this file does not either.
MACHINE = [
    (re.compile(r"\.\./" r"shared\b"), "names a folder of one machine"),
    (re.compile(r"(?<![\w.])/wo" r"rk/(?!\w*\.deb)"), "names a folder of one machine"),
    (re.compile(r"/ho" r"me/\w+|(?<![\w./])/ro" r"ot/(?!leasehold)|/Us" r"ers/\w+"),
     "names somebody's home folder"),
    (re.compile(r"://[^/\s\"']*(artifact|registry|mirror|nexus|proxy)[^/\s\"']*\.[a-z]"),
     "names a package registry's host"),
]

UNFINISHED = re.compile(r"\b(TO" r"DO|FIX" r"ME)\b(?!\s*\((issue\s+|#)\d+\))")
