#include "store/revisions/history.h"

#include <limits>
#include <utility>

#include "base/bytes.h"
#include "config/document/secrets.h"

namespace leasehold {
namespace {

constexpr unsigned kRacesMax = 50;
constexpr std::uint64_t kNewestRevision = std::numeric_limits<std::int64_t>::max();

/// The newest revision up to this number, or the revision 0.
Result<Revision> revision_up_to(ConfigStore& store, std::uint64_t number) {
    return store.revisions(number, 1).transform([](const std::vector<Revision>& found) {
        return found.empty() ? Revision{} : found.front();
    });
}

/// nullptr: `from` or `to` has vanished meanwhile, so the changes may be incomplete.
Result<StatePtr> advance_state(ConfigStore& store, const ConfigState& from, const Revision& to) {
    const auto changes = store.changes(from.revision.number, to.number);
    if (!changes) return std::unexpected(changes.error());
    for (const Revision* revision : {&from.revision, &to}) {
        const auto exists = still_exists(store, *revision);
        if (!exists) return std::unexpected(exists.error());
        if (!*exists) return nullptr;
    }
    // Every revision changes an object, but a restore may fill the tables one after the other.
    if (to.number > from.revision.number && changes->empty()) {
        return fail("the objects of revision " + std::to_string(to.number) +
                    " are missing: is a restore still running?");
    }
    auto state = std::make_shared<ConfigState>(ConfigState{to, from.objects});
    apply_changes(state->objects, *changes);
    return state;
}

}  // namespace

std::string storable_remark(std::string_view text, std::size_t size_max) {
    constexpr std::size_t kCharacterMax = 4;
    std::string remark;
    while (!text.empty()) {
        std::size_t size = 1;
        while (size <= kCharacterMax && !is_storable_text(text.substr(0, size))) ++size;
        const bool is_valid = size <= kCharacterMax;
        const std::string_view character = is_valid ? text.substr(0, size) : "?";
        if (remark.size() + character.size() > size_max) break;
        remark += character;
        text.remove_prefix(character.size());
    }
    return remark;
}

std::string shown_comment(const Revision& revision) {
    const std::string& comment = revision.comment;
    std::string shown;
    std::size_t done = 0;
    for (const std::string_view secret : secrets_in_value(comment)) {
        const auto at = static_cast<std::size_t>(secret.data() - comment.data());
        shown.append(comment, done, at - done).append(kHiddenSecret);
        done = at + secret.size();
    }
    return shown.append(comment, done);
}

Result<Revision> read_head(ConfigStore& store) { return revision_up_to(store, kNewestRevision); }

Result<bool> still_exists(ConfigStore& store, const Revision& revision) {
    return revision_up_to(store, revision.number).transform([&](const Revision& found) {
        return found.is_same(revision);
    });
}

Result<StatePtr> read_state(ConfigStore& store, const StatePtr& known,
                            std::optional<std::uint64_t> number) {
    const auto wanted =
        revision_up_to(store, std::min(number.value_or(kNewestRevision), kNewestRevision));
    if (!wanted) return std::unexpected(wanted.error());
    if (number && wanted->number != *number) {
        return fail("the database has no revision " + std::to_string(*number) +
                    ": `leasehold-admin config log` lists those that it has");
    }
    if (known != nullptr && known->revision.is_same(*wanted)) return known;
    if (known != nullptr && known->revision.number < wanted->number) {
        auto state = advance_state(store, *known, *wanted);
        if (!state || *state != nullptr) return state;
    }
    auto state = advance_state(store, {}, *wanted);
    if (!state || *state != nullptr) return state;
    return fail("revision " + std::to_string(wanted->number) +
                " was removed from the database while it was read: try again");
}

Result<ChangeResult> write_change(ConfigStore& store, StatePtr known, const ChangeRequest& request,
                                  const EditObjects& edit, const ConfigTree& file,
                                  const CompileTree& compile) {
    using enum ChangeResult::Kind;
    for (unsigned races = 0; races < kRacesMax; ++races) {
        const auto head = read_state(store, known);
        if (!head) return std::unexpected(head.error());
        // A revision with this one change would replace the configuration that frontends still
        // have.
        if (known != nullptr && known->revision.number != 0 && (*head)->revision.number == 0) {
            return fail(
                "the database has lost all its revisions, so nothing was written: restore it, or "
                "run `leasehold-admin config import`");
        }
        known = *head;
        const Revision& base = known->revision;
        if (request.base && *request.base != base.number)
            return ChangeResult{Outdated, known, known};
        Draft draft(known->objects);
        if (auto edited = edit(draft, *known); !edited) return std::unexpected(edited.error());
        if (draft.changes().empty()) return ChangeResult{Unchanged, known, known};
        auto findings = check_change(file, known->objects, draft, compile);
        if (!findings && request.on_invalid) request.on_invalid(findings.error());
        if (!findings) return std::unexpected(findings.error());
        if (request.review) {
            const auto accepted = request.review(known->objects, draft.objects());
            if (!accepted) return std::unexpected(accepted.error());
        }
        ChangeResult result{Checked, known, known, draft.changes(), std::move(*findings)};
        if (request.dry_run) return result;
        Revision revision{base.number + 1,
                          request.write_id & kNewestRevision,
                          {},
                          storable_remark(request.author, kAuthorMax),
                          storable_remark(request.comment, kRemarkMax)};
        const auto written = store.append(base, revision, result.changes);
        if (!written) return std::unexpected(written.error());
        if (!*written) continue;
        // The revision exists, so a failure to read its time must not be reported as an error.
        const auto stored = revision_up_to(store, revision.number);
        if (stored && stored->is_same(revision)) revision = *stored;
        auto after = std::make_shared<ConfigState>(ConfigState{revision, draft.objects()});
        for (const auto& [key, object] : result.changes) {
            if (object == nullptr) continue;
            after->objects[key] = std::make_shared<const ConfigObject>(
                ConfigObject{object->tags, object->body, revision.number});
        }
        result.kind = Written;
        result.after = std::move(after);
        return result;
    }
    return fail(
        "other writers kept changing the configuration, and nothing was written: try again");
}

}  // namespace leasehold
