#pragma once
// tidy: table
// Every metric: those of /metrics begin with leasehold_, and those of /metrics/kea-exporter with
// kea_. The table is in a header so that the compiler can check each MetricName against it.

#include <prometheus/metric_type.h>

#include <string_view>

namespace leasehold {

using MetricType = prometheus::MetricType;

struct MetricRow {
    std::string_view name;
    MetricType type;
    std::string_view labels;  ///< separated by spaces, in the order of the page
    std::string_view help;
};

/// Prometheus objects to a gauge whose name ends in _total, so kea-exporter's gauges are untyped.
// clang-format off
inline constexpr MetricRow kMetricRows[] = {
    {"leasehold_packets_received_total", MetricType::Counter, "family type", "Messages read, by their type."},
    {"leasehold_packets_sent_total", MetricType::Counter, "family type", "Answers, by their type."},
    {"leasehold_packets_dropped_total", MetricType::Counter, "family reason", "Messages without an answer, by the reason. With not-elected and not-for-us, another server answers. Not counted: the classes DROP and REJECT, no subnet, no address, a lease limit, an unknown lease, an outdated message, a disabled service or registration."},
    {"leasehold_allocation_failures_total", MetricType::Counter, "family reason", "Times that a client got no address or prefix: none was free, others came first, no pool lets it in, or in DHCPv6 it is in the class REJECT."},
    {"leasehold_reservation_conflicts_total", MetricType::Counter, "family", "Offers of another address, because the reserved one was taken. Only DHCPv4 counts them."},
    {"leasehold_lease_events_total", MetricType::Counter, "event", "Leases given, renewed, released and declined, also after a ping. A lease that is reused without a write counts only in an outage."},
    {"leasehold_client_limit_refusals_total", MetricType::Counter, "limit", "Leases and declines that a client was refused, by the limit that it had reached."},
    {"leasehold_claim_conflicts_total", MetricType::Counter, "", "Writes of leases that failed, because another writer came first."},
    {"leasehold_pings_sent_total", MetricType::Counter, "", "Pings sent before offers, up to min-ping-requests for each address."},
    {"leasehold_hook_cache_hits_total", MetricType::Counter, "", "Messages that got a cached verdict of packet-hook."},
    {"leasehold_hook_failures_total", MetricType::Counter, "reason", "Questions that packet-hook did not answer: timeout, wrong-answer, error, unavailable or overload."},
    {"leasehold_hook_stale_verdicts_total", MetricType::Counter, "", "Failed questions for which an expired verdict was used."},
    {"leasehold_hook_restarts_total", MetricType::Counter, "", "Times that packet-hook ended, or could not be reached."},
    {"leasehold_radius_access_answers_total", MetricType::Counter, "answer", "Authentic answers to Access-Requests: accept or reject."},
    {"leasehold_radius_cache_hits_total", MetricType::Counter, "", "Messages that got a cached answer of RADIUS."},
    {"leasehold_radius_failures_total", MetricType::Counter, "reason", "Messages about which RADIUS gave no answer: timeout, unavailable or overload."},
    {"leasehold_radius_stale_verdicts_total", MetricType::Counter, "", "Of those, the ones for which an expired answer was used."},
    {"leasehold_radius_answers_ignored_total", MetricType::Counter, "reason", "Datagrams from RADIUS servers that were ignored: late, malformed, forged or unsigned."},
    {"leasehold_radius_accounting_records_total", MetricType::Counter, "", "Records that a RADIUS server has confirmed to this frontend."},
    {"leasehold_gossip_received_total", MetricType::Counter, "", "Datagrams from other frontends."},
    {"leasehold_gossip_sent_total", MetricType::Counter, "", "Datagrams to other frontends."},
    {"leasehold_control_refusals_total", MetricType::Counter, "reason", "Requests that a control socket refused. `password` counts wrong passwords, and `slowed` those that it did not check because of them."},
    {"leasehold_gossip_errors_total", MetricType::Counter, "reason", "Datagrams that were refused or not sent."},
    {"leasehold_messages_handed_over_total", MetricType::Counter, "", "Messages that this frontend has handed to another one, which counts them as received."},
    {"leasehold_messages_taken_back_total", MetricType::Counter, "", "Of those, the ones that it took back, because the other frontend fell silent."},
    {"leasehold_dns_records_added_total", MetricType::Counter, "", "Forward and reverse records that this frontend added to DNS. Requests to kea-dhcp-ddns do not count."},
    {"leasehold_dns_records_removed_total", MetricType::Counter, "", "Forward and reverse records that this frontend removed from DNS."},
    {"leasehold_dns_conflicts_total", MetricType::Counter, "", "Names that belonged to another client or to a static record, or were aliases."},
    {"leasehold_dns_refused_total", MetricType::Counter, "", "Names whose update a DNS server refused."},
    {"leasehold_dns_no_zone_total", MetricType::Counter, "", "Records that no configured zone contains, or whose name is that of a zone."},
    {"leasehold_dns_server_failures_total", MetricType::Counter, "", "Times that a DNS server or a zone stopped taking updates."},
    {"leasehold_dns_answers_ignored_total", MetricType::Counter, "", "Answers to DNS updates that were malformed, for another request, or not signed correctly."},
    {"leasehold_dns_gss_keys_total", MetricType::Counter, "", "GSS-TSIG keys that this frontend has negotiated."},
    {"leasehold_dns_gss_failures_total", MetricType::Counter, "", "Negotiations of a GSS-TSIG key that failed, at the KDC or at the DNS server."},
    {"leasehold_database_errors_total", MetricType::Counter, "call", "Database calls for clients that failed."},
    {"leasehold_answer_duration_seconds", MetricType::Histogram, "family type", "From a message's arrival to its answer."},
    {"leasehold_backup_failing", MetricType::Gauge, "", "1 if the last scheduled backup has failed."},
    {"leasehold_backup_last_success_timestamp_seconds", MetricType::Gauge, "", "When the last scheduled backup was made; 0 if none was."},
    {"leasehold_hook_answer_duration_seconds", MetricType::Histogram, "", "How long packet-hook took for its valid answers."},
    {"leasehold_radius_answer_duration_seconds", MetricType::Histogram, "", "How long messages waited for the answers of RADIUS."},
    {"leasehold_batch_messages", MetricType::Histogram, "", "Messages that a worker handled together."},
    {"leasehold_database_call_duration_seconds", MetricType::Histogram, "call", "How long the database took to answer."},
    {"leasehold_pool_size", MetricType::Gauge, "kind subnet subnet_id pool", "Addresses or prefixes that a pool has. Pools of a subnet with the same pool-id are added up."},
    {"leasehold_pool_leases", MetricType::Gauge, "kind subnet subnet_id pool state", "A pool's assigned and declined leases, in the whole cluster. An empty pool label stands for addresses outside all pools."},
    {"leasehold_pool_reserved", MetricType::Gauge, "kind subnet subnet_id pool", "A pool's addresses or prefixes that have no lease, but are reserved, a router's or this frontend's own."},
    {"leasehold_pool_free", MetricType::Gauge, "kind subnet subnet_id pool", "A pool's addresses or prefixes that a new client can get."},
    {"leasehold_dns_backlog", MetricType::Gauge, "family", "Names that wait for a DNS update, in the whole cluster."},
    {"leasehold_dns_backlog_age_seconds", MetricType::Gauge, "family", "How long the oldest DNS update has waited."},
    {"leasehold_dns_keeper", MetricType::Gauge, "family", "1 if some frontend sends the DNS updates of the cluster."},
    {"leasehold_dns_database_failing", MetricType::Gauge, "", "1 if this frontend has been unable to use the database for DNS updates for 10 s."},
    {"leasehold_dns_gss_key_valid_seconds", MetricType::Gauge, "server", "How long this frontend's GSS-TSIG key for a DNS server remains valid; 0 if it has none."},
    {"leasehold_config_revision", MetricType::Gauge, "", "The revision that this frontend serves, or 0 without config-control."},
    {"leasehold_config_refused_revision", MetricType::Gauge, "", "A newer revision that this frontend cannot load, or 0."},
    {"leasehold_config_refusals_total", MetricType::Counter, "", "Revisions that this frontend could not load."},
    {"leasehold_failovers_total", MetricType::Counter, "", "Failovers of the database that this frontend has noticed."},
    {"leasehold_failover_restored_leases_total", MetricType::Counter, "", "Leases that this frontend has written again after a failover."},
    {"leasehold_failover_conflicts_total", MetricType::Counter, "", "Leases that this frontend could not restore, because other clients had their addresses."},
    {"leasehold_failover_incomplete", MetricType::Gauge, "", "1 if leases may be missing after a recent failover."},
    {"leasehold_failover_refusing", MetricType::Gauge, "", "1 if this frontend refuses a replaced database server."},
    {"leasehold_failover_unprotected", MetricType::Gauge, "", "1 if this frontend would be unable to repair a failover."},
    {"leasehold_failover_memory_bytes", MetricType::Gauge, "", "Memory for the writes that this frontend remembers."},
    {"leasehold_unexpected_servers", MetricType::Gauge, "family", "Other DHCP servers that clients have chosen in the last 24 hours, without those in expected-servers."},
    {"leasehold_troubles", MetricType::Gauge, "part", "The troubles that this frontend has now, by their part. Maintenance does not count."},
    {"leasehold_cluster_health", MetricType::Gauge, "level", "1 for the cluster's level of health, as this frontend sees it."},
    {"leasehold_config_info", MetricType::Gauge, "hash", "The configuration in use: config-hash-get begins with this hash."},
    {"leasehold_shared_address_held", MetricType::Gauge, "address", "1 if this frontend holds the shared address."},
    {"leasehold_relay_messages_total", MetricType::Counter, "relay", "Messages that this frontend has received from a relay."},
    {"leasehold_cluster_members", MetricType::Gauge, "state", "Frontends as this one sees them, itself included: serving, idle, suspect, dead or left."},
    {"leasehold_build_info", MetricType::Gauge, "version", "The version that runs."},
    {"leasehold_health", MetricType::Gauge, "level", "1 for this frontend's level of health: OK, Impaired or Down."},
    {"leasehold_events_backlog", MetricType::Gauge, "family subscriber", "Events that wait for the subscriber. Without any subscriber, that label is empty."},
    {"leasehold_events_backlog_age_seconds", MetricType::Gauge, "family subscriber", "How long the subscriber's oldest event has waited."},
    {"leasehold_events_dropped_total", MetricType::Counter, "family subscriber", "Events that any frontend deleted undelivered."},
    {"leasehold_events_delivered_total", MetricType::Counter, "family subscriber", "Events that this frontend delivered."},
    {"leasehold_events_failures_total", MetricType::Counter, "family subscriber", "Deliveries by this frontend that failed."},
    {"leasehold_events_database_failing", MetricType::Gauge, "", "1 if this frontend has been unable to use the database for events for 10 s, or could not write events in the last minute."},
    {"leasehold_restore_doubt_end_timestamp_seconds", MetricType::Gauge, "", "When the doubt after a restore ends; 0 if there is none."},
    {"leasehold_script_calls_total", MetricType::Counter, "family subscriber result", "Calls of a local script, by their result."},
    {"leasehold_script_dropped_total", MetricType::Counter, "family subscriber", "Exchanges and expiries for which a local script was not called: too many were waiting."},
    {"leasehold_script_backlog", MetricType::Gauge, "family subscriber", "Exchanges and expiries that wait for a local script."},
    {"kea_dhcp4_packets_sent_total", MetricType::Counter, "operation", "Packets sent"},
    {"kea_dhcp4_packets_received_total", MetricType::Counter, "operation", "Packets received"},
    {"kea_dhcp6_packets_sent_total", MetricType::Counter, "operation", "Packets sent"},
    {"kea_dhcp6_packets_received_total", MetricType::Counter, "operation", "Packets received"},
    {"kea_dhcp4_addresses_total", MetricType::Untyped, "subnet subnet_id pool", "Addresses in pools"},
    {"kea_dhcp4_addresses_assigned_total", MetricType::Untyped, "subnet subnet_id pool", "Leases"},
    {"kea_dhcp4_addresses_declined_total", MetricType::Untyped, "subnet subnet_id pool", "Found in use"},
    {"kea_dhcp4_addresses_reclaimed_total", MetricType::Counter, "subnet subnet_id pool", "Expired"},
    {"kea_dhcp4_addresses_declined_reclaimed_total", MetricType::Counter, "subnet subnet_id pool", "Free again"},
    {"kea_dhcp6_na_total", MetricType::Untyped, "subnet subnet_id pool", "Addresses in pools"},
    {"kea_dhcp6_na_assigned_total", MetricType::Untyped, "subnet subnet_id pool", "Leases"},
    {"kea_dhcp6_addresses_declined_total", MetricType::Untyped, "subnet subnet_id pool", "Found in use"},
    {"kea_dhcp6_addresses_reclaimed_total", MetricType::Counter, "subnet subnet_id pool", "Expired"},
    {"kea_dhcp6_addresses_declined_reclaimed_total", MetricType::Counter, "subnet subnet_id pool", "Free again"},
    {"kea_dhcp6_pd_total", MetricType::Untyped, "subnet subnet_id", "Prefixes in pools"},
    {"kea_dhcp6_pd_assigned_total", MetricType::Untyped, "subnet subnet_id", "Delegated prefixes"},
    {"kea_dhcp4_allocations_failed_total", MetricType::Counter, "subnet subnet_id context", "No address"},
    {"kea_dhcp4_reservation_conflicts_total", MetricType::Counter, "subnet subnet_id", "Another has it"},
    {"kea_dhcp4_leases_reused_total", MetricType::Counter, "subnet subnet_id", "Renewed without a write"},
    {"kea_dhcp6_allocations_failed_total", MetricType::Counter, "subnet subnet_id context", "No address"},
    {"kea_dhcp6_reservation_conflicts_total", MetricType::Counter, "subnet subnet_id", "Not counted in DHCPv6"},
};
// clang-format on

}  // namespace leasehold
