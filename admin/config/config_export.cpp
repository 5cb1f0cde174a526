// config export

#include <cerrno>
#include <system_error>

#include "admin/command/output_file.h"
#include "admin/config/config_arguments.h"
#include "admin/config/config_commands.h"
#include "admin/config/document_text.h"
#include "admin/config/import_marks.h"
#include "admin/config/object_list.h"
#include "admin/config/tag_objects.h"
#include "base/text.h"
#include "config/document/section.h"
#include "config/document/text.h"
#include "config/objects/merge.h"

namespace leasehold {
namespace {

/// `store` is nullptr if the objects come from Kea's database.
Result<ConfigObjects> objects_to_export(const AdminOptions& options, ConfigStore* store,
                                        std::optional<std::uint64_t> number, std::ostream& error) {
    if (store != nullptr) {
        return read_state(*store, nullptr, number).transform([](const StatePtr& state) {
            return state->objects;
        });
    }
    if (number) return fail("Kea's database has no revisions: leave out the number");
    auto kea = read_frontend_file(options).and_then(
        [&](const ConfigFile& file) { return read_from_kea(options, file); });
    if (!kea) return std::unexpected(kea.error());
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
    if (!tag) return std::unexpected(tag.error());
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
    return merge(std::move(tree), exported)
        .transform_error(plain_error)
        .transform([](ConfigTree merged) { return std::move(merged.root); });
}

/// An earlier release stored a NUL in a server's description, which no configuration file may have.
void replace_nul_characters(ConfigObjects& objects, std::ostream& error) {
    for (auto& [key, object] : objects) {
        std::string body = key.kind == ObjectKind::Server ? object->body : "";
        bool has_nul = false;
        for (std::size_t at = body.find('\\'); at != body.npos; at = body.find('\\', at + 2)) {
            if (body.compare(at, 6, "\\u0000") != 0) continue;
            body.replace(at, 6, "\\u0020");
            has_nul = true;
        }
        if (!has_nul) continue;
        print_warning(error, key.text() + " has a NUL, which the export replaces with a blank");
        object = std::make_shared<const ConfigObject>(ConfigObject{object->tags, std::move(body)});
    }
}

Result<ConfigNode> list_of_all_tags(const AdminOptions& options, ConfigStore* store,
                                    ConfigObjects stored, std::ostream& error) {
    std::set<Family> families = {Family::V4, Family::V6};
    std::erase_if(families, [&](Family family) { return !is_chosen(options, family); });
    replace_nul_characters(stored, error);
    if (store == nullptr) return object_list_of(stored, families);
    ImportMarks marks(*store);
    auto list = object_list_of(stored, families, std::bind_front(&ImportMarks::is_import, &marks));
    if (marks.error()) return std::unexpected(*marks.error());
    return list;
}

Result<void> write_export(const AdminOptions& options, const ConfigNode& root, std::ostream& out,
                          std::ostream& error) {
    const std::string &path = options.output_file, &format = options.config.format;
    const bool is_yaml =
        format.empty() ? path.ends_with(".yaml") || path.ends_with(".yml") : format == "yaml";
    const std::string text = is_yaml ? yaml_document(root) : json_document(root);
    if (!options.config.all_tags && text.size() > kSourceSizeMax) {
        print_warning(error, "the export " + std::string(kSourceTooLarge) +
                                 ", so it cannot be imported. One with --all-tags can");
    }
    if (!path.empty() && path != "-") return write_output_file(path, text);
    if (out << text << std::flush) return {};
    return fail("cannot write the output: " + std::generic_category().message(errno));
}

Result<void> export_config(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto number = revision_operand(options);
    if (!number) return std::unexpected(number.error());
    Result<std::unique_ptr<ConfigStore>> store;
    if (!reads_from_kea(options)) store = open_config_store(options);
    if (!store) return std::unexpected(store.error());
    auto all = objects_to_export(options, store->get(), *number, error);
    if (!all) return std::unexpected(all.error());
    ConfigObjects stored = of_chosen_families(options, std::move(*all));
    const auto root = options.config.all_tags
                          ? list_of_all_tags(options, store->get(), std::move(stored), error)
                          : configuration_of_tag(options, stored, error);
    if (!root) return std::unexpected(root.error());
    return write_export(options, *root, out, error);
}

}  // namespace

int config_export(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    return exit_code_of(export_config(options, out, error), out, error);
}

}  // namespace leasehold
