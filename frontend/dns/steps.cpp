#include "dns/steps.h"

#include <algorithm>
#include <iterator>

#include "codec/domain_name.h"
#include "dns/dhcid.h"

namespace leasehold {
namespace {

bool checks(ConflictMode mode) {
    return mode == ConflictMode::CheckWithDhcid || mode == ConflictMode::CheckExistsWithDhcid;
}

bool writes_dhcid(ConflictMode mode) { return mode != ConflictMode::NoCheckWithoutDhcid; }

DnsType address_type_of(const DnsRecord& record) {
    return record.id.address.is_v4() ? DnsType::A : DnsType::Aaaa;
}

DnsType other_address_type_of(const DnsRecord& record) {
    return record.id.address.is_v4() ? DnsType::Aaaa : DnsType::A;
}

/// Each type has its own marker, because a prerequisite can only match all TXT records of a name at
/// once.
std::string marker_name(DnsType type, const std::string& owner) {
    const std::string_view suffix = type == DnsType::Ptr ? "ptr"
                                    : type == DnsType::A ? "a"
                                                         : "aaaa";
    return "_leasehold-" + std::string(suffix) + "." + owner;
}

/// dhcpd gives a PTR no DHCID, so it looks static. If there is no forward record to prove the
/// opposite, the lease file's word counts.
bool may_have_static_pointer(const DnsRecord& record, const DhcpdName& dhcpd) {
    return checks(record.mode) && (!dhcpd.has_pointer || dhcpd.guard);
}

/// Writes the sections of an update in the notation of RFC 2136 §2.4 and §2.5.
class UpdateWriter {
  public:
    UpdateWriter(const DnsRecord& record, const std::string& zone, const std::string& owner)
        : record_(record), owner_(owner), update_{zone} {}

    DnsUpdate take() { return std::move(update_); }
    /// Appends the sections of an update of another name.
    void include(DnsUpdate other) {
        std::ranges::move(other.prerequisites, std::back_inserter(update_.prerequisites));
        std::ranges::move(other.changes, std::back_inserter(update_.changes));
    }

    void require_none(DnsType type) { update_.prerequisites.push_back(rr(type, DnsClass::None)); }
    void require_any(DnsType type) { update_.prerequisites.push_back(rr(type, DnsClass::Any)); }
    void require(DnsType type) { update_.prerequisites.push_back(own(type, DnsClass::In, 0)); }
    void remove_all(DnsType type) { update_.changes.push_back(rr(type, DnsClass::Any)); }
    void remove(DnsType type) { update_.changes.push_back(own(type, DnsClass::None, 0)); }
    void add(DnsType type) { update_.changes.push_back(own(type, DnsClass::In, record_.ttl)); }
    void replace(DnsType type) {
        remove_all(type);
        add(type);
    }

    /// A server ignores a record beside a CNAME, and answers NOERROR (RFC 2136 §3.4.2.2).
    void require_no_alias() { require_none(DnsType::Cname); }

    void require_ownership() {
        if (record_.mode == ConflictMode::CheckWithDhcid) require(DnsType::Dhcid);
        if (record_.mode == ConflictMode::CheckExistsWithDhcid) require_any(DnsType::Dhcid);
    }

    /// The answer tells what failed. NXDOMAIN: the name is gone. YXRRSET: it has an address of the
    /// other family. NXRRSET: it has another owner, or other addresses of this family.
    void require_sole_address() {
        require_any(DnsType::Any);
        require_none(other_address_type_of(record_));
        require_ownership();
        require(address_type_of(record_));
    }

    void require(const DhcpdGuard& guard) {
        update_.prerequisites.push_back(rr(guard, DnsClass::In));
    }
    void remove(const DhcpdGuard& guard) { update_.changes.push_back(rr(guard, DnsClass::None)); }

    /// In dhcpd's dual-stack mixed mode, a DHCID beside a TXT guard belongs to the other family.
    void require_only(const DhcpdGuard& guard) {
        require(guard);
        if (guard.kind == DhcpdGuard::Kind::Txt) require_none(DnsType::Dhcid);
    }

    /// Only a DHCID can be the same in both families.
    void require_unused(const DhcpdGuard& guard) {
        require(guard);
        for (const DnsType type : {DnsType::A, DnsType::Aaaa}) {
            if (guard.kind == DhcpdGuard::Kind::Dhcid || type == address_type_of(record_)) {
                require_none(type);
            }
        }
    }

  private:
    DnsRr rr(DnsType type, DnsClass rr_class) const { return {owner_, type, rr_class}; }

    DnsRr rr(const DhcpdGuard& guard, DnsClass rr_class) const {
        const bool is_text = guard.kind == DhcpdGuard::Kind::Txt;
        Writer data;
        if (is_text) data.u8(static_cast<std::uint8_t>(guard.value.size()));
        data.bytes(guard.value);
        return {owner_, is_text ? DnsType::Txt : DnsType::Dhcid, rr_class, 0, data.take()};
    }

    DnsRr own(DnsType type, DnsClass rr_class, std::uint32_t ttl) const {
        Writer data;
        if (type == DnsType::Ptr) {
            write_domain_name(record_.name, data);
        } else if (type == DnsType::Txt) {
            const std::string text = record_.id.address.text();
            for (const std::string& part : {record_.name, text}) {
                data.u8(static_cast<std::uint8_t>(part.size()));
                data.bytes(as_bytes(part));
            }
        } else {
            data.bytes(type == DnsType::Dhcid ? record_.dhcid : record_.id.address.bytes());
        }
        return {owner_, type, rr_class, ttl, data.take()};
    }

    const DnsRecord& record_;
    const std::string& owner_;
    DnsUpdate update_;
};

/// Writes one of the steps that require dhcpd's guard.
void write_guarded_step(UpdateWriter& update, UpdateStep step, const DnsRecord& record,
                        const DhcpdGuard& guard) {
    if (step == UpdateStep::ReplaceGuarded) {
        update.require_only(guard);
        update.replace(address_type_of(record));
    } else if (step == UpdateStep::SwapGuard) {
        update.require_only(guard);
        update.remove(guard);
        if (writes_dhcid(record.mode)) update.add(DnsType::Dhcid);
    } else if (step == UpdateStep::RemoveGuarded) {
        update.require(guard);
        update.remove(address_type_of(record));
    } else {
        update.require_unused(guard);
        update.remove(guard);
    }
}

/// The marker has the record's name and address. `replaced` is what ReplaceMarked expects in DNS.
DnsUpdate marked_update(UpdateStep step, const DnsRecord& record, const DnsRecord& replaced,
                        const std::string& zone, const std::string& owner) {
    const bool forward = owner == record.name;
    const DnsType type = forward ? address_type_of(record) : DnsType::Ptr;
    const std::string below = marker_name(type, owner);
    UpdateWriter update(record, zone, owner), marker(record, zone, below);
    if (step == UpdateStep::RemoveMarked) {
        marker.require(DnsType::Txt);
        marker.remove(DnsType::Txt);
        update.remove(type);
    } else {
        update.require_no_alias();
        if (step == UpdateStep::AddMarked) {
            update.require_none(type);
        } else {
            // The marker stays if somebody replaces the record by a static one.
            UpdateWriter before(replaced, zone, owner);
            before.require(type);
            update.include(before.take());
            marker.require_any(DnsType::Txt);  // a frontend made the record
        }
        marker.replace(DnsType::Txt);
        update.replace(type);
    }
    update.include(marker.take());
    return update.take();
}

DnsUpdate shared_dhcid_removal(UpdateStep step, const DnsRecord& record, const std::string& zone) {
    const DnsType other = other_address_type_of(record);
    const std::string below = marker_name(other, record.name);
    UpdateWriter update(record, zone, record.name), marker(record, zone, below);
    if (step == UpdateStep::RemoveLoneDhcid) update.require_none(other);
    if (step == UpdateStep::RemoveOutdatedDhcid) marker.require_any(DnsType::Txt);
    update.remove(DnsType::Dhcid);
    update.include(marker.take());
    return update.take();
}

}  // namespace

UpdateStep first_step(const DnsRecord& record, const DhcpdName& dhcpd, bool forward, bool adds) {
    if (is_marked(record)) return adds ? UpdateStep::AddMarked : UpdateStep::RemoveMarked;
    if (forward && dhcpd.guard)
        return adds ? UpdateStep::ReplaceGuarded : UpdateStep::RemoveGuarded;
    if (!adds && !forward) return UpdateStep::RemovePointer;
    // RFC 4703 §5.5 sends two updates. If the keeper stopped between them and its row were lost,
    // the DHCID would stay, and keep other clients from the name. So one update does both if it
    // can.
    if (!adds && writes_dhcid(record.mode)) return UpdateStep::RemoveName;
    if (!adds) return UpdateStep::RemoveAddress;
    if (forward) return checks(record.mode) ? UpdateStep::AddIfUnused : UpdateStep::Replace;
    if (is_reserved(record)) return UpdateStep::AddPointerIfUnused;
    // Only the forward update proves that the name is not a static one.
    const bool may_be_static =
        may_have_static_pointer(record, dhcpd) && record.forward != DnsState::Present;
    return may_be_static ? UpdateStep::KeepStaticPointer : UpdateStep::AddPointer;
}

DnsUpdate update_for(UpdateStep step, const DnsRecord& record, const DhcpdName& dhcpd,
                     const std::string& zone, const std::string& owner) {
    if (step >= UpdateStep::RemoveLoneDhcid) return shared_dhcid_removal(step, record, zone);
    const DnsType address = address_type_of(record);
    const bool with_dhcid = writes_dhcid(record.mode);
    UpdateWriter update(record, zone, owner);
    switch (step) {
        case UpdateStep::AddIfUnused:
            update.require_none(DnsType::Any);
            update.add(address);
            update.add(DnsType::Dhcid);
            break;
        case UpdateStep::Replace:
            update.require_no_alias();
            // This tells a name that has just been removed from one that belongs to someone else.
            if (checks(record.mode)) update.require_any(DnsType::Any);
            update.require_ownership();
            update.replace(address);
            if (with_dhcid) update.replace(DnsType::Dhcid);
            break;
        case UpdateStep::RemoveName:
            update.require_sole_address();
            update.remove(address);
            update.remove_all(DnsType::Dhcid);
            break;
        case UpdateStep::RemoveAddress:
        case UpdateStep::RemoveAmongOthers:
            update.require_ownership();
            // A prerequisite can only match all addresses of a name at once (RFC 2136 §3.2.3).
            if (step == UpdateStep::RemoveAddress) update.require(address);
            update.remove(address);
            break;
        case UpdateStep::RemoveDhcid:
            update.require_ownership();
            update.require_none(DnsType::A);
            update.require_none(DnsType::Aaaa);
            update.remove_all(DnsType::Dhcid);
            break;
        case UpdateStep::KeepStaticPointer:
            update.require(DnsType::Ptr);
            update.require_none(DnsType::Dhcid);
            // This removes nothing. Knot would apply all its deny rules to an empty update.
            update.remove_all(DnsType::Dhcid);
            break;
        case UpdateStep::AddPointer:
        case UpdateStep::AddPointerIfUnused:
        case UpdateStep::ReplaceOwnedPointer:
            update.require_no_alias();
            if (step == UpdateStep::AddPointerIfUnused) update.require_none(DnsType::Ptr);
            if (step == UpdateStep::ReplaceOwnedPointer) update.require_any(DnsType::Dhcid);
            update.replace(DnsType::Ptr);
            if (with_dhcid) update.replace(DnsType::Dhcid);
            break;
        case UpdateStep::RemovePointer:
            update.require(DnsType::Ptr);
            // A static PTR may point to the same name, but it has no DHCID.
            if (may_have_static_pointer(record, dhcpd)) update.require_any(DnsType::Dhcid);
            update.remove_all(DnsType::Ptr);
            if (with_dhcid) update.remove_all(DnsType::Dhcid);
            break;
        case UpdateStep::AddMarked:
        case UpdateStep::ReplaceMarked:
        case UpdateStep::RemoveMarked:
            return marked_update(step, record, record, zone, owner);
        default:
            write_guarded_step(update, step, record, *dhcpd.guard);
            break;
    }
    return update.take();
}

UpdateStep handover_step(const DnsRecord& record, const DnsRecord& heir, bool forward) {
    const bool ends_dhcid = writes_dhcid(record.mode) && !writes_dhcid(heir.mode);
    return forward && ends_dhcid ? UpdateStep::HandOverShared : UpdateStep::HandOver;
}

DnsUpdate handover_update(const DnsRecord& record, const DnsRecord& heir, const std::string& zone,
                          const std::string& owner) {
    const bool forward = owner == record.name;
    const DnsType type = forward ? address_type_of(record) : DnsType::Ptr;
    const std::string below = marker_name(type, owner);
    UpdateWriter update(record, zone, owner), marker(record, zone, below), next(heir, zone, owner);
    update.require(type);
    if (forward) update.require_ownership();
    if (!forward && checks(record.mode)) update.require_any(DnsType::Dhcid);
    if (is_marked(record)) {
        marker.require(DnsType::Txt);
        marker.remove(DnsType::Txt);
    }
    if (is_marked(heir)) marker.replace(DnsType::Txt);
    if (writes_dhcid(heir.mode)) {
        // A lease of the other family could no longer remove its address under another DHCID.
        if (forward && record.mode == ConflictMode::CheckWithDhcid && record.dhcid != heir.dhcid) {
            update.require_none(other_address_type_of(record));
        }
        next.replace(DnsType::Dhcid);
    } else if (!forward && writes_dhcid(record.mode)) {
        next.remove_all(DnsType::Dhcid);
    }
    // This also keeps the update from being empty, which Knot would check against all deny rules.
    next.add(type);
    update.include(marker.take());
    update.include(next.take());
    return update.take();
}

DnsUpdate marked_move(const DnsRecord& record, const Ip& displaced, const std::string& zone) {
    return marked_update(UpdateStep::ReplaceMarked, record, {{displaced}, record.name}, zone,
                         record.name);
}

DnsUpdate neighbour_probe(const DnsRecord& record, bool forward, const std::string& zone,
                          const std::string& owner) {
    const std::string neighbour =
        "leasehold-probe" + owner.substr(std::min(owner.find('.'), owner.size()));
    UpdateWriter update(record, zone, neighbour);
    update.remove(forward ? address_type_of(record) : DnsType::Ptr);
    return update.take();
}

StepResult after_step(UpdateStep step, ConflictMode mode, DnsCode code) {
    using Kind = StepResult::Kind;
    const bool prerequisite_failed = code == DnsCode::NxDomain || code == DnsCode::YxDomain ||
                                     code == DnsCode::NxRrset || code == DnsCode::YxRrset;
    if (code != DnsCode::NoError && !prerequisite_failed) return {Kind::Failed};
    const bool accepted = code == DnsCode::NoError;
    switch (step) {
        case UpdateStep::AddIfUnused:
            return accepted ? StepResult{} : StepResult{Kind::Next, UpdateStep::Replace};
        case UpdateStep::Replace:
            if (code == DnsCode::NxDomain) return {Kind::Next, UpdateStep::AddIfUnused};
            if (code == DnsCode::YxRrset) return {Kind::Alias};
            return {accepted ? Kind::Done : Kind::Conflict};
        case UpdateStep::RemoveName:
            if (accepted || code == DnsCode::NxDomain) return {};
            if (code == DnsCode::NxRrset) return {Kind::Next, UpdateStep::RemoveAmongOthers};
            return {Kind::Next, UpdateStep::RemoveAddress};
        case UpdateStep::RemoveAddress:
            if (!accepted) return {Kind::Next, UpdateStep::RemoveAmongOthers};
            [[fallthrough]];
        case UpdateStep::RemoveAmongOthers:
            if (!accepted || !writes_dhcid(mode)) return {};
            return {Kind::Next, UpdateStep::RemoveDhcid};
        case UpdateStep::KeepStaticPointer:
            return accepted ? StepResult{} : StepResult{Kind::Next, UpdateStep::AddPointer};
        case UpdateStep::AddPointer:
            if (code == DnsCode::YxRrset) return {Kind::Alias};
            return {accepted ? Kind::Done : Kind::Failed};
        case UpdateStep::AddPointerIfUnused:
            return accepted ? StepResult{}
                            : StepResult{Kind::Next, UpdateStep::ReplaceOwnedPointer};
        case UpdateStep::AddMarked:
            return accepted ? StepResult{} : StepResult{Kind::Next, UpdateStep::ReplaceMarked};
        case UpdateStep::ReplaceMarked:
        case UpdateStep::ReplaceOwnedPointer:
            if (code == DnsCode::YxRrset) return {Kind::Alias};
            return {accepted ? Kind::Done : Kind::Conflict};
        case UpdateStep::ReplaceGuarded:
            return {Kind::Next, accepted ? UpdateStep::SwapGuard : UpdateStep::Replace};
        case UpdateStep::SwapGuard:
            return accepted ? StepResult{} : StepResult{Kind::Next, UpdateStep::Replace};
        case UpdateStep::RemoveGuarded:
            return {Kind::Next, accepted ? UpdateStep::RemoveGuard : UpdateStep::RemoveAddress};
        case UpdateStep::RemoveGuard:
            return {Kind::Next, UpdateStep::RemoveAddress};
        case UpdateStep::HandOver:
            return {accepted ? Kind::Done : Kind::Conflict};
        case UpdateStep::HandOverShared:
            return {accepted ? Kind::Next : Kind::Conflict, UpdateStep::RemoveLoneDhcid};
        case UpdateStep::RemoveLoneDhcid:
            return {accepted ? Kind::Done : Kind::Next, UpdateStep::RemoveOutdatedDhcid};
        default:
            return {};  // a removal whose prerequisite fails has nothing of ours left to remove
    }
}

bool confirms_change(UpdateStep step) {
    return step != UpdateStep::RemoveAmongOthers && step != UpdateStep::RemoveDhcid &&
           step != UpdateStep::KeepStaticPointer && step < UpdateStep::HandOver;
}

std::string name_fault(const std::string& name) {
    Writer wire;
    if (name == "." || !write_domain_name(name, wire)) {
        return "the name is not a domain name: it needs labels of 1 to 63 visible ASCII characters";
    }
    // A wildcard would answer for every name of the zone that has no record of its own.
    if (name.find('*') != std::string::npos) return "a client's name may not contain '*'";
    return "";
}

}  // namespace leasehold
