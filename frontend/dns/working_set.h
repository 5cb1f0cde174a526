#pragma once
// The records that one turn of the publisher deals with, together with the others of their names
// and addresses. It has the rules for records that compete, and collects the changes for one
// commit.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "codec/context/dhcpd_name.h"
#include "store/dns/dns_store.h"

namespace leasehold {

/// True if the records are the IPv4 and the IPv6 lease of one host, under one name.
bool is_dual_stack(const DnsRecord& one, const DnsRecord& other);

/// The start of DnsRecord::error after a conflict. It stays while the record is tried again.
inline constexpr std::string_view kNameIsTaken = "the name belongs to ";
bool has_lost_conflict(const DnsRecord& record);

class WorkingSet {
  public:
    /// Reads the rows that have the address or the name of any of these records.
    static Result<WorkingSet> read(DnsStore& store, const std::vector<const DnsRecord*>& records);

    WorkingSet(WorkingSet&&) = default;

    /// nullptr: the row has been deleted.
    const DnsRecord* find(const DnsRecordId& id) const;
    /// The record must be in the set. It becomes part of changes().
    DnsRecord& edit(const DnsRecord& record);
    DnsChanges changes() const;

    /// Reads the leases of these records, which only the next two functions need.
    Result<void> read_leases(DnsStore& store, const std::vector<const DnsRecord*>& records);
    /// The name and guard that dhcpd may have left in DNS for the record; usually empty.
    DhcpdName dhcpd_name_of(const DnsRecord& record) const;
    /// Makes dhcpd_name_of() return the guard that dhcpd would give the record's client.
    /// `tried`: a DHCID has failed as the guard. False: it is not worth a try.
    bool guess_guard(const DnsRecord& record, bool tried);

    /// The pending records of the same family that share the record's name or address.
    std::vector<const DnsRecord*> pending_near(const DnsRecord& record) const;
    /// A removal that must come before this record is added, because it could undo that; or
    /// nullptr.
    const DnsRecord* removal_before(const DnsRecord& record, bool forward) const;
    /// The row that wants the record that this one removes, if one of the two is a reservation's;
    /// or nullptr.
    const DnsRecord* heir_of(const DnsRecord& record, bool forward) const;
    /// The record of another host in this family that has the name or the first claim to it; or
    /// nullptr.
    const DnsRecord* holder_against(const DnsRecord& record) const;
    /// True if a newer lease that competes with this one has the name in DNS.
    bool is_superseded(const DnsRecord& record) const;
    /// Another record of the same host that has or gets the name with another DHCID; or nullptr.
    const DnsRecord* lender_for(const DnsRecord& record) const;
    /// For a marked record: the address of the marked namesake that had the name last, if any.
    std::optional<Ip> marked_address_displaced_by(const DnsRecord& record) const;

    /// The record's address replaces those of its competitors in DNS, or is about to.
    void supersede_others(const DnsRecord& record);
    /// The record has won its name, so its host's lease of the other family can have it too.
    void wake_other_family(const DnsRecord& record);
    /// A removal that had been refused may come after the same name and address were added for
    /// another client, and takes that client's record along. This adds it again.
    void restore_successor(const DnsRecord& removed, bool forward);
    /// Gives the name back to a superseded lease if no competitor has it any more.
    void wake_superseded(const DnsRecord& record);
    /// The record no longer has its name, so the next lease in line gets a turn. `confirmed` is
    /// false if kea-dhcp-ddns does the updates, so that it is unknown which lease has the name.
    void pass_name_on(const DnsRecord& record, bool confirmed);

  private:
    WorkingSet() = default;

    /// The other records of the name, the newest first.
    std::vector<const DnsRecord*> namesakes(const DnsRecord& record, bool same_family) const;

    std::map<DnsRecordId, DnsRecord> records_;
    /// Points into records_. Each list has the newest first.
    std::map<std::string, std::vector<const DnsRecord*>> by_name_;
    std::map<Ip, Lease> leases_;
    std::map<DnsRecordId, DhcpdGuard> guessed_;
    std::set<DnsRecordId> edited_;
    std::set<Ip> requested_;
};

}  // namespace leasehold
