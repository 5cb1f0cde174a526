#include "store/reports/sql_report_store.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "store/cells.h"
#include "store/lease_table/lease_row.h"
#include "store/reports/report_statements.h"

namespace leasehold {
namespace {

template <class Number>
Argument integer(Number value) {
    return Argument::scalar(static_cast<std::int64_t>(value));
}

/// The text must outlive the statement.
Argument words(const std::string& text) { return Argument::scalar(std::string_view(text)); }

template <std::size_t kColumns>
void append_row(std::vector<Argument>& lists, const std::array<Scalar, kColumns>& row) {
    lists.resize(kColumns, Argument::list({}));
    for (std::size_t i = 0; i < kColumns; ++i) lists[i].values.push_back(row[i]);
}

void ignore_answer(const Answer& /*answer*/) {}

/// Relay options are stored as hexadecimal text, in which an id follows its length. Leasehold
/// writes the digits in lower case, and Kea in upper case.
std::array<std::string, 2> context_patterns(const Bytes& id) {
    if (id.empty()) return {};
    const std::string lower =
        "%" + to_hex(Bytes{static_cast<std::uint8_t>(id.size())}) + to_hex(id) + "%";
    std::string upper = lower;
    for (char& c : upper) c = static_cast<char>(std::toupper(c));
    return {lower, upper == lower ? "" : upper};
}

}  // namespace

Result<DatabaseTime> SqlReportStore::now() {
    return database_.run(statements::kNow, {}).transform([](const Answer& answer) {
        return DatabaseTime{number_of(answer.rows.at(0).at(0))};
    });
}

Result<void> SqlReportStore::add_samples(std::span<const PoolSample> samples) {
    if (samples.empty()) return {};
    std::vector<Argument> lists;
    for (const PoolSample& sample : samples) {
        const bool is_hourly = sample.at.us % seconds(3600).us == 0;
        const DatabaseTime kept_until =
            sample.at + (is_hourly ? kHourlySampleKept : kPoolSampleKept);
        append_row<6>(lists,
                      {static_cast<std::int64_t>(sample.kind), std::int64_t{sample.subnet_id},
                       sample.at.us, sample.used, sample.total, kept_until.us});
    }
    return database_.run(statements::kSamplesAdd, lists).transform(ignore_answer);
}

Result<std::vector<PoolSample>> SqlReportStore::samples(LeaseKind kind,
                                                        std::span<const std::uint32_t> subnet_ids) {
    std::vector<Argument> arguments{integer(kind), Argument::list({})};
    for (const std::uint32_t id : subnet_ids) arguments[1].values.emplace_back(std::int64_t{id});
    return database_.run(statements::kSamples, arguments)
        .transform(each_row([kind](const Row& row) {
            return PoolSample{kind,
                              static_cast<std::uint32_t>(number_of(row.at(0))),
                              {number_of(row.at(1))},
                              number_of(row.at(2)),
                              number_of(row.at(3))};
        }));
}

Result<bool> SqlReportStore::forget_samples() {
    return database_.run(statements::kSamplesDue, {})
        .and_then([&](const Answer& due) -> Result<bool> {
            if (due.rows.empty()) return false;
            const std::array arguments{integer(number_of(due.rows[0].at(0)))};
            return database_.run(statements::kSamplesForget, arguments)
                .transform([](const Answer&) { return true; });
        });
}

Result<std::set<std::uint32_t>> SqlReportStore::used_subnet_ids(Family family) {
    const bool v4 = family == Family::V4;
    const std::array arguments{integer(v4 ? LeaseKind::V4 : LeaseKind::Na),
                               integer(v4 ? LeaseKind::V4 : LeaseKind::Pd)};
    return database_.run(statements::kLeasedSubnets, arguments).transform([](const Answer& answer) {
        std::set<std::uint32_t> ids;
        for (const Row& row : answer.rows)
            ids.insert(static_cast<std::uint32_t>(number_of(row.at(0))));
        return ids;
    });
}

Result<void> SqlReportStore::add_lines(std::span<const SharedLine> lines) {
    if (lines.empty()) return {};
    std::vector<Argument> lists;
    for (const SharedLine& line : lines) {
        append_row<9>(lists,
                      {static_cast<std::int64_t>(line.topic), line.at.us,
                       static_cast<std::int64_t>(line.number),
                       static_cast<std::int64_t>(line.severity), std::string_view(line.frontend),
                       std::string_view(line.id), std::string_view(line.client),
                       std::string_view(line.hostname), std::string_view(line.text)});
    }
    return database_.run(statements::kLinesAdd, lists).transform(ignore_answer);
}

Result<std::vector<SharedLine>> SqlReportStore::lines(const LineQuery& query) {
    const std::string name = like_literal(query.name_prefix) + "%";
    const std::array arguments{integer(query.topic),
                               integer(query.since.us),
                               integer(query.clients.empty()),
                               Argument::list({query.clients.begin(), query.clients.end()}),
                               words(name),
                               integer(query.limit)};
    return database_.run(statements::kLines, arguments).transform(each_row([&](const Row& row) {
        return SharedLine{query.topic,
                          {number_of(row.at(1))},
                          static_cast<std::uint64_t>(number_of(row.at(2))),
                          static_cast<LogSeverity>(number_of(row.at(3))),
                          string_of(row.at(4)),
                          string_of(row.at(5)),
                          string_of(row.at(6)),
                          string_of(row.at(7)),
                          string_of(row.at(8))};
    }));
}

Result<void> SqlReportStore::forget_lines(LineTopic topic, Duration age_max,
                                          std::size_t count_max) {
    return database_.run(statements::kLinesBeyond, std::array{integer(topic), integer(count_max)})
        .and_then([&](const Answer& beyond) {
            const std::int64_t newest = beyond.rows.empty() ? 0 : number_of(beyond.rows[0].at(0));
            return database_.run(statements::kLinesForget,
                                 std::array{integer(topic), integer(newest), integer(age_max.us)});
        })
        .transform(ignore_answer);
}

Result<std::vector<RecordedChange>> SqlReportStore::history(const HistoryQuery& query) {
    const std::string hwaddr = to_hex(query.hwaddr, ':'), client = to_hex(query.client_id, ':');
    const std::string address = query.address ? query.address->text() : "";
    const std::array arguments{words(hwaddr), words(client), words(address), integer(query.limit)};
    return database_.run(statements::kHistory, arguments).transform(each_row([](const Row& row) {
        return RecordedChange{{number_of(row.at(0))},
                              static_cast<int>(number_of(row.at(1))),
                              static_cast<LeaseKind>(number_of(row.at(2))),
                              string_of(row.at(3)),
                              static_cast<int>(number_of(row.at(4))),
                              static_cast<std::uint32_t>(number_of(row.at(5))),
                              static_cast<std::uint32_t>(number_of(row.at(6))),
                              string_of(row.at(7)),
                              string_of(row.at(8)),
                              string_of(row.at(9)),
                              string_of(row.at(10))};
    }));
}

Result<std::vector<Lease>> SqlReportStore::scan(const LeaseScan& scan) {
    const std::string name = scan.name_prefix.empty() ? "" : like_literal(scan.name_prefix) + "%";
    const auto as_text = context_patterns(scan.relay_text);
    const auto as_octets = context_patterns(scan.relay_octets);
    const std::array arguments{words(name),
                               words(as_text[0]),
                               words(as_text[1]),
                               words(as_octets[0]),
                               words(as_octets[1]),
                               Argument::scalar(ByteView(scan.relay_text)),
                               Argument::scalar(ByteView(scan.relay_octets)),
                               integer(scan.limit)};
    return database_.run(statements::kScan, arguments).transform([](Answer answer) {
        std::vector<Lease> found;
        for (Row& row : answer.rows) {
            if (auto lease = read_lease(std::move(row), 1)) found.push_back(std::move(*lease));
        }
        return found;
    });
}

}  // namespace leasehold
