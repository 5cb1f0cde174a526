#include "store/hosts/sql_host_store.h"

#include <algorithm>
#include <ranges>

#include "domain/clients/hosts.h"
#include "domain/overlap.h"
#include "store/cells.h"
#include "store/hosts/host_row.h"
#include "store/hosts/host_statements.h"
#include "store/hosts/prefix_texts.h"

namespace leasehold {
namespace {

/// Bounds the statement's parameters, and the work of matching each row with each question.
constexpr std::size_t kHostQuestionsAtOnce = 64;
/// Each prefix takes up to 129 addresses and five ranges, and SQLite allows 1,000 conditions.
constexpr std::size_t kHostPrefixesAtOnce = 128;

template <class Values>
void make_unique_values(Values& values) {
    std::ranges::sort(values);
    values.erase(std::unique(values.begin(), values.end()), values.end());
}

/// The parameters of kReservations for a whole batch, with the texts that they look at.
class Asked {
  public:
    explicit Asked(std::span<const HostQuestion> questions) {
        for (const HostQuestion& question : questions) {
            if (question.empty()) continue;
            for (const HostIdentifier& identifier : question.identifiers) {
                identifiers_.push_back(stored_identifier(identifier));
            }
            for (const Ip& address : question.addresses) {
                // read_rows_near() reads the first address of each prefix.
                if (std::ranges::contains(question.prefixes, address, &Prefix::address)) continue;
                addresses_.push_back(address.text());
            }
            subnets_.insert(subnets_.end(), question.subnet_ids.begin(), question.subnet_ids.end());
        }
        make_unique_values(identifiers_);
        make_unique_values(addresses_);
        make_unique_values(subnets_);
    }

    bool nothing() const { return identifiers_.empty() && addresses_.empty(); }
    std::vector<Argument> arguments() const {
        std::vector<Argument> lists(3, Argument::list({}));
        for (const std::string& text : identifiers_) lists[0].values.emplace_back(text);
        for (const std::uint32_t id : subnets_) lists[1].values.emplace_back(std::int64_t{id});
        for (const std::string& text : addresses_) lists[2].values.emplace_back(text);
        return lists;
    }

  private:
    std::vector<std::string> identifiers_, addresses_;
    std::vector<std::uint32_t> subnets_;
};

/// Reads the rows that may overlap these prefixes: a larger prefix begins at one of few addresses,
/// and a smaller one lies in their range.
Result<std::vector<Row>> read_rows_near(Database& database, std::span<const Prefix> prefixes) {
    const bool compares_addresses = database.session().dialect() == Dialect::Postgres;
    std::vector<Ip> starts;
    std::vector<TextRange> ranges;
    for (const Prefix& prefix : prefixes) {
        starts.push_back(prefix.address);
        for (const Prefix& larger : prefixes_around(prefix)) starts.push_back(larger.address);
        if (prefix.length == 128) continue;
        if (compares_addresses) {
            ranges.push_back({prefix.first().text(), prefix.last().text()});
        } else {
            ranges.append_range(text_ranges_of(prefix));
        }
    }
    make_unique_values(starts);
    const auto addresses =
        starts | std::views::transform(&Ip::text) | std::ranges::to<std::vector>();
    std::vector<Argument> lists(3, Argument::list({}));
    for (const std::string& text : addresses) lists[0].values.emplace_back(text);
    for (const TextRange& range : ranges) {
        lists[1].values.emplace_back(range.first);
        lists[2].values.emplace_back(range.last);
    }
    auto answer = database.run(statements::kReservationsNear6, lists);
    if (!answer) return std::unexpected(answer.error());
    return std::move(answer->rows);
}

/// The rows that may answer these questions. A row may come more than once.
Result<std::vector<Row>> read_host_rows(Database& database, Family family,
                                        std::span<const HostQuestion> questions) {
    std::vector<Row> rows;
    if (const Asked asked(questions); !asked.nothing()) {
        auto answer = database.run(
            family == Family::V4 ? statements::kReservations : statements::kReservations6,
            asked.arguments());
        if (!answer) return std::unexpected(answer.error());
        rows = std::move(answer->rows);
    }
    std::vector<Prefix> prefixes;
    for (const HostQuestion& question : questions) prefixes.append_range(question.prefixes);
    for (const auto some : std::views::chunk(prefixes, kHostPrefixesAtOnce)) {
        auto near = read_rows_near(database, some);
        if (!near) return near;
        rows.append_range(std::views::as_rvalue(*near));
    }
    return rows;
}

/// As in the file, a prefix that contains its host's own subnet with pools leaves that link out
/// (RFC 6603). Otherwise no other client could get an address there.
void exclude_own_link(const Subnet& subnet, Reservation& host) {
    if (host.prefixes.empty() || subnet.pools.empty() || host.excluded.front()) return;
    const Prefix& prefix = host.prefixes.front();
    if (prefix.length < subnet.prefix.length && prefix.contains(subnet.prefix.address)) {
        host.excluded.front() = subnet.prefix;
    }
}

template <class Values, class Value>
bool has(const Values& values, const Value& value) {
    return std::ranges::find(values, value) != values.end();
}

/// What all questions of the batch asked for together brought this one too.
bool answers(const HostQuestion& question, const Reservation& host) {
    for (const Prefix& reserved : host.prefixes) {
        const auto overlaps = [&](const Prefix& asked) {
            return asked.contains(reserved.address) || reserved.contains(asked.address);
        };
        if (std::ranges::any_of(question.prefixes, overlaps)) return true;
    }
    const std::vector<Ip> its = addresses_of(host);
    return has(question.subnet_ids, host.subnet_id) &&
           (has(question.identifiers, host.identifier) ||
            std::ranges::any_of(
                its, [&](const Ip& address) { return has(question.addresses, address); }));
}

/// Of IPv6 a client has a row for each address and prefix, the first of which has all the rest.
void add(const Reservation& host, std::vector<Reservation>& found) {
    const auto first = std::ranges::find_if(found, [&](const Reservation& one) {
        return !host.prefixes.empty() && one.identifier == host.identifier &&
               one.subnet_id == host.subnet_id;
    });
    if (first == found.end()) {
        found.push_back(host);
    } else if (!has(first->prefixes, host.prefixes.front())) {
        first->prefixes.push_back(host.prefixes.front());
        first->excluded.push_back(host.excluded.front());
    }
}

/// In the order of their numbers.
void sort_hosts6(std::vector<Row>& rows) {
    constexpr std::size_t kNumber = 3;
    static_assert(kHostColumns6[kNumber] == "number");
    std::ranges::stable_sort(rows, {}, [](const Row& row) { return number_of(row.at(kNumber)); });
}

}  // namespace

SqlHostStore::SqlHostStore(SessionHandle session, HostsConfig config, TellRow tell,
                           Duration deadline)
    : database_(std::move(session), deadline), config_(std::move(config)), tell_(std::move(tell)) {}

Result<std::vector<std::vector<Reservation>>> SqlHostStore::look_up(
    Family family, std::span<const HostQuestion> questions) {
    std::vector<std::vector<Reservation>> found(questions.size());
    for (std::size_t first = 0; first < questions.size(); first += kHostQuestionsAtOnce) {
        const std::size_t count = std::min(kHostQuestionsAtOnce, questions.size() - first);
        const auto read =
            read_hosts(family, questions.subspan(first, count), std::span(found).subspan(first));
        if (!read) return std::unexpected(read.error());
    }
    return found;
}

Result<void> SqlHostStore::read_hosts(Family family, std::span<const HostQuestion> questions,
                                      std::span<std::vector<Reservation>> found) {
    auto rows = read_host_rows(database_, family, questions);
    if (!rows) return std::unexpected(rows.error());
    if (rows->empty()) return {};
    if (family == Family::V6) sort_hosts6(*rows);
    const std::shared_ptr<const Config> config = config_(family);
    for (const Row& row : *rows) {
        auto host = read_host(row, config->option_schema);
        if (!host) {
            tell_(host.error().message);
            continue;
        }
        if (const Subnet* subnet = config->subnet(host->reservation.subnet_id)) {
            std::string problem = misplacement(host->reservation, subnet->prefix);
            if (!problem.empty()) host->problems.push_back(std::move(problem));
            exclude_own_link(*subnet, host->reservation);
        }
        for (const std::string& problem : host->problems)
            tell_(describe_host_row(host->reservation) + ": " + problem);
        for (std::size_t i = 0; i < questions.size(); ++i) {
            if (answers(questions[i], host->reservation)) add(host->reservation, found[i]);
        }
    }
    return {};
}

}  // namespace leasehold
