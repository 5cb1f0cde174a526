#pragma once
// The `frontend` table, where frontends find each other and their server identifiers (option 54). A
// stopped frontend's row stays for a day, so that its offers and leases are still recognized as
// this cluster's. Belongs to one thread; calls block.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/ip.h"
#include "base/result.h"
#include "base/time.h"
#include "domain/settings/database_settings.h"
#include "store/registry/configured_pool.h"
#include "store/registry/standbys.h"
#include "store/session.h"

namespace leasehold {

/// The database stores these numbers, so only append new ones.
enum class FrontendState : std::uint8_t {
    Serving = 1,
    NotServing = 2,     ///< no session for leases at the moment
    Left = 3,           ///< ended by SIGTERM, or dismissed after a crash
    ServingPartly = 4,  ///< it does not hear the clients of some interface or subnet
};

inline bool gives_leases(FrontendState state) {
    return state == FrontendState::Serving || state == FrontendState::ServingPartly;
}

/// Another release may have written the row, so an unreadable address is omitted, and an unknown
/// state is read as NotServing.
struct FrontendRow {
    std::string name;            ///< primary key; 1 to 255 octets of UTF-8 without NUL
    std::uint64_t instance = 0;  ///< random, new with every start of the program
    std::vector<Ip> server_identifiers;
    Ip gossip_address;
    std::uint16_t gossip_port = 0;  ///< 0 if the frontend does not gossip
    std::string version;
    FrontendState state = FrontendState::NotServing;
    DatabaseTime started_at;  ///< set by the database
    DatabaseTime seen_at;     ///< the last heartbeat; set by the database
    bool operator==(const FrontendRow&) const = default;
};

struct Registered {
    DatabaseTime now;
    std::vector<FrontendRow> rows;  ///< ascending by name, including this frontend's
    /// The row that beat() overwrote, if another instance had written it.
    std::optional<FrontendRow> replaced;
    /// The lowest schema version that a frontend must know (dbschema/schema_version.h). If it is
    /// above kSchemaVersion, nothing else was read or written.
    int schema_wanted = 0;
    /// The server's settings that could lose committed leases in a crash, or "". Only from beat().
    std::string loses_commits{};
    /// Only from beat(), and only if the server reports its standbys.
    std::optional<Standbys> standbys = std::nullopt;
};

/// The next heartbeat of any frontend deletes the rows of those that left this long ago. The row of
/// one that has crashed stays, so that health keeps reporting it.
inline constexpr Duration kFrontendRowKept = seconds(86'400);

class FrontendRegistry {
  public:
    virtual ~FrontendRegistry() = default;

    /// Writes this frontend's row, deletes expired rows, and reads all. It always sets seen_at. An
    /// instance's first call also sets started_at, later than any before it under this name. The
    /// write need not be durable on return.
    virtual Result<Registered> beat(const FrontendRow& own) = 0;
    /// True if the last call failed only because another session holds a lock.
    virtual bool met_lock() const { return false; }
    /// Reads only.
    virtual Result<Registered> read() = 0;
    /// Marks this frontend's row as Left, if this instance wrote it last.
    /// Returns false if it was marked already, or is gone.
    virtual Result<bool> leave(const FrontendRow& own) = 0;
    /// Replaces this frontend's pools, which reports count leases against. They are deleted with
    /// its row. On SQLite it writes in several calls, each with its own deadline. Also fails if the
    /// row is gone, or another instance wrote it last; call beat() and retry.
    virtual Result<void> configure(const FrontendRow& own,
                                   std::span<const ConfiguredPool> pools) = 0;
    /// The same, if the frontend's rows are `stored`. It may skip the subnets whose pools are
    /// unchanged.
    virtual Result<void> reconfigure(const FrontendRow& own,
                                     std::span<const ConfiguredPool> /*stored*/,
                                     std::span<const ConfiguredPool> pools) {
        return configure(own, pools);
    }
    /// Returns the keys that authenticate gossip, newest first. db-init and db-upgrade create one.
    /// If there is none, the error names the command to run.
    virtual Result<std::vector<Bytes>> gossip_keys() = 0;
    /// Returns the cluster's DHCPv6 server DUIDs, from db-init, db-upgrade or, for a previous
    /// server's, duid-add. New clients get the first. If there is none, the error names the command
    /// to run.
    virtual Result<std::vector<Bytes>> server_duids() = 0;
};

/// Creates a registry with its own session, which connects on demand and again after an error. A
/// call takes 5 s at most, except configure() on SQLite. A `memory` database gets an in-process
/// registry for one frontend.
Result<std::unique_ptr<FrontendRegistry>> make_registry(const DatabaseConfig& database);

}  // namespace leasehold
