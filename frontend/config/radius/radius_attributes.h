#pragma once
// Reads the dictionary and the `attributes` of the library radius. No message repeats a value,
// which may be a password.

#include <vector>

#include "config/document/section.h"
#include "domain/hooks/radius_settings.h"
#include "domain/option_schema.h"

namespace leasehold {

/// The standard attributes, and those of the file that `dictionary` names.
RadiusDictionary read_radius_dictionary(const Section& parameters, const ReadFile& read_file);

/// `service` is the map access or accounting, and `request` the kind of message that it sends.
std::vector<ConfiguredAttribute> read_radius_attributes(const Section& service, RadiusCode request,
                                                        const RadiusDictionary& dictionary,
                                                        const OptionSchema& schema);

}  // namespace leasehold
