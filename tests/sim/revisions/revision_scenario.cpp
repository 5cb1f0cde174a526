#include "scenario.h"

namespace leasehold::sim {

Scenario revision_scenario() {
    return {.name = "revisions",
            .story = "writers race to change the configuration while frontends and packets fail",
            .clients = 6,
            .clients6 = 4,
            .packet_lost = 100,
            .packet_doubled = 30,
            .answer_lost = 20,
            .request_lost = 10,
            .frontend_dies = 8,
            .database_down = 10,
            .database_slow = 15,
            .client_releases = 15,
            .client_reboots = 10,
            .frontend_freezes = 4,
            .gossip_cuts = 10,
            .database_cuts = 3,
            .changes_revisions = true,
            .promises = {"packets lost",
                         "frontends died",
                         "races lost by writers",
                         "revisions written in doubt",
                         "wrong changes refused",
                         "revisions skipped",
                         "revisions told by gossip",
                         "switches during a batch",
                         "replies by an old revision",
                         "IPv6 replies by an old revision",
                         "replies with a tag's option",
                         "lifetimes shortened",
                         "pools grown",
                         "pools shrunk",
                         "subnets added",
                         "subnets deleted",
                         "subnets moved into a network",
                         "subnets moved out of a network",
                         "reservations deleted",
                         "reserved addresses",
                         "IPv6 reserved addresses",
                         "leases withdrawn",
                         "IPv6 leases withdrawn"}};
}

}  // namespace leasehold::sim
