#pragma once
// The exchanges that add or remove one record, in each conflict mode (RFC 4703 §5.3 to §5.5). Pure
// functions. Every step may be repeated, so a lost answer does no harm.

#include <cstdint>
#include <string>

#include "codec/context/dhcpd_name.h"
#include "dns/message.h"
#include "domain/dns/dns_record.h"

namespace leasehold {

/// A longer name leaves no room for the label of its marker.
inline constexpr std::size_t kMarkedNameMax = 237;

enum class UpdateStep : std::uint8_t {
    AddIfUnused,    ///< add the address, provided that the name has no records at all
    Replace,        ///< replace the name's addresses of this family, if the mode's check passes
    RemoveName,     ///< remove the address and the DHCID, provided that no other address is left
    RemoveAddress,  ///< remove the address, provided that it is the name's only one of its family
    RemoveAmongOthers,  ///< remove the address if it is there; the answer does not tell
    RemoveDhcid,        ///< remove the DHCID, provided that the name has no address left
    KeepStaticPointer,  ///< changes nothing, and succeeds if the PTR has this name but no DHCID
    AddPointer,
    AddPointerIfUnused,   ///< for a reservation, which replaces no static PTR record
    ReplaceOwnedPointer,  ///< likewise: provided that the reverse name has a DHCID
    RemovePointer,        ///< provided that it still points to this name
    // These steps write a reservation's address or PTR record together with its marker.
    AddMarked,      ///< provided that the name has no record of this type
    ReplaceMarked,  ///< provided that the name has a marker, and still has this record
    RemoveMarked,   ///< provided that the marker names this record
    // These steps require dhcpd's guard, and the ordinary ones follow them. The first of each pair
    // changes only addresses, so a policy that forbids TXT matters only where there is a guard.
    ReplaceGuarded,  ///< replace the name's addresses of this family
    SwapGuard,       ///< replace the guard with our DHCID
    RemoveGuarded,   ///< remove the address
    RemoveGuard,     ///< provided that it guards no address any more
    // These steps leave the address or PTR record in DNS, and replace its DHCID or marker by that
    // of an heir (handover_step()).
    HandOver,
    HandOverShared,       ///< keeps the DHCID, which the other family's handover still needs
    RemoveLoneDhcid,      ///< provided that the name has no address of the other family
    RemoveOutdatedDhcid,  ///< provided that the other family has its marker
};

/// The outcome of an answer.
struct StepResult {
    enum class Kind : std::uint8_t { Next, Done, Conflict, Alias, Failed };
    Kind kind = Kind::Done;
    UpdateStep next = UpdateStep::AddIfUnused;  ///< for Next
};

/// `dhcpd` is what dhcpd may have left in DNS for this record; usually it is empty.
UpdateStep first_step(const DnsRecord& record, const DhcpdName& dhcpd, bool forward, bool adds);
/// `owner` is the name that the update changes: the client's, or the reverse name of its address.
DnsUpdate update_for(UpdateStep step, const DnsRecord& record, const DhcpdName& dhcpd,
                     const std::string& zone, const std::string& owner);
/// The first step of a removal if `heir` wants the same record. If it ends in a Conflict, nothing
/// has changed, and first_step() follows.
UpdateStep handover_step(const DnsRecord& record, const DnsRecord& heir, bool forward);
/// The update for the result of handover_step().
DnsUpdate handover_update(const DnsRecord& record, const DnsRecord& heir, const std::string& zone,
                          const std::string& owner);
/// ReplaceMarked for a name that has the address of another marked record instead.
DnsUpdate marked_move(const DnsRecord& record, const Ip& displaced, const std::string& zone);
/// An update that changes nothing: it removes the record from a name beside `owner` that no host
/// has.
DnsUpdate neighbour_probe(const DnsRecord& record, bool forward, const std::string& zone,
                          const std::string& owner);
StepResult after_step(UpdateStep step, ConflictMode mode, DnsCode code);
/// True if NOERROR to this step proves that the server has added or removed the record.
bool confirms_change(UpdateStep step);

/// Why a client's name must not be sent to DNS at all; empty if it may.
std::string name_fault(const std::string& name);

}  // namespace leasehold
