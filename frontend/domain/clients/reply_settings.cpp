#include "domain/clients/reply_settings.h"

#include "domain/clients/classify.h"
#include "domain/hooks/verdict.h"

namespace leasehold {

/// The first that says something of a field wins.
template <class Scope>
void ReplySettings::read_fields(const Scope& of) {
    if (!server_said_ && !of.next_server.is_unspecified()) {
        next_server_ = &of.next_server;
        server_said_ = true;
    }
    if (!hostname_said_ && !of.server_hostname.empty()) {
        server_hostname_ = &of.server_hostname;
        hostname_said_ = true;
    }
    if (!file_said_ && !of.boot_file_name.empty()) {
        boot_file_name_ = &of.boot_file_name;
        file_said_ = true;
    }
}

namespace {

/// For who asks for information where no subnet is.
const Subnet kNoSubnet;

const Subnet& subnet_of(const PoolPlace& place) {
    return place.subnet == nullptr ? kNoSubnet : *place.subnet;
}

}  // namespace

ReplySettings::ReplySettings(const Request& request, const PoolPlace& place)
    : request_(request),
      place_(place),
      next_server_(&subnet_of(place).next_server),
      server_hostname_(&subnet_of(place).server_hostname),
      boot_file_name_(&subnet_of(place).boot_file_name) {
    if (request.verdict != nullptr) of_hook_ = &request.verdict->options;
    if (request.host != nullptr) read_fields(*request.host);
    if (!request.config->classifies) return;
    classes_ = classes_of_answer(request, place);
    for (const std::string& name : classes_) {
        const ClientClass* found = request.config->client_class(name);
        if (found == nullptr) continue;
        if (!found->options.empty()) of_classes_.push_back(&found->options);
        read_fields(*found);
    }
}

}  // namespace leasehold
