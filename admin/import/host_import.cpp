#include "admin/import/host_import.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <ranges>

#include "store/hosts/host_row.h"
#include "store/hosts/host_statements.h"

namespace leasehold {
namespace {

/// One of our tables, each of which begins with whom a row is for, and where.
struct HostTable {
    std::span<const std::string_view> columns;
    const Statement& find;
    const Statement& insert;

    std::size_t column(std::string_view name) const {
        return static_cast<std::size_t>(std::ranges::find(columns, name) - columns.begin());
    }
    /// The key of the table, in words.
    std::string key_of(const HostTexts& host) const {
        const std::string key = *host[column("identifier_type")] + " " +
                                *host[column("identifier")] + " in subnet " +
                                *host[column("subnet_id")];
        const std::size_t number = column("number");
        return number == columns.size() || host[number] == "1" ? key
                                                               : key + ", number " + *host[number];
    }
};

const HostTable& table_of(Family family) {
    static const HostTable kV4{kHostColumns, statements::kReservations, statements::kReserve};
    static const HostTable kV6{kHostColumns6, statements::kReservations6, statements::kReserve6};
    return family == Family::V4 ? kV4 : kV6;
}

bool is_number(std::string_view column) {
    constexpr std::string_view kNumbers[] = {"subnet_id", "number", "prefix_len",
                                             "excluded_prefix_len"};
    return std::ranges::find(kNumbers, column) != std::end(kNumbers);
}

HostTexts texts_of(const Row& row) {
    HostTexts texts(row.size());
    for (std::size_t i = 0; i < texts.size(); ++i) {
        if (const auto* number = std::get_if<std::int64_t>(&row[i])) {
            texts[i] = std::to_string(*number);
        } else if (const auto* text = std::get_if<std::string>(&row[i])) {
            texts[i] = *text;
        }
    }
    return texts;
}

Row row_of(const HostTable& table, const HostTexts& texts) {
    Row row(texts.size());
    for (std::size_t i = 0; i < texts.size(); ++i) {
        if (!texts[i]) continue;
        row[i] =
            is_number(table.columns[i]) ? Cell(std::int64_t{std::stoll(*texts[i])}) : *texts[i];
    }
    return row;
}

/// The rows that stand where some of the source's would go, by key, and who has an address.
class Here {
  public:
    explicit Here(const HostTable& table) : table_(table) {}

    static Result<Here> read(Session& session, const HostTable& table,
                             std::span<const SourceHost> hosts) {
        std::vector<Argument> lists(3, Argument::list({}));
        for (const SourceHost& host : hosts) {
            const HostTexts& texts = host.columns;
            lists[0].values.emplace_back(std::string_view(*texts[table.column("identifier")]));
            lists[1].values.emplace_back(std::stoll(*texts[table.column("subnet_id")]));
            if (const auto& address = texts[table.column("address")])
                lists[2].values.emplace_back(std::string_view(*address));
        }
        const auto answer = session.run(table.find, lists);
        if (!answer) return fail(answer.error().message);
        Here here(table);
        for (const Row& row : answer->rows) {
            const HostTexts texts = texts_of(row);
            here.rows_.emplace(table.key_of(texts), texts);
            if (texts[table.column("address")]) {
                here.holders_.emplace(here.place_of(texts), table.key_of(texts));
            }
        }
        return here;
    }

    const HostTexts* find(const HostTexts& host) const {
        const auto found = rows_.find(table_.key_of(host));
        return found == rows_.end() ? nullptr : &found->second;
    }
    /// "" if nobody has its address.
    std::string holder(const HostTexts& host) const {
        const auto found =
            host[table_.column("address")] ? holders_.find(place_of(host)) : holders_.end();
        return found == holders_.end() ? "" : found->second;
    }

  private:
    std::string place_of(const HostTexts& host) const {
        return *host[table_.column("address")] + " " + *host[table_.column("subnet_id")];
    }

    const HostTable& table_;
    std::map<std::string, HostTexts> rows_;
    std::map<std::string, std::string> holders_;
};

/// What is in another way here than at the other server, column by column; "" if nothing is.
std::string difference(const HostTable& table, const HostTexts& here, const HostTexts& there,
                       std::string_view server) {
    std::string all;
    for (std::size_t i = 0; i < there.size(); ++i) {
        if (here[i] == there[i]) continue;
        all += (all.empty() ? "" : "; ") + std::string(table.columns[i]) + " is " +
               here[i].value_or("NULL") + ", " + std::string(server) + " has " +
               there[i].value_or("NULL");
    }
    return all;
}

/// All of them, or none.
SessionResult<Answer> insert(Session& session, const HostTable& table,
                             std::span<const SourceHost> hosts) {
    std::vector<Argument> lists(table.columns.size() + 1, Argument::list({}));
    for (const SourceHost& host : hosts) {
        for (std::size_t i = 0; i < host.columns.size(); ++i) {
            const std::optional<std::string>& text = host.columns[i];
            Scalar& value = lists[i].values.emplace_back();
            if (!text) continue;
            if (is_number(table.columns[i])) {
                value = std::int64_t{std::stoll(*text)};
            } else {
                value = std::string_view(*text);
            }
        }
        lists.back().values.push_back(host.shares_address ? Scalar() : Scalar(std::int64_t{1}));
    }
    return session.run(table.insert, lists);
}

class HostImport {
  public:
    /// With `tried` it writes nothing, and passes on the reservations that it would add.
    HostImport(Session& session, std::string_view server, const HostVisitor* tried = nullptr)
        : session_(session), server_(server), tried_(tried) {}

    Result<HostReport> run(HostSource& source) {
        for (;;) {
            auto page = source.next_page();
            if (!page) return std::unexpected(page.error());
            if (page->empty()) return std::move(report_);
            if (auto done = bring(*page); !done) return std::unexpected(done.error());
        }
    }

  private:
    Result<void> bring(const std::vector<SourceHost>& page) {
        report_.read += page.size();
        for (const Family family : {Family::V4, Family::V6}) {
            std::vector<SourceHost> some;
            std::ranges::copy_if(page, std::back_inserter(some),
                                 [&](const SourceHost& host) { return host.family == family; });
            if (auto done = bring(table_of(family), std::move(some)); !done) return done;
        }
        return {};
    }

    Result<void> bring(const HostTable& table, std::vector<SourceHost> page) {
        if (page.empty()) return {};
        const auto here = Here::read(session_, table, page);
        if (!here) return std::unexpected(here.error());
        std::erase_if(page, [&](const SourceHost& host) { return stands(*here, host); });
        if (tried_ != nullptr) {
            for (const SourceHost& host : page) try_alone(table, *here, host);
            return {};
        }
        // Together, unless one of them is refused.
        if (page.empty() || insert(session_, table, page)) {
            report_.added += page.size();
            return {};
        }
        for (const SourceHost& host : page)
            if (auto done = insert_alone(table, host); !done) return done;
        return {};
    }

    /// True: there is a row for it; whether it is the same is told.
    bool stands(const Here& here, const SourceHost& host) {
        const HostTexts* row = here.find(host.columns);
        if (row == nullptr) return false;
        const std::string differs = difference(table_of(host.family), *row, host.columns, server_);
        if (differs.empty()) {
            ++report_.kept;
        } else {
            miss(host, "has another reservation here, which stays: " + differs);
        }
        return true;
    }

    void miss(const SourceHost& host, const std::string& why) {
        report_.missing.push_back(table_of(host.family).key_of(host.columns) + " " + why);
    }

    static std::string wants_taken(const HostTable& table, const SourceHost& host,
                                   const std::string& holder) {
        return "wants " + *host.columns[table.column("address")] + ", which is reserved for " +
               holder + " here";
    }

    void try_alone(const HostTable& table, const Here& here, const SourceHost& host) {
        if (const std::string holder = here.holder(host.columns);
            !holder.empty() && !host.shares_address) {
            miss(host, wants_taken(table, host, holder));
            return;
        }
        ++report_.added;
        const OptionSchema standard({}, nullptr, host.family);
        const auto read = read_host(row_of(table, host.columns), standard, /*with_options=*/false);
        if (read) (*tried_)(read->reservation);
    }

    Result<void> insert_alone(const HostTable& table, const SourceHost& host) {
        if (!session_.connected()) {
            if (auto again = session_.connect(); !again) return fail(again.error().message);
        }
        const auto done = insert(session_, table, {&host, 1});
        if (done) {
            ++report_.added;
            return {};
        }
        const SessionError::Kind kind = done.error().kind;
        if (kind != SessionError::Kind::Refused && kind != SessionError::Kind::Retry)
            return fail(done.error().message);
        const auto here = Here::read(session_, table, {&host, 1});
        if (!here) return std::unexpected(here.error());
        if (stands(*here, host)) return {};
        const std::string holder = here->holder(host.columns);
        miss(host, holder.empty() ? "is refused by the database: " + done.error().message
                                  : wants_taken(table, host, holder));
        return {};
    }

    Session& session_;
    std::string_view server_;
    const HostVisitor* tried_;
    HostReport report_;
};

}  // namespace

std::string HostReport::text() const {
    std::string all = "Reservations: " + std::to_string(read) + " read, " + std::to_string(added) +
                      " added, " + std::to_string(kept) + " here already, " +
                      std::to_string(missing.size()) + " missing\n";
    for (const std::string& one : missing) all += "MISSING: " + one + "\n";
    return all;
}

Result<HostReport> import_hosts(HostSource& source, Session& session) {
    return HostImport(session, source.server()).run(source);
}

Result<HostReport> try_hosts(HostSource& source, Session& session, const HostVisitor& added) {
    return HostImport(session, source.server(), &added).run(source);
}

}  // namespace leasehold
