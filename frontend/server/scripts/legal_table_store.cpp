// The legal log in the table `logs` of a database that kea-admin has initialised.

#include <utility>

#include "base/escape.h"
#include "server/runtime/clock.h"
#include "server/scripts/legal_store.h"
#include "store/events/legal_log_statements.h"
#include "store/open/session_factory.h"
#include "store/servers/shared_database.h"

namespace leasehold {
namespace {

/// The entry as valid UTF-8 that fits into MySQL's type TEXT.
std::string column_text(const LegalEntry& entry) {
    constexpr std::size_t kSizeMax = 60'000;
    std::string text;
    for (const std::string& line : entry.lines) text += line + "\n";
    text.pop_back();
    return text.size() <= kSizeMax && is_storable_text(text) ? text : escaped_line(text, kSizeMax);
}

class LegalTable : public LegalStore {
  public:
    explicit LegalTable(DatabaseConfig database) : database_(std::move(database)) {}

    /// Writes the entries in one transaction.
    Delivery write(std::span<const LegalEntry> entries) override {
        if (session_ == nullptr || !session_->connected()) {
            auto session = open_session(database_);
            if (!session) return {Delivery::Kind::Away, 0, session.error().message};
            session_ = std::move(*session);
        }
        std::vector<std::string> texts;
        std::vector<BoundStatement> steps;
        texts.reserve(entries.size());  // the steps point into them
        steps.reserve(entries.size());
        for (const LegalEntry& entry : entries) {
            const std::string_view text = texts.emplace_back(column_text(entry));
            steps.push_back(
                {&statements::kLegalLogInsert,
                 {Argument::scalar(entry.at.us), Argument::scalar(std::string_view(entry.address)),
                  Argument::scalar(text)}});
        }
        session_->set_deadline(Session::Deadline::clock::now() + to_chrono(seconds(4)));
        const auto written = session_->run_together(steps);
        if (written) return {Delivery::Kind::Done, entries.size()};
        const bool refused = written.error().kind == SessionError::Kind::Refused;
        return {refused ? Delivery::Kind::Rejected : Delivery::Kind::Away, 0,
                "cannot write to the table logs of the database " + database_.name + ": " +
                    written.error().message};
    }

  private:
    const DatabaseConfig database_;
    std::unique_ptr<Session> session_;
};

}  // namespace

std::unique_ptr<LegalStore> make_legal_table(const LegalLogSettings& settings,
                                             const std::string& frontend) {
    return std::make_unique<LegalTable>(
        SharedDatabase(frontend).named(settings.database, "legal log"));
}

}  // namespace leasehold
