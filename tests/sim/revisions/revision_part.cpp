#include "revisions/revision_part.h"

#include <algorithm>
#include <utility>

#include "domain/settings/log_settings.h"
#include "node.h"

namespace leasehold::sim {
namespace {

/// All runs share it.
const Log& silent_follower_log() {
    static const Log kLog = [] {
        LoggerConfig none;
        none.name = "kea-dhcp4";
        none.severity = LogSeverity::None;
        return std::move(Log::open({none}, false).value());
    }();
    return kLog;
}

}  // namespace

RevisionPart::RevisionPart(const Surroundings& around, Process& process, Random random,
                           unsigned frontend, std::function<void(const Configs&)> serve)
    : around_(around),
      world_(*around.revisions),
      process_(process),
      name_("f" + std::to_string(frontend)),
      serve_(std::move(serve)),
      follower_store_(open_store(random.split(), following_, true)),
      writer_store_(open_store(random.split(), writing_, false)),
      follower_(follower_store_,
                {name_, world_.file_of(frontend),
                 [this](ConfigTree tree) { return world_.compile_shared(std::move(tree)); },
                 [this](const Configs& configs) {
                     switch_to(configs);
                     return Result<void>();
                 }},
                silent_follower_log()) {
    batch_.has_own_tag = world_.has_own_tag(frontend);
    following_ = std::make_shared<Fiber>([this](Fiber& fiber) { keep_following(fiber); });
    writing_ = std::make_shared<Fiber>([this](Fiber& fiber) { keep_writing(fiber); });
    following_->resume();
}

RevisionPart::~RevisionPart() {
    writing_.reset();
    following_.reset();
    end_batch();
    world_.history().change_use(revision_, 0);
}

SimConfigStore RevisionPart::open_store(Random random, const std::shared_ptr<Fiber>& fiber,
                                        bool follows) {
    return {world_, around_.database,
            SimSession(around_.database, process_, random, around_.scenario, fiber, [](bool) {}),
            around_.counts, follows && world_.broken_part() == RevisionBreak::Read};
}

void RevisionPart::keep_following(Fiber& fiber) {
    while (!follower_.start() && follower_.refusals() == 0) process_.sleep(fiber, seconds(1));
    if (follower_.refusals() == 0) switch_to(follower_.configs());
    while (follower_.refusals() == 0) {
        if (written_ != nullptr) (void)follower_.follow(std::exchange(written_, nullptr));
        if (std::exchange(heard_of_change_, false)) follower_.hear_of_change();
        const Duration wait = follower_.tick(process_.clock());
        if (written_ != nullptr || heard_of_change_) continue;
        process_.after(std::max(wait, Duration{}), [this, nap = ++naps_] {
            if (nap == naps_ && napping_) following_->resume();
        });
        napping_ = true;
        fiber.wait();
        napping_ = false;
    }
    // All frontends have the writer's file, apart from the tag, so each revision must load.
    around_.oracle.broken("revisions: " + name_ + " refuses one: " + follower_.served().error);
}

void RevisionPart::wake_follower() {
    process_.after(Duration{}, [this] {
        if (napping_) following_->resume();
    });
}

void RevisionPart::hear_of_change() {
    around_.counts.add("revisions told by gossip");
    heard_of_change_ = true;
    wake_follower();
}

void RevisionPart::switch_to(const Configs& configs) {
    const std::uint64_t next = configs.merged_from->state->revision.number;
    around_.cluster.tell(name_ + " serves revision " + std::to_string(next));
    if (next <= revision_) {
        around_.oracle.broken("revisions: " + name_ + " goes back to " + std::to_string(next));
    }
    if (revision_ != 0 && next > revision_ + 1) around_.counts.add("revisions skipped");
    if (batch_.revision != 0) around_.counts.add("switches during a batch");
    world_.history().change_use(std::exchange(revision_, next), next);
    serve_(configs);
}

void RevisionPart::begin_batch() {
    world_.history().change_use(std::exchange(batch_.revision, revision_), revision_);
    batch_.began_at = process_.timeline().now();
}

void RevisionPart::end_batch() {
    world_.history().change_use(std::exchange(batch_.revision, 0), 0);
}

void RevisionPart::write(const PlanEdit& edit) {
    if (revision_ == 0 || edit_) return;
    edit_ = edit;
    process_.wake([this] { writing_->resume(); });
}

void RevisionPart::keep_writing(Fiber& fiber) {
    for (;;) {
        write_now(edit_.value());
        edit_.reset();
        fiber.wait();
    }
}

void RevisionPart::write_now(const PlanEdit& edit) {
    bool is_wrong = false;
    const auto edit_objects = [&](Draft& draft, const ConfigState& base) {
        const SitePlan& before = world_.history().at(base.revision.number);
        SitePlan after = before;
        apply_edit(edit, after);
        is_wrong = after.is_wrong();
        // Writing all objects would repair the ones that an earlier fault has damaged.
        for (const auto& [key, object] :
             changes_between(planned_objects(before), planned_objects(after))) {
            draft.put(key, object);
        }
        return Result<void>();
    };
    const auto compile = [this](ConfigTree tree) {
        const bool checks = world_.broken_part() != RevisionBreak::Check;
        return checks ? compile_config(std::move(tree)) : LoadedConfig{};
    };
    const std::shared_ptr<const MergedFrom> from = follower_.configs().merged_from;
    const std::uint64_t failures = writer_store_.failures();
    const auto result = write_change(writer_store_, from->state, {name_, "", edit.number},
                                     edit_objects, *from->file, compile);
    if (result && result->kind == ChangeResult::Kind::Written) {
        world_.acknowledged(result->after->revision);
        written_ = result->after;
        wake_follower();
    } else if (!result && writer_store_.failures() == failures) {
        around_.counts.add("wrong changes refused");
        if (is_wrong) return;
        around_.oracle.broken("revisions: a valid change was refused: " + result.error().message);
    }
}

void RevisionPart::check_newest() {
    world_.check_frontend(name_, *follower_.configs().merged_from->state);
}

}  // namespace leasehold::sim
