#pragma once
// Tells a link whose subnets are all closed to a client from a link that has no subnet here.

#include "domain/clients/classify.h"

namespace leasehold {

/// The client's classes, and enough others to pass the guard of every subnet. A subnet that is
/// selected with these is where the client is, whether or not it lets the client in.
inline auto classes_passing_all_guards(const Request& request) {
    auto classes = request.classes;
    for (const Subnet& subnet : request.config->subnets) {
        if (!subnet.classes.empty()) add_class(classes, subnet.classes.front());
        if (!subnet.network_classes.empty()) add_class(classes, subnet.network_classes.front());
    }
    return classes;
}

}  // namespace leasehold
