// config export

#include <cerrno>
#include <fstream>
#include <system_error>

#include "admin/config/config_arguments.h"
#include "admin/config/config_commands.h"
#include "admin/config/document_text.h"
#include "admin/config/object_list.h"
#include "admin/config/tag_objects.h"
#include "base/text.h"
#include "config/document/section.h"
#include "config/objects/merge.h"

namespace leasehold {
namespace {

Result<ConfigObjects> objects_to_export(const AdminOptions& options, std::ostream& error) {
    const auto number = revision_operand(options);
    if (!number) return tl::unexpected(number.error());
    if (!reads_from_kea(options)) {
        return open_config_store(options)
            .and_then([&](const auto& store) { return read_state(*store, nullptr, *number); })
            .map([](const StatePtr& state) { return state->objects; });
    }
    if (*number) return fail("Kea's database has no revisions: leave out the number");
    auto kea = read_frontend_file(options).and_then(
        [&](const ConfigFile& file) { return read_from_kea(options, file); });
    if (!kea) return tl::unexpected(kea.error());
    for (const std::string& warning : kea->warnings) print_warning(error, warning);
    for (const std::string& setting : kea->local_settings) {
        print_warning(error, "this setting belongs in each frontend's file: " + setting);
    }
    return std::move(kea->objects);
}

/// Says what a file for one tag lacks, so that nobody takes it for a complete backup.
void warn_about_omissions(const ConfigObjects& stored, const ConfigObjects& exported,
                          bool has_chosen_tag, std::ostream& error) {
    std::size_t homeless = 0, foreign = 0;
    for (const auto& [key, object] : exported) {
        const auto subnet = subnet_of_reservation(key);
        if (subnet && !exported.contains(*subnet)) ++homeless;
    }
    for (const auto& [key, object] : stored) {
        const bool is_foreign = !has_tag(owners_of(stored, key, *object), kAllServers);
        if (is_foreign && key.kind != ObjectKind::Server) ++foreign;
    }
    if (homeless > 0) {
        print_warning(error, "left out: " + counted(homeless, "reservation") +
                                 " whose subnet is not in this export. --all-tags has them too");
    }
    if (foreign > 0 && !has_chosen_tag) {
        print_warning(error, "left out: " + counted(foreign, "object") +
                                 " for other server tags, or for none. Use --tag or --all-tags");
    }
}

Result<ConfigNode> configuration_of_tag(const AdminOptions& options, const ConfigObjects& stored,
                                        std::ostream& error) {
    const auto tag = chosen_tag(options);
    if (!tag) return tl::unexpected(tag.error());
    ConfigTree tree{{NodeKind::Map}, Origins("the export")};
    ConfigObjects exported;
    for (const Family family : {Family::V4, Family::V6}) {
        ConfigObjects own = options.config.merged ? objects_for(stored, {{family, *tag}})
                                                  : objects_of_tag(stored, family, *tag);
        const bool is_known = own.size() > own.count(class_order_key(family)) ||
                              stored.contains({family, ObjectKind::Server, *tag});
        if (!is_known) continue;
        tree.root.set(numbered("Dhcp", family), {NodeKind::Map});
        exported.merge(own);
    }
    if (tree.root.empty()) {
        return fail("the database has no configuration for the server tag '" + *tag +
                    "'. --all-tags shows all that it has");
    }
    warn_about_omissions(stored, exported, options.config.tag.has_value(), error);
    return merge(std::move(tree), exported).map([](ConfigTree merged) {
        return std::move(merged.root);
    });
}

Result<void> write_export(const AdminOptions& options, const ConfigNode& root, std::ostream& out) {
    const std::string &path = options.output_file, &format = options.config.format;
    const bool is_yaml =
        format.empty() ? path.ends_with(".yaml") || path.ends_with(".yml") : format == "yaml";
    const std::string text = is_yaml ? yaml_document(root) : json_document(root);
    const bool is_piped = path.empty() || path == "-";
    std::ofstream file;
    if (!is_piped) file.open(path, std::ios::binary);
    if ((is_piped ? out : file) << text << std::flush) return {};
    return fail("cannot write " + (is_piped ? "the output" : "the file " + path) + ": " +
                std::generic_category().message(errno));
}

Result<void> export_config(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    auto all = objects_to_export(options, error);
    if (!all) return tl::unexpected(all.error());
    const ConfigObjects stored = of_chosen_families(options, std::move(*all));
    std::set<Family> families = {Family::V4, Family::V6};
    std::erase_if(families, [&](Family family) { return !is_chosen(options, family); });
    const auto root = options.config.all_tags ? object_list_of(stored, families)
                                              : configuration_of_tag(options, stored, error);
    if (!root) return tl::unexpected(root.error());
    return write_export(options, *root, out);
}

}  // namespace

int config_export(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    return exit_code_of(export_config(options, out, error), out, error);
}

}  // namespace leasehold
