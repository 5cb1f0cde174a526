#include "domain/clients/classify.h"

#include <algorithm>
#include <ranges>

#include "codec/option_defs.h"
#include "codec/option_defs6.h"
#include "domain/clients/network.h"
#include "domain/expression/options.h"
#include "domain/hooks/verdict.h"

namespace leasehold {
namespace {

/// Puts the client into the class if its test says so. Of a template the spawned class comes first,
/// so that its options are before those of the template.
void evaluate(const ClientClass& tested, const ExpressionInput& input, OptionMemo& memo,
              ClassSet& classes) {
    if (!tested.test) return;
    if (tested.is_template) {
        const auto value = evaluate_text(*tested.test, input);
        if (!value || value->empty()) return;
        add_class(classes, "SPAWN_" + tested.name + "_" + *value);
        add_class(classes, tested.name);
    } else if (evaluate_condition(*tested.test, input, memo).value_or(false)) {
        add_class(classes, tested.name);
    }
}

void evaluate_all(const Config& config, bool asks_if_known, AnyPacket packet,
                  const Arrival& arrival, ClassSet& classes) {
    const ExpressionInput input{packet, arrival, classes, &config.option_schema,
                                /*early=*/!asks_if_known};
    OptionMemo memo;
    for (const ClientClass& tested : config.client_classes) {
        if (tested.additional || tested.asks_if_known != asks_if_known) continue;
        evaluate(tested, input, memo, classes);
    }
}

/// RFC 2132 §9.13, without the NULs at its end.
std::string vendor_class_name(const Bytes& vendor_class) {
    return "VENDOR_CLASS_" + to_string(without_final_nuls(vendor_class));
}

void add_classes_of_options(const Packet4& packet, const Config& config, ClassSet& classes) {
    if (config.bootp && is_bootp(packet)) classes.add("BOOTP");
    if (const Bytes* vendor_class = packet.options.find(option4::kVendorClass)) {
        classes.add(vendor_class_name(*vendor_class));
    }
}

/// RFC 9915 §21.16: of the texts in a vendor class the first counts, but CableLabs' devices are
/// known by theirs wherever it stands (as Kea).
void add_classes_of_options(const Packet6& packet, ClassSet& classes) {
    const Bytes* option = packet.options.find(option6::kVendorClass);
    if (option == nullptr) return;
    std::vector<std::string> texts;
    Reader reader(*option);
    reader.skip(sizeof(std::uint32_t));  // the enterprise
    while (reader.remaining() > 0) {
        const ByteView text = reader.bytes(reader.u16());
        if (reader.ok()) texts.push_back(to_string(text));
    }
    if (texts.empty()) return;
    std::string name = texts.front();
    for (const std::string_view device : {"docsis3.0", "eRouter1.0"}) {
        if (std::ranges::find(texts, device) != texts.end()) {
            name = device;
            break;
        }
    }
    classes.add("VENDOR_CLASS_" + name);
}

void add_classes_of_verdict(const Verdict* verdict, ClassSet& classes) {
    if (verdict == nullptr) return;
    for (const std::string& name : verdict->classes) classes.add(name);
}

/// Kea's class of the server whose client this is: of the file alone, whoever lives, so that pools
/// that are split by it are the same for every frontend.
void add_server_class(const HaRelationship& relationship, AnyPacket packet, ClassSet& classes) {
    const std::size_t scope = relationship.scope_of(
        packet.v4() != nullptr ? bucket_of(*packet.v4()) : bucket_of(*packet.v6()));
    add_class(classes, server_class(relationship.peers.at(scope)));
}

/// Its reservation may have put the client out of the subnet that was selected for it: then its
/// shared network has another, or none.
void leave_closed_subnet(Request& request) {
    if (request.subnet == nullptr || request.network == nullptr) return;
    if (lets_in(*request.subnet, request.classes)) return;
    for (const std::uint32_t id : request.network->subnet_ids) {
        const Subnet* sibling = request.config->subnet(id);
        if (!lets_in(*sibling, request.classes)) continue;
        request.subnet = sibling;
        return;
    }
}

}  // namespace

void add_class(ClassSet& classes, std::string name) { classes.add(std::move(name)); }

ClassSet classify(AnyPacket packet, const Arrival& arrival, const Config& config, bool recalled,
                  const Verdict* verdict) {
    ClassSet classes;
    if (!config.classifies) return classes;
    if (config.high_availability.size() == 1) {
        add_server_class(config.high_availability.front(), packet, classes);
    }
    classes.add("ALL");
    if (recalled) classes.add("STASH_AGENT_OPTIONS");
    if (packet.v4() != nullptr) {
        add_classes_of_options(*packet.v4(), config, classes);
    } else {
        add_classes_of_options(*packet.v6(), classes);
    }
    add_classes_of_verdict(verdict, classes);
    evaluate_all(config, /*asks_if_known=*/false, packet, arrival, classes);
    return classes;
}

void classify_again(Request& request, const ClassNames& reserved) {
    if (!request.config->classifies || reserved.empty()) return;
    request.classes.erase_if([&](const std::string& name) {
        const ClientClass* found = request.config->client_class(name);
        return name.starts_with("SPAWN_") || (found != nullptr && found->test);
    });
    add_classes_of_verdict(request.verdict.get(), request.classes);
    for (const std::string& name : reserved) add_class(request.classes, name);
    evaluate_all(*request.config, /*asks_if_known=*/false, request.message(), request.arrival,
                 request.classes);
}

void classify_known(Request& request, bool known) {
    if (!request.config->classifies) return;
    const std::vector<HaRelationship>& relationships = request.config->high_availability;
    if (relationships.size() > 1 && request.subnet != nullptr && request.subnet->relationship) {
        add_server_class(relationships.at(*request.subnet->relationship), request.message(),
                         request.classes);
    }
    add_class(request.classes, known ? "KNOWN" : "UNKNOWN");
    evaluate_all(*request.config, /*asks_if_known=*/true, request.message(), request.arrival,
                 request.classes);
    leave_closed_subnet(request);
    if (request.subnet == nullptr || !request.subnet->guards_pools) return;
    for (const Pool& pool : request.subnet->pools) {
        if (!admits(pool.classes, request.classes)) continue;
        request.guarded_pools.push_back(without_options(pool));
    }
}

ClassSet classes_of_answer(const Request& request, const PoolPlace& place) {
    ClassSet classes = request.classes;
    const ExpressionInput input{request.message(), request.arrival, classes,
                                &request.config->option_schema};
    OptionMemo memo;
    const auto evaluate_list = [&](const ClassNames& names) {
        for (const std::string& name : names) {
            const ClientClass* wanted = request.config->client_class(name);
            if (wanted == nullptr) continue;
            // Kea: who lists a class without a test wants it for everybody here.
            if (!wanted->test) add_class(classes, name);
            evaluate(*wanted, input, memo, classes);
        }
    };
    if (place.pool != nullptr) evaluate_list(place.pool->additional_classes);
    if (place.other_pool != nullptr) evaluate_list(place.other_pool->additional_classes);
    if (place.subnet != nullptr) evaluate_list(place.subnet->additional_classes);
    if (request.network != nullptr) evaluate_list(request.network->additional_classes);
    return classes;
}

bool is_in(const ClassSet& classes, std::string_view name) { return classes.contains(name); }

bool admits(const ClassNames& guard, const ClassSet& classes) {
    return guard.empty() || std::ranges::any_of(guard, [&](const std::string& name) {
               return is_in(classes, name);
           });
}

bool lets_in(const Subnet& subnet, const ClassSet& classes) {
    return admits(subnet.classes, classes) && admits(subnet.network_classes, classes);
}

const Pool* allowed_pool(const Request& request, const Ip& address) {
    const Subnet& subnet = subnet_at(request, address);
    // The one that was selected lets the client in.
    if (&subnet != request.subnet && !lets_in(subnet, request.classes)) return nullptr;
    const Pool* pool = subnet.pool_of(address);
    return pool != nullptr && admits(pool->classes, request.classes) ? pool : nullptr;
}

std::span<const Pool> allowed_pools(const Request& request) {
    if (request.subnet->guards_pools) return request.guarded_pools;
    return request.subnet->pools;
}

namespace {

struct ChosenLifetimes {
    Lifetimes times;
    const ClientClass* source = nullptr;  ///< nullptr: the subnet decides `times.standard`
};

/// Applies the limits of a class that sets no lifetime of its own.
void apply_limits(const Lifetimes& limits, Lifetimes& times) {
    if (limits.min != 0) times.standard = std::max(times.standard, limits.min);
    if (limits.max != 0) times.standard = std::min(times.standard, limits.max);
    times.min = limits.min != 0 ? limits.min : std::min(times.min, times.standard);
    times.max = limits.max != 0 ? limits.max : std::max(times.max, times.standard);
}

ChosenLifetimes choose_lifetimes(const Request& request, const PoolPlace& place,
                                 std::optional<Lifetimes> ClientClass::* which) {
    const auto choose = [&](const ClassSet& classes) {
        const bool is_valid = which == &ClientClass::lifetimes;
        ChosenLifetimes chosen{is_valid ? place.subnet->lifetimes : place.subnet->preferred};
        std::vector<std::pair<Lifetimes, const ClientClass*>> limiting;
        for (const std::string& name : classes) {
            const ClientClass* found = request.config->client_class(name);
            const auto times = found == nullptr ? std::nullopt : found->*which;
            if (!times) continue;
            if (times->standard != 0) {
                chosen = {*times, found};
                break;
            }
            limiting.emplace_back(*times, found);
        }
        // The first class wins, so its limits are applied last.
        for (const auto& [limits, limiter] : std::views::reverse(limiting)) {
            const std::uint32_t before = chosen.times.standard;
            apply_limits(limits, chosen.times);
            if (chosen.times.standard != before) chosen.source = limiter;
        }
        return chosen;
    };
    if (!request.config->additional_class_lifetimes) return choose(request.classes);
    return choose(classes_of_answer(request, place));
}

}  // namespace

const ClientClass* class_with_lifetimes(const Request& request, const PoolPlace& place,
                                        std::optional<Lifetimes> ClientClass::* which) {
    return choose_lifetimes(request, place, which).source;
}

Lifetimes lifetimes_of(const Request& request, const PoolPlace& place) {
    return choose_lifetimes(request, place, &ClientClass::lifetimes).times;
}

Lifetimes preferred_of(const Request& request, const PoolPlace& place) {
    return choose_lifetimes(request, place, &ClientClass::preferred).times;
}

const OfferLifetime& offer_lifetime_of(const Request& request, const Subnet& subnet) {
    for (const std::string& name : request.classes) {
        const ClientClass* found = request.config->client_class(name);
        if (found != nullptr && found->offer_lifetime) return *found->offer_lifetime;
    }
    return subnet.offer_lifetime;
}

}  // namespace leasehold
