#include "language.h"

#include "codec/domain_name.h"
#include "codec/duid.h"

namespace leasehold::sim {

Family Saying::family() const {
    return leases.front().kind == LeaseKind::V4 ? Family::V4 : Family::V6;
}

Message say(const Saying& saying) {
    return saying.family() == Family::V4 ? say4(saying) : say6(saying);
}

Result<Answer> hear(const Outgoing& sent) {
    return family_of(sent.destination) == Family::V4 ? hear4(sent.wire) : hear6(sent.wire);
}

Bytes fqdn_option(const Bytes& flags, const Saying& saying) {
    Writer option;
    option.bytes(flags);
    write_domain_name(saying.hostname, option);
    return option.take();
}

Ip frontend_address(Family family, unsigned number) {
    static const Ip kFirst4 = Ip::v4(0xc6336401), kFirst6 = *Ip::from_text("2001:db8::1");
    return (family == Family::V4 ? kFirst4 : kFirst6).plus(number);
}

Bytes frontend_identifier(Family family, unsigned number) {
    const Ip address = frontend_address(family, number);
    if (family == Family::V4) return to_bytes(address.bytes());
    return make_duid_ll(1, address.bytes().last(6));
}

}  // namespace leasehold::sim
