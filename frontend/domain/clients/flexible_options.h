#pragma once
// Kea's flex_option: expressions add, replace or remove options of a finished answer. Option 82
// stays the last one, and never-send has the last word.

#include "domain/option_layers.h"

namespace leasehold {

/// Does what config.flexible_options says. An expression without a value, and a text that is not of
/// the option's type, change nothing.
void change_flexible_options(const Request& request, const OptionLayers& layers, Packet4& reply);
void change_flexible_options(const Request& request, const OptionLayers& layers, Packet6& reply);

}  // namespace leasehold
