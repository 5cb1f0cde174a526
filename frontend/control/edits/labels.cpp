#include "control/edits/labels.h"

#include "base/text.h"
#include "config/document/value.h"
#include "config/objects/names.h"

namespace leasehold {
namespace {

const Json& list_at(const Json& map, const char* key) {
    static const Json kEmpty = Json::array();
    const auto found = map.find(key);
    return found != map.end() && found->is_array() ? *found : kEmpty;
}

std::vector<std::string> labels_of_subnet(const Json& subnet) {
    std::vector<std::string> labels{prefix_label(subnet)};
    if (const std::string network = text_at(subnet, kNetworkOfSubnet); !network.empty()) {
        labels.push_back(network_label(network));
    }
    for (const Json& pool : list_at(subnet, "pools")) {
        if (auto label = pool_label(pool)) labels.push_back(std::move(*label));
    }
    for (const Json& pool : list_at(subnet, "pd-pools")) {
        if (auto label = pd_pool_label(pool)) labels.push_back(std::move(*label));
    }
    return labels;
}

std::vector<std::string> labels_of_reservation(const std::string& name, const Json& host) {
    const std::string subnet = name.substr(0, name.find('/') + 1);
    std::vector<std::string> labels;
    const auto add = [&](const std::string& text) {
        const auto address = Ip::from_text(trimmed(text.substr(0, text.find('/'))));
        if (address) labels.push_back(subnet + address->text());
    };
    add(text_at(host, "ip-address"));
    for (const char* key : {"ip-addresses", "prefixes"}) {
        for (const Json& one : list_at(host, key)) {
            if (one.is_string()) add(one.get<std::string>());
        }
    }
    return labels;
}

std::vector<std::string> labels_of(const ObjectKey& key, const ObjectPtr& object) {
    if (object == nullptr) return {};
    const Json body = stored_json(object->body);
    return key.kind == ObjectKind::Subnet ? labels_of_subnet(body)
                                          : labels_of_reservation(key.name, body);
}

}  // namespace

std::string text_at(const Json& map, const std::string& key) {
    const auto found = map.find(key);
    return found != map.end() && found->is_string() ? found->get<std::string>() : "";
}

std::string prefix_text(const Json& subnet) {
    const std::string text = text_at(subnet, "subnet");
    const auto prefix = network_of(text);
    const auto address = written_address_of(text);
    return prefix && address ? Prefix{*address, prefix->length}.text() : text;
}

std::string prefix_label(const Json& subnet) { return "prefix " + prefix_text(subnet); }

std::string network_label(const std::string& network) { return "network " + network; }

Result<std::string> pool_label(const Json& pool) {
    const auto range = pool_range(text_at(pool, "pool"));
    if (!range) return fail("pool: " + range.error().message);
    return "pool " + range->first.text() + "-" + range->last.text();
}

Result<std::string> pd_pool_label(const Json& pool) {
    const auto address = Ip::from_text(trimmed(text_at(pool, "prefix")));
    const auto length = pool.find("prefix-len");
    if (!address || length == pool.end() || !length->is_number_unsigned()) {
        return fail("pd-pools: expected an IPv6 address as 'prefix', and its 'prefix-len'");
    }
    return "pd-pool " + address->text() + "/" + length->dump();
}

std::string address_label(std::uint32_t subnet_id, const Ip& address) {
    return reservations_prefix(subnet_id) + address.text();
}

std::vector<ObjectKey> LabelIndex::find(Family family, ObjectKind kind, const std::string& label) {
    const auto [place, is_new] = entries_.try_emplace({family, kind});
    if (is_new) {
        for (const auto& [key, object] : objects_of(objects_, family, kind)) {
            update(key, nullptr, object);
        }
    }
    const Entries& entries = place->second;
    std::vector<ObjectKey> keys;
    for (auto at = entries.lower_bound({label, ""}); at != entries.end() && at->first == label;
         ++at) {
        keys.push_back({family, kind, at->second});
    }
    return keys;
}

void LabelIndex::update(const ObjectKey& key, const ObjectPtr& before, const ObjectPtr& after) {
    const auto place = entries_.find({key.family, key.kind});
    if (place == entries_.end()) return;
    for (const std::string& label : labels_of(key, before)) place->second.erase({label, key.name});
    for (const std::string& label : labels_of(key, after)) place->second.emplace(label, key.name);
}

}  // namespace leasehold
