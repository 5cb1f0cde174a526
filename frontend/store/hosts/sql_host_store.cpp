#include "store/hosts/sql_host_store.h"

#include <algorithm>

#include "domain/clients/hosts.h"
#include "store/cells.h"
#include "store/hosts/host_row.h"
#include "store/hosts/host_statements.h"

namespace leasehold {
namespace {

/// Bounds the statement's parameters, and the work of matching each row with each question.
constexpr std::size_t kHostQuestionsAtOnce = 64;

/// The parameters of kReservations for a whole batch, with the texts that they look at.
class Asked {
  public:
    explicit Asked(std::span<const HostQuestion> questions) {
        for (const HostQuestion& question : questions) {
            if (question.empty()) continue;
            for (const HostIdentifier& identifier : question.identifiers) {
                identifiers_.push_back(stored_identifier(identifier));
            }
            for (const Ip& address : question.addresses) addresses_.push_back(address.text());
            subnets_.insert(subnets_.end(), question.subnet_ids.begin(), question.subnet_ids.end());
        }
        make_unique(identifiers_);
        make_unique(addresses_);
        make_unique(subnets_);
    }

    bool nothing() const { return subnets_.empty(); }
    std::vector<Argument> arguments() const {
        std::vector<Argument> lists(3, Argument::list({}));
        for (const std::string& text : identifiers_) lists[0].values.emplace_back(text);
        for (const std::uint32_t id : subnets_) lists[1].values.emplace_back(std::int64_t{id});
        for (const std::string& text : addresses_) lists[2].values.emplace_back(text);
        return lists;
    }

  private:
    template <class Values>
    static void make_unique(Values& values) {
        std::ranges::sort(values);
        values.erase(std::unique(values.begin(), values.end()), values.end());
    }

    std::vector<std::string> identifiers_, addresses_;
    std::vector<std::uint32_t> subnets_;
};

template <class Values, class Value>
bool has(const Values& values, const Value& value) {
    return std::ranges::find(values, value) != values.end();
}

/// What all questions of the batch asked for together brought this one too.
bool answers(const HostQuestion& question, const Reservation& host) {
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
    const Asked asked(questions);
    if (asked.nothing()) return {};
    const bool is_v4 = family == Family::V4;
    auto answer = database_.run(is_v4 ? statements::kReservations : statements::kReservations6,
                                asked.arguments());
    if (!answer) return std::unexpected(answer.error());
    if (answer->rows.empty()) return {};
    if (!is_v4) sort_hosts6(answer->rows);
    const std::shared_ptr<const Config> config = config_(family);
    for (const Row& row : answer->rows) {
        auto host = read_host(row, config->option_schema);
        if (!host) {
            tell_(host.error().message);
            continue;
        }
        if (const Subnet* subnet = config->subnet(host->reservation.subnet_id)) {
            std::string problem = misplacement(host->reservation, subnet->prefix);
            if (!problem.empty()) host->problems.push_back(std::move(problem));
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
