#pragma once
// Objects of the configuration database, written as YAML.

#include <gtest/gtest.h>

#include <string>

#include "admin/config/config_file.h"

namespace leasehold {

inline Result<ConfigFile> try_config_text(const std::string& text) {
    return parse_config_file(text, "site.yaml",
                             [](const std::string& path) { return fail("no file " + path); });
}

inline WantedObjects wanted_by(const std::string& text) {
    auto file = try_config_text(text);
    EXPECT_TRUE(file) << file.error().message;
    return file ? std::move(file->shared) : WantedObjects();
}

}  // namespace leasehold
