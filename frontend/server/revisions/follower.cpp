#include "server/revisions/follower.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "config/objects/tags_in_use.h"
#include "domain/settings/process_settings.h"
#include "server/revisions/split_networks.h"
#include "server/runtime/within_memory.h"

namespace leasehold {
namespace {

constexpr Duration kReadRetry = seconds(1), kForgettingPause = seconds(3600);
/// The most revisions that one tick deletes, so that a new revision does not wait for long.
constexpr unsigned kForgottenAtOnce = 10;

std::string described(const Revision& revision) {
    if (revision.number == 0) return "revision 0, because the configuration database is empty";
    return "revision " + std::to_string(revision.number) + " by " + json_text(revision.author) +
           (revision.comment.empty() ? "" : " (" + json_text(shown_comment(revision)) + ")");
}

/// "DHCPv4 subnet 7, DHCPv4 subnet 8 and 3 more objects"
std::string first_names(const ConfigObjects& objects) {
    constexpr std::size_t kNamedMax = 10;
    std::string names;
    std::size_t named = 0;
    for (const auto& one : objects) {
        if (named == kNamedMax)
            return names + " and " + counted(objects.size() - named, "more object");
        names += (named++ == 0 ? "" : ", ") + one.first.text();
    }
    return names;
}

bool is_same_use(const ConfigUse& one, const ConfigUse& other) {
    return std::tie(one.frontend, one.tag4, one.tag6, one.revision, one.refused, one.error) ==
           std::tie(other.frontend, other.tag4, other.tag6, other.revision, other.refused,
                    other.error);
}

ServedRevision served_by(const ConfigUse& use) {
    ServedRevision served{use.revision, {}, use.refused, use.error};
    if (!use.tag4.empty()) served.tags[Family::V4] = use.tag4;
    if (!use.tag6.empty()) served.tags[Family::V6] = use.tag6;
    return served;
}

}  // namespace

RevisionFollower::RevisionFollower(ConfigStore& store, FollowerSetup setup, const Log& log)
    : store_(store),
      name_(std::move(setup.name)),
      compile_(std::move(setup.compile)),
      switch_to_(std::move(setup.switch_to)),
      log_(log),
      memory_(store),
      configs_(without_revision(setup.file.configs, /*file_is_edited=*/false)) {
    for (const ConfigProblem& note : setup.file.notes) notes_.insert(text_of_merged(note));
}

Result<void> RevisionFollower::start() {
    const auto head = read_state(store_, newest_);
    if (!head) return std::unexpected(head.error());
    if (*head != newest_) {
        if (auto considered = catch_up(*head); !considered) return considered;
        if (started_) return {};
        const auto last = read_last_served();
        if (!last) {
            newest_ = nullptr;  // so that the next call tries again
            return std::unexpected(last.error());
        }
        if (*last != nullptr && adopt(configs_, *last)) return {};
    }
    return fail("revision " + std::to_string(newest_->revision.number) +
                " does not load, and this frontend has no earlier one: " + refusal_ +
                "; correct the file and send SIGHUP, or see `leasehold-admin config revert`");
}

Result<StatePtr> RevisionFollower::read_last_served() {
    const auto uses = store_.uses();
    if (!uses) return std::unexpected(uses.error());
    const auto own = std::ranges::find(*uses, name_, &ConfigUse::frontend);
    // Revision 0 is the bare file, with which an authoritative server would refuse valid leases.
    if (own == uses->end() || own->revision == 0 || own->revision >= newest_->revision.number) {
        return nullptr;
    }
    return read_state(store_, nullptr, own->revision);
}

std::uint32_t RevisionFollower::fetch_wait_s() const {
    return configs_.process->config_control.value().fetch_wait_s;
}

Duration RevisionFollower::tick(MonotonicTime now) {
    if (look_due_ <= now) {
        if (!look()) return kReadRetry;
        look_due_ = fetch_wait_s() == 0 ? MonotonicTime::never() : now + seconds(fetch_wait_s());
    }
    wait_for_whole_networks(now);
    if (!loss_ends_ && memory_.loss() != nullptr) loss_ends_ = now + kLossReported;
    if (loss_ends_ && *loss_ends_ <= now) memory_.forget_loss();
    if (uses_due_ <= now) {
        uses_due_ = now + kUsesRead;
        const auto done = update_uses(now).and_then([&] { return forget_old_revisions(now); });
        const std::string error = done ? "" : done.error().message;
        if (std::exchange(uses_error_, error) != error && !done) {
            log_.warn(LogTopic::Database, "LEASEHOLD_CONFIG_USE_FAILED",
                      "cannot maintain config_use or delete old revisions: " + error +
                          "; cluster-status may be out of date until a retry succeeds");
        }
    }
    return std::min({look_due_, uses_due_, split_wait_.value_or(SplitWait{}).due}) - now;
}

void RevisionFollower::wait_for_whole_networks(MonotonicTime now) {
    if (!split_wait_) return;
    split_wait_->due_max = std::min(split_wait_->due_max, now + kSplitWaitMax);
    if (std::exchange(split_wait_->has_news, false)) {
        split_wait_->due = std::min(now + kSplitWait, split_wait_->due_max);
    }
    if (now < split_wait_->due) return;
    split_wait_.reset();
    uses_due_ = {};
    if (const auto adopted = adopt(configs_, newest_); !adopted) refuse(adopted.error());
}

void RevisionFollower::hear_of_change() {
    if (fetch_wait_s() != 0) look_due_ = {};
}

Result<void> RevisionFollower::look() {
    const auto head = within_memory([&] {
        return read_state(store_, newest_).and_then([&](const StatePtr& read) {
            return catch_up(read);
        });
    });
    const std::string error = head ? "" : head.error().message;
    if (std::exchange(read_error_, error) != error) {
        if (head) {
            log_.info(LogTopic::Database, "LEASEHOLD_CONFIG_DB_RESUMED",
                      "the configuration database answers again");
        } else {
            log_.warn(LogTopic::Database, "LEASEHOLD_CONFIG_DB_FAILED",
                      "cannot read the configuration database: " + error +
                          "; this frontend keeps revision " + std::to_string(revision().number) +
                          ", and retries");
        }
    }
    if (!head) look_due_ = {};
    return head;
}

Result<void> RevisionFollower::catch_up(const StatePtr& read) {
    const std::uint64_t lost_before = memory_.loss() == nullptr ? 0 : memory_.loss()->revision;
    const auto caught_up = memory_.catch_up(newest_, read, *configs_.merged_from->file, compile_);
    if (!caught_up) return std::unexpected(caught_up.error());
    log_repair(*caught_up, lost_before);
    const StatePtr& state = caught_up->state;
    if (newest_ != nullptr && state->revision.is_same(newest_->revision)) return {};
    if (started_ && !caught_up->has_failed_over && state->revision.number <= revision().number &&
        !state->revision.is_same(revision())) {
        const ConfigObjects& served = configs_.merged_from->state->objects;
        const std::string names = first_names(changes_between(state->objects, served));
        log_.warn(LogTopic::Server, "DHCP4_CONFIG_NOTE",
                  "the configuration database has lost revision " +
                      std::to_string(revision().number) + ", probably by a restore" +
                      (names.empty() ? "" : ", which changes " + names) +
                      ": import the configuration again if you need it");
    }
    consider(state);
    return {};
}

void RevisionFollower::log_repair(const CaughtUp& caught_up, std::uint64_t lost_before) {
    if (!caught_up.rewritten.empty()) {
        log_.warn(LogTopic::Database, "LEASEHOLD_CONFIG_REVISION_RESTORED",
                  "a failover has lost " + counted(caught_up.rewritten.size(), "revision") +
                      ", which this frontend has written again; the last was " +
                      described(caught_up.rewritten.back()));
    }
    const RevisionLoss* loss = memory_.loss();
    if (loss != nullptr && loss->revision != lost_before) {
        loss_ends_.reset();
        uses_due_ = {};
        log_.error(LogTopic::Database, "LEASEHOLD_CONFIG_REVISION_LOST", loss_text());
    } else if (loss == nullptr && lost_before != 0) {
        log_.info(LogTopic::Database, "LEASEHOLD_CONFIG_REVISION_RESTORED",
                  "all objects of the lost revision " + std::to_string(lost_before) +
                      " have been written again");
    }
}

std::string RevisionFollower::loss_text() const {
    const RevisionLoss* loss = memory_.loss();
    if (loss == nullptr) return "";
    return storable_remark(
        "a failover has lost the change of " + first_names(loss->objects) + " (revision " +
            std::to_string(loss->revision) +
            "). Make it again, or send this frontend config-reload to accept the loss. It could "
            "not be repeated: " +
            loss->why,
        kRemarkMax);
}

Result<void> RevisionFollower::follow(const StatePtr& state) {
    if (state->revision.number > newest_->revision.number) {
        if (auto considered = catch_up(state); !considered) return considered;
    } else if (!state->revision.is_same(newest_->revision)) {
        // Either a later revision came first, or the database was restored.
        if (auto looked = look(); !looked) return looked;
    }
    return refusal_.empty() ? Result<void>() : fail(refusal_);
}

void RevisionFollower::consider(const StatePtr& state) {
    newest_ = state;
    refusal_.clear();
    uses_due_ = {};
    const bool is_older = started_ && state->revision.number <= revision().number;
    if (started_ && !is_older && splits_network(configs_, *state)) {
        split_wait_ = split_wait_.value_or(SplitWait{});
        split_wait_->has_news = true;
        return;
    }
    split_wait_.reset();
    // The tables are empty for a moment during some restores. All subnets would vanish meanwhile.
    if (state->revision.number == 0 && revision().number != 0) {
        return refuse(
            {"the database has lost all its revisions: import the configuration again "
             "with `leasehold-admin config import`"});
    }
    if (const auto adopted = adopt(configs_, state); !adopted) refuse(adopted.error());
}

void RevisionFollower::refuse(const Error& error) {
    refusal_ = storable_remark(error.message, kRemarkMax);
    is_stopping_ = error.kind == Error::Kind::Stopping;
    if (is_stopping_) return;
    ++refusals_;
    log_.error(LogTopic::Server, "LEASEHOLD_CONFIG_REVISION_REFUSED",
               "cannot load " + described(newest_->revision) + ": " + refusal_ +
                   (started_ ? "; this frontend keeps revision " + std::to_string(revision().number)
                             : ""));
}

Result<void> RevisionFollower::adopt(const Configs& base, const StatePtr& state) {
    const auto loaded = within_memory([&] { return with_revision(base, state, compile_); });
    if (!loaded) return std::unexpected(loaded.error());
    if (started_) {
        auto switched = within_memory([&] { return switch_to_(loaded->configs); });
        if (!switched) return switched;
    }
    const bool is_compiled = loaded->configs.written != base.written;
    const bool has_effect = !started_ || loaded->configs.written != configs_.written;
    const bool is_other = !started_ || !state->revision.is_same(revision());
    const MergedFrom& from = *loaded->configs.merged_from;
    const bool has_new_file =
        !started_ || (from.file != configs_.merged_from->file && !from.file_is_edited);
    configs_ = loaded->configs;
    started_ = true;
    if (is_compiled) log_new_notes(loaded->notes);
    if (has_new_file) (void)has_memory_for([this] { log_overridden_settings(); });
    if (has_new_file) log_unknown_tags();
    if (is_other) {
        log_.info(LogTopic::Server, "LEASEHOLD_CONFIG_REVISION",
                  "serves " + described(state->revision) +
                      (has_effect ? "" : ", which changes nothing for this frontend"));
    }
    return {};
}

void RevisionFollower::log_new_notes(const std::vector<ConfigProblem>& notes) {
    const std::set<std::string> before = std::exchange(notes_, {});
    for (const ConfigProblem& note : notes) {
        const std::string& text = *notes_.insert(text_of_merged(note)).first;
        if (before.contains(text)) continue;
        log_.write(LogTopic::Server, note.is_warning ? LogSeverity::Warn : LogSeverity::Info,
                   "DHCP4_CONFIG_NOTE", text);
    }
}

void RevisionFollower::log_overridden_settings() const {
    const std::vector<ObjectKey> keys = overridden_in_file(configs_);
    if (keys.empty()) return;
    log_.warn(LogTopic::Server, "DHCP4_CONFIG_NOTE",
              "the configuration database overrides " + counted(keys.size(), "setting") +
                  " of the file, such as " + keys.front().text() +
                  ": make such changes in the database. Before you remove a subnet from the "
                  "file, move its reservations, which still apply");
}

void RevisionFollower::log_unknown_tags() const {
    const ConfigState& state = *configs_.merged_from->state;
    for (const auto& [family, tag] : tags_in_use(configs_)) {
        const ObjectKey server{family, ObjectKind::Server, tag};
        if (tag.empty() || tag == kAllServers || state.objects.contains(server)) continue;
        log_.warn(LogTopic::Server, "DHCP4_CONFIG_NOTE",
                  "the configuration database has no " + server.text() +
                      ", so this frontend gets only the objects for all: check its server-tag");
    }
}

Result<void> RevisionFollower::replace_file(const Configs& file, bool file_is_edited) {
    const Configs base = without_revision(file, file_is_edited);
    const StatePtr in_use = configs_.merged_from->state;
    const bool retries = !refusal_.empty() && newest_->revision.number != 0;
    const auto with_newest = retries ? adopt(base, newest_) : Result<void>();
    if (retries && with_newest) {
        refusal_.clear();
    } else if (const auto with_old = adopt(base, in_use); !with_old) {
        return fail("with revision " + std::to_string(in_use->revision.number) + ": " +
                    with_old.error().message);
    } else if (retries) {
        refuse(with_newest.error());
    }
    if (!file_is_edited) memory_.forget_loss();
    // The tags or the fetch time may have changed. As in Kea, a reload also reads the database.
    look_due_ = uses_due_ = {};
    return {};
}

ConfigUse RevisionFollower::own_use() const {
    ConfigUse use{name_};
    for (const auto& [family, tag] : tags_in_use(configs_)) {
        (family == Family::V4 ? use.tag4 : use.tag6) = tag.empty() ? kAllServers : tag;
    }
    use.revision = revision().number;
    if (!refusal_.empty() && !is_stopping_) {
        use.refused = newest_->revision.number;
        use.error = refusal_;
    } else {
        use.error = loss_text();
    }
    return use;
}

ServedRevision RevisionFollower::served() const { return served_by(own_use()); }

std::map<std::string, ServedRevision> RevisionFollower::cluster() const {
    std::map<std::string, ServedRevision> all = {{name_, served()}};
    for (const ConfigUse& use : uses_) all.emplace(use.frontend, served_by(use));
    return all;
}

std::string RevisionFollower::unserved_subnets() const {
    if (newest_ == nullptr || uses_.empty()) return "";
    const std::map<std::string, ServedRevision> all = cluster();
    for (const Family family : {Family::V4, Family::V6}) {
        const auto follows = [&](const auto& one) { return one.second.tags.contains(family); };
        if (std::ranges::any_of(all, follows)) continue;
        const ObjectRange subnets = objects_of(newest_->objects, family, ObjectKind::Subnet);
        if (subnets.empty()) continue;
        const auto count = static_cast<std::size_t>(std::distance(subnets.begin(), subnets.end()));
        return "nobody serves the database's " +
               counted(count, numbered("IPv", family) + " subnet") +
               ", because no frontend has config-control in " + numbered("Dhcp", family) +
               ". Add it there, or delete the subnets";
    }
    return "";
}

/// Compares with the stored row instead of the last write, which a restore may have undone.
Result<void> RevisionFollower::update_uses(MonotonicTime now) {
    auto uses = store_.uses();
    if (!uses) return std::unexpected(uses.error());
    uses_ = std::move(*uses);
    const ConfigUse own = own_use();
    const bool is_stored =
        std::ranges::any_of(uses_, [&](const ConfigUse& use) { return is_same_use(use, own); });
    if (is_stored && now < renewal_due_) return {};
    return store_.report(own).transform([&] { renewal_due_ = now + kUseRenewed; });
}

Result<void> RevisionFollower::forget_old_revisions(MonotonicTime now) {
    for (unsigned i = 0; i < kForgottenAtOnce && forgetting_due_ <= now; ++i) {
        const auto forgotten = store_.forget_oldest(kRevisionKept);
        if (!forgotten) return std::unexpected(forgotten.error());
        if (!*forgotten) forgetting_due_ = now + kForgettingPause;
    }
    return {};
}

}  // namespace leasehold
