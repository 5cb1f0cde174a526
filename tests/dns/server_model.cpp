#include "tests/dns/server_model.h"

#include "codec/domain_name.h"
#include "domain/dns/dns_settings.h"

namespace leasehold {
namespace {

bool lies_in(const std::string& name, const std::string& zone) {
    return name == zone || name.ends_with("." + zone);
}

/// RFC 2136 §3.4.1.3.
bool is_well_formed(const DnsRr& change) {
    if (change.rr_class == DnsClass::Any) return change.ttl == 0 && change.data.empty();
    if (change.type == DnsType::Any || change.data.empty()) return false;
    return change.rr_class == DnsClass::In || change.ttl == 0;
}

}  // namespace

Bytes pointer_data(const std::string& name) {
    Writer data;
    write_domain_name(name, data);
    return data.take();
}

DnsServerModel::Node DnsServerModel::node(const std::string& name) const {
    const auto found = names.find(name);
    return found == names.end() ? Node() : found->second;
}

void DnsServerModel::put(const std::string& name, DnsType type, Bytes data, std::uint32_t ttl) {
    Rrset& rrset = names[name][type];
    rrset.ttl = ttl;
    rrset.data.insert(std::move(data));
}

std::string DnsServerModel::resolve(const std::string& name) const {
    std::string text;
    for (const auto& [type, rrset] : node(name)) {
        if (type == DnsType::Dhcid || type == DnsType::Cname || type == DnsType::Txt) continue;
        for (const Bytes& data : rrset.data) {
            std::size_t offset = 0;
            text += text.empty() ? "" : " ";
            text += type == DnsType::Ptr ? read_domain_name(data, offset).value()
                                         : Ip::from_bytes(data).value().text();
        }
    }
    return text;
}

/// RFC 2136 §3.2.5.
DnsCode DnsServerModel::check(const DnsUpdate& update) const {
    std::map<std::pair<std::string, DnsType>, std::set<Bytes>> exact;
    for (const DnsRr& rr : update.prerequisites) {
        if (rr.ttl != 0) return DnsCode::FormErr;
        if (!lies_in(rr.name, update.zone)) return DnsCode::NotZone;
        if (rr.rr_class == DnsClass::In) {
            exact[{rr.name, rr.type}].insert(rr.data);
            continue;
        }
        if (!rr.data.empty()) return DnsCode::FormErr;
        const auto found = names.find(rr.name);
        const bool whole = rr.type == DnsType::Any;
        // A zone's apex always has SOA and NS records, which the model does not store.
        const bool exists = (whole && rr.name == update.zone) ||
                            (found != names.end() && (whole || found->second.contains(rr.type)));
        if (rr.rr_class == DnsClass::Any && !exists)
            return whole ? DnsCode::NxDomain : DnsCode::NxRrset;
        if (rr.rr_class == DnsClass::None && exists)
            return whole ? DnsCode::YxDomain : DnsCode::YxRrset;
    }
    for (const auto& [key, data] : exact) {
        if (node(key.first)[key.second].data != data) return DnsCode::NxRrset;
    }
    return DnsCode::NoError;
}

/// RFC 2136 §3.4.2.
void DnsServerModel::apply(const DnsRr& change) {
    if (change.rr_class == DnsClass::In) {
        if (node(change.name).contains(DnsType::Cname)) return;
        return put(change.name, change.type, change.data, change.ttl);
    }
    Node& records = names[change.name];
    if (change.type == DnsType::Any) records.clear();
    std::set<Bytes>& data = records[change.type].data;
    data.erase(change.data);
    if (change.rr_class == DnsClass::Any || data.empty()) records.erase(change.type);
    if (records.empty()) names.erase(change.name);
}

DnsCode DnsServerModel::update(const DnsUpdate& update) {
    if (!zones.contains(update.zone)) return DnsCode::NotAuth;
    if (hidden_zones.contains(update.zone)) return DnsCode::NotImp;
    if (refused_zones.contains(update.zone)) return DnsCode::Refused;
    for (const DnsRr& change : update.changes) {
        if (refused_types.contains(change.type)) return DnsCode::Refused;
    }
    if (const DnsCode code = check(update); code != DnsCode::NoError) return code;
    for (const DnsRr& change : update.changes) {
        if (refused_names.contains(change.name)) return DnsCode::Refused;
        if (failing_names.contains(change.name)) return DnsCode::ServFail;
        if (!lies_in(change.name, update.zone)) return DnsCode::NotZone;
        if (!is_well_formed(change)) return DnsCode::FormErr;
    }
    for (const DnsRr& change : update.changes) apply(change);
    return DnsCode::NoError;
}

/// False: the name belongs to another client.
bool DnsServerModel::change_forward(const NameChange& change) {
    const Node before = node(change.name);
    const auto dhcid = before.find(DnsType::Dhcid);
    const bool has_dhcid = dhcid != before.end();
    const bool allowed = change.mode == ConflictMode::CheckWithDhcid
                             ? has_dhcid && dhcid->second.data.contains(change.dhcid)
                             : has_dhcid || change.mode != ConflictMode::CheckExistsWithDhcid;
    if (!allowed && !before.empty()) return false;
    const DnsType type = change.address.is_v4() ? DnsType::A : DnsType::Aaaa;
    const Bytes address = to_bytes(change.address.bytes());
    if (!change.adds) {
        apply({change.name, type, DnsClass::None, 0, address});
        if (resolve(change.name).empty()) names.erase(change.name);
        return true;
    }
    names[change.name][type] = {change.ttl, {address}};
    if (change.mode != ConflictMode::NoCheckWithoutDhcid) {
        names[change.name][DnsType::Dhcid] = {change.ttl, {change.dhcid}};
    }
    return true;
}

void DnsServerModel::change(const NameChange& change) {
    if (change.forward && !change_forward(change) && change.adds) return;
    if (!change.reverse) return;
    const std::string owner = reverse_name(change.address, change.reverse_zone);
    if (change.adds || resolve(owner) == change.name) names.erase(owner);
    if (!change.adds) return;
    put(owner, DnsType::Ptr, pointer_data(change.name), change.ttl);
    if (change.mode != ConflictMode::NoCheckWithoutDhcid) {
        put(owner, DnsType::Dhcid, change.dhcid, change.ttl);
    }
}

}  // namespace leasehold
