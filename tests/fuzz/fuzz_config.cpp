// The configuration: whatever the text, reading it ends, and either there is a configuration or at
// least one error that names a place.

#include <algorithm>

#include "base/bytes.h"
#include "base/check.h"
#include "config/document/tree_json.h"
#include "config/load.h"
#include "config/written.h"
#include "domain/config.h"

namespace leasehold {
namespace {

void check_pools(const Subnet& subnet, Family family) {
    for (const Pool& pool : subnet.pools) {
        check(subnet.prefix.contains(pool.range.first) && subnet.prefix.contains(pool.range.last),
              "pools are inside their subnet");
        for (const OptionValue& option : pool.options) {
            const bool fits = family == Family::V6 || option.code < 255;
            check(option.enterprise != 0 || (option.code > 0 && fits), "options have a code");
        }
    }
    for (const Pool& pool : subnet.pd_pools) {
        check(pool.index_of(pool.range.first) == 0U, "a pool gives its first prefix");
        check(!pool.excluded || pool.excluded->length > pool.length(), "a part is excluded");
    }
}

void check_subnets(const Config& config) {
    for (const Subnet& subnet : config.subnets) {
        check(subnet.id != 0 && config.subnet(subnet.id) == &subnet, "found by its id");
        check(subnet.lifetimes.min <= subnet.lifetimes.standard &&
                  subnet.lifetimes.standard <= subnet.lifetimes.max,
              "lifetimes are in order");
        check(subnet.server_hostname.size() < 64 && subnet.boot_file_name.size() < 128,
              "texts fit their fields");
        check_pools(subnet, config.family);
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    const std::string text = to_string(ByteView(data, size));
    // An include reads what follows the first form feed, so that included files are fuzzed too.
    const std::size_t cut = std::min(text.find('\f'), text.size());
    const ReadFile read_file = [&](const std::string& path) -> Result<std::string> {
        if (path.ends_with("none")) return fail("no such file");
        return text.substr(std::min(cut + 1, text.size()));
    };
    const LoadedConfig loaded =
        parse_config(std::string_view(text).substr(0, cut), "fuzz", {read_file});
    check(!loaded.configs.empty() == loaded.errors.empty(), "a configuration or errors");
    for (const ConfigProblem& problem : loaded.errors) {
        check(!problem.file.empty() && !problem.message.empty(), "errors say what and where");
    }
    for (const auto& config : {loaded.configs.v4, loaded.configs.v6}) {
        if (config != nullptr) check_subnets(*config);
    }
    if (loaded.configs.empty()) return 0;
    // A command edits a copy of the kept tree, and loads that.
    const ConfigTree& kept = loaded.configs.written->tree();
    check(compile_config({tree_of(json_of(kept.root)), kept.origins}, {read_file}).errors.empty(),
          "the tree of a valid configuration loads again, also after a trip through JSON");
    return 0;
}

}  // namespace leasehold
