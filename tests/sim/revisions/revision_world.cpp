#include "revisions/revision_world.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "codec/packet4.h"
#include "codec/packet6.h"
#include "config/document/tree.h"

namespace leasehold::sim {
namespace {

/// Equal texts mean equal trees, apart from the origins of their nodes.
void append_fingerprint(const ConfigNode& node, std::string& text) {
    text += static_cast<char>(node.kind);
    text.append(node.text) += '\n';
    for (const std::string& key : node.keys) text.append(key) += '\n';
    for (const ConfigNode& child : node.children) append_fingerprint(child, text);
    text += '\xff';
}

struct ReplyMarks {
    std::string global, subnet;  ///< empty: the reply lacks the option
    bool relayed = true;
};

ReplyMarks marks_in(const Outgoing& outgoing, Family family) {
    const auto read = [family](const OptionMap& options, bool relayed) {
        const auto text_of = [&](std::uint16_t code) {
            const Bytes* data = options.find(code);
            return data == nullptr ? std::string() : to_string(*data);
        };
        return ReplyMarks{text_of(global_mark_code(family)), text_of(subnet_mark_code(family)),
                          relayed};
    };
    if (family == Family::V6) return read(decode6(outgoing.wire).value().options, true);
    const Packet4 packet = decode4(outgoing.wire).value();
    return read(packet.options, !packet.giaddr.is_unspecified());
}

/// Returns the part of a reply with leases that the plan does not explain, or an empty text.
std::string foreign_part(const FamilyPlan& plan, bool has_own_tag, const ReplyMarks& marks,
                         const Answer& answer) {
    const std::uint64_t mark = has_own_tag && plan.tag_mark != 0 ? plan.tag_mark : plan.mark;
    if (marks.global != std::to_string(mark)) return "the global option '" + marks.global + "'";
    for (const Leased& lease : answer.leases) {
        if (!plan.may_give(answer.hwaddr, lease, marks.relayed)) return lease.space.text();
        if (lease.lifetime != plan.lifetime) {
            return "the lifetime " + std::to_string(lease.lifetime);
        }
    }
    if (answer.renew_after != plan.renew_after()) return "T1 " + std::to_string(answer.renew_after);
    const SubnetPlan& subnet = plan.subnet(planned_subnet_of(answer.leases.front()));
    if (marks.subnet == std::to_string(subnet.mark)) return "";
    return "the subnet's option '" + marks.subnet + "'";
}

LoadedConfig loaded_file(const std::string& tag, unsigned fetch_wait_s) {
    LoadedConfig file = parse_config(following_file(tag, fetch_wait_s), "simulated.yaml");
    check(file.errors.empty(), "the file of a simulated frontend loads");
    return file;
}

}  // namespace

RevisionWorld::RevisionWorld(const Scenario& scenario, RevisionBreak broken, Timeline& timeline,
                             Random random, Oracle& oracle, Counts& counts,
                             const PromiseLimits::Tell& tell)
    : broken_(broken),
      random_(random),
      oracle_(oracle),
      counts_(counts),
      tell_(tell),
      uses_tags_(random_.chance(1, 4)),
      store_([&timeline] { return timeline.now(); }),
      history_(timeline),
      limits_(history_, counts, tell) {
    const auto fetch_wait_s = static_cast<unsigned>(1 + random_.below(8));
    file_ = loaded_file(uses_tags_ ? "east" : "", fetch_wait_s);
    if (uses_tags_) own_tag_file_ = loaded_file(kOwnTag, fetch_wait_s);
    history_.add(first_plan(random_, scenario.clients));
    check(store_.append({}, {1, 0}, planned_objects(history_.at(1))).value(),
          "an empty store takes the first revision");
    oracle_.allow_revisions(limits_);
}

const LoadedConfig& RevisionWorld::file_of(unsigned frontend) const {
    return has_own_tag(frontend) ? own_tag_file_ : file_;
}

LoadedConfig RevisionWorld::compile_shared(ConfigTree tree) {
    std::string fingerprint;
    append_fingerprint(tree.root, fingerprint);
    const auto [entry, is_new] = compiled_.try_emplace(std::move(fingerprint));
    if (is_new) entry->second = compile_config(std::move(tree));
    return entry->second;
}

PlanEdit RevisionWorld::draw_edit(bool makes_room) {
    edits_.push_back({edits_.size() + 1, random_.next(), uses_tags_, makes_room});
    return edits_.back();
}

bool RevisionWorld::append(const Revision& base, const Revision& revision,
                           const ConfigObjects& changes) {
    if (!store_.append(base, revision, changes).value()) {
        counts_.add("races lost by writers");
        return broken_ == RevisionBreak::Race;
    }
    SitePlan plan = history_.at(history_.newest());
    std::string told = "revision " + std::to_string(revision.number) + " is edit " +
                       std::to_string(revision.write_id) + " of " + revision.author;
    for (const std::string& done : apply_edit(edits_.at(revision.write_id - 1), plan)) {
        counts_.add(done);
        told += ", " + done;
    }
    counts_.add("revisions");
    tell_(told);
    if (plan.is_wrong()) oracle_.broken("revisions: a wrong change was written: " + told);
    history_.add(plan);
    return true;
}

void RevisionWorld::check_stored(const Revision& revision) {
    const std::vector<Revision> found = store_.revisions(revision.number, 1).value();
    if (!found.empty() && found.front().is_same(revision)) return;
    oracle_.broken("revisions: edit " + std::to_string(revision.write_id) +
                   " was acknowledged as revision " + std::to_string(revision.number) +
                   ", and is lost");
}

void RevisionWorld::acknowledged(const Revision& revision) {
    check_stored(revision);
    acknowledged_.push_back(revision);
}

void RevisionWorld::check_reply(const ReplySource& source, const Outgoing& outgoing,
                                const Answer& answer) {
    const Family family = family_of(outgoing.destination);
    const ReplyMarks marks = marks_in(outgoing, family);
    limits_.replying(source, marks.relayed);
    if (answer.leases.empty()) return;
    const FamilyPlan& plan = history_.at(source.revision).of(family);
    if (source.revision != history_.newest()) counts_.add(family, "replies by an old revision");
    if (source.has_own_tag && plan.tag_mark != 0) counts_.add("replies with a tag's option");
    if (plan.reserved_for(answer.hwaddr) == answer.leases.front().space.address) {
        counts_.add(family, "reserved addresses");
    }
    const std::string foreign = foreign_part(plan, source.has_own_tag, marks, answer);
    if (foreign.empty()) return;
    oracle_.broken("revisions: " + answer.name + " to " + to_hex(answer.hwaddr, ':') + " has " +
                   foreign + ", which is not of revision " + std::to_string(source.revision));
}

std::string RevisionWorld::difference_from_plan(const ConfigObjects& objects) const {
    const ConfigObjects changes =
        changes_between(objects, planned_objects(history_.at(history_.newest())));
    return changes.empty() ? "" : changes.begin()->first.text();
}

void RevisionWorld::check_database() {
    for (const Revision& revision : acknowledged_) check_stored(revision);
    const std::string other = difference_from_plan(read_state(store_, nullptr).value()->objects);
    if (!other.empty()) oracle_.broken("revisions: the database has lost an edit of " + other);
}

void RevisionWorld::check_frontend(const std::string& name, const ConfigState& served) {
    const std::string late = "revisions: long after the faults " + name;
    if (served.revision.number != history_.newest()) {
        oracle_.broken(late + " serves revision " + std::to_string(served.revision.number) +
                       " of " + std::to_string(history_.newest()));
    }
    if (const std::string other = difference_from_plan(served.objects); !other.empty()) {
        oracle_.broken(late + " has another version of " + other);
    }
    const std::vector<ConfigUse> uses = store_.uses().value();
    const auto row = std::ranges::find(uses, name, &ConfigUse::frontend);
    if (row == uses.end() || row->revision != history_.newest() || row->refused != 0) {
        oracle_.broken(late + " has a missing or outdated row in config_use");
    }
}

}  // namespace leasehold::sim
