#include "events/radius/radius_access.h"

#include <algorithm>
#include <utility>

#include "base/escape.h"
#include "base/text.h"
#include "domain/clients/hosts.h"
#include "domain/clients/network.h"
#include "events/radius/radius_names.h"

namespace leasehold {
namespace {

HostIdentifier radius_identifier(const Request& request, IdentifierType type) {
    const bool is_v4 = request.message().v4() != nullptr;
    // With replace-client-id, the value of flex_id stands for the client identifier.
    if (is_v4 && type == IdentifierType::ClientId && request.config->replaces_client_id &&
        request.client.kind == ClientId::Kind::ClientIdentifier) {
        return {type, request.client.value};
    }
    auto value = is_v4 ? identifier_of(static_cast<const Request4&>(request), type)
                       : identifier_of(static_cast<const Request6&>(request), type);
    return {type, std::move(value).value_or(Bytes())};
}

Result<void> add_configured(const Request& request, const ConfiguredAttribute& configured,
                            RadiusAttributes& attributes) {
    const RadiusDefinition& definition = configured.definition;
    if (!configured.expression) {
        attributes.push_back(radius_attribute_of(definition, configured.value));
        return {};
    }
    const auto value = evaluate_text(
        *configured.expression,
        {request.message(), request.arrival, request.classes, &request.config->option_schema});
    if (!value) return fail("the expression for " + definition.name + " has no value");
    if (value->empty()) return {};
    if (const auto fits = check_radius_value(definition, as_bytes(*value)); !fits) {
        return fail("the expression for " + definition.name + ": " + fits.error().message);
    }
    attributes.push_back(radius_attribute_of(definition, as_bytes(*value)));
    return {};
}

/// Each returns false if the value is invalid.
bool take_framed_address4(ByteView value, Reservation& host) {
    if (value.size() != 4) return false;
    // RFC 2865 §5.8: the two highest values leave the choice to the client or to us.
    constexpr std::uint32_t kOurChoice = 0xfffffffe;
    const std::uint32_t number = Reader(value).u32();
    if (number != 0 && number < kOurChoice && !host.address) host.address = Ip::v4(number);
    return true;
}

bool take_framed_prefix(const std::optional<Prefix>& prefix, Reservation& host) {
    if (!prefix) return false;
    const bool is_new = std::ranges::count(host.prefixes, *prefix) == 0;
    if (is_new && !prefix->address.is_unspecified()) host.prefixes.push_back(*prefix);
    return true;
}

bool take_granted(const RadiusAttribute& attribute, Family family, Reservation& host,
                  RadiusAdvice& advice, Duration& cache) {
    const Bytes& value = attribute.value;
    switch (attribute.type) {
        case radius::kFramedIpAddress:
            return family == Family::V6 || take_framed_address4(value, host);
        case radius::kFramedIpv6Address:
            return family == Family::V4 ||
                   (value.size() == 16 &&
                    take_framed_prefix(Prefix{*Ip::from_bytes(value), 128}, host));
        case radius::kDelegatedIpv6Prefix:
            return family == Family::V4 || take_framed_prefix(read_radius_prefix(value), host);
        case radius::kFramedPool:
            if (advice.pool.empty()) advice.pool = to_string(value);
            return is_storable_text(advice.pool) && printable(advice.pool) == advice.pool;
        case radius::kClass:
            if (advice.echo.empty()) advice.echo = value;
            return true;
        case radius::kSessionTimeout:
            if (const std::uint32_t limit = Reader(value).u32(); limit > 0) {
                cache = std::min(cache, seconds(limit));
            }
            return value.size() == 4;
        default:
            return true;
    }
}

AccessAnswer rejection_because(std::string reason, const RadiusAccess& access) {
    return {*dropping_verdict(Authority::Radius, std::move(reason)), access.reject_cache_time};
}

}  // namespace

Result<HookQuestion> radius_question_about(const Request& request, const Subnet& link) {
    const Config& config = *request.config;
    const RadiusSettings& settings = *config.radius;
    const HostIdentifier identifier = radius_identifier(request, settings.access.identifier);
    const std::string name = radius_name_of(identifier, config.family, settings);
    const std::string kind(name_of(identifier.type));
    if (name.empty()) return fail("the message has no " + kind + " for the User-Name");
    // A name that was cut could be another client's.
    if (name.size() > kRadiusValueSizeMax) return fail("its " + kind + " is too long a User-Name");

    RadiusAttributes attributes;
    add_radius_text(attributes, radius::kUserName, name);
    if (identifier.type != IdentifierType::HwAddress) {
        const HostIdentifier hardware = radius_identifier(request, IdentifierType::HwAddress);
        add_radius_text(attributes, radius::kCallingStationId,
                        radius_name_of(hardware, config.family, settings));
    }
    for (const ConfiguredAttribute& configured : settings.access.attributes) {
        if (auto added = add_configured(request, configured, attributes); !added) {
            return std::unexpected(added.error());
        }
    }
    if (find_attribute(attributes, radius::kNasPort) == nullptr) {
        attributes.push_back({radius::kNasPort, radius_number(settings.nas_port_of(link.id))});
    }
    HookQuestion question{to_string(encode_attributes(attributes))};
    if (question.text.size() > kRadiusAttributesSizeMax) return fail("the request is too large");
    question.subject_start = question.text.size();
    const SharedNetwork* network = config.network_of(link);
    question.text += ",\"" + kind + "\":\"" + to_hex(identifier.value, ':') + "\"," +
                     std::to_string(network != nullptr ? network->owner_subnet_id() : link.id);
    return question;
}

RadiusMessage access_request_of(const HookQuestion& question) {
    const ByteView encoded = as_bytes(question.text).first(question.subject_start);
    return {RadiusCode::AccessRequest, decode_attributes(encoded).value_or(RadiusAttributes())};
}

AccessAnswer read_access_answer(const RadiusMessage& answer, Family family,
                                const RadiusAccess& access) {
    // RFC 2865 §4.4: a challenge that cannot be answered counts as a reject.
    if (answer.code != RadiusCode::AccessAccept) {
        const Bytes* said = find_attribute(answer.attributes, radius::kReplyMessage);
        const std::string why =
            said == nullptr ? "" : " (" + escaped_line(to_string(*said), kRadiusValueSizeMax) + ")";
        return rejection_because("RADIUS rejects the client" + why, access);
    }
    AccessAnswer accepted{Verdict::blank(Authority::Radius), access.cache_time};
    Reservation host;
    RadiusAdvice advice;
    for (const RadiusAttribute& attribute : answer.attributes) {
        if (take_granted(attribute, family, host, advice, accepted.cache)) continue;
        return rejection_because("the Access-Accept has an invalid " +
                                     RadiusDictionary().find(attribute.type).name +
                                     ": correct it on the RADIUS server",
                                 access);
    }
    if (!advice.pool.empty()) accepted.verdict.classes = {advice.pool};
    if (host.address || !host.prefixes.empty()) accepted.verdict.host = std::move(host);
    accepted.verdict.radius = std::move(advice);
    return accepted;
}

}  // namespace leasehold
