// Lease queries (RFC 4388, RFC 5007) and bulk queries (RFC 6926, RFC 5460): a message is discarded
// for a reason, or gets well-formed answers that name only leases of the store.
//
//   input := mode[1] message        mode: bit 0 DHCPv6, bit 1 in bulk

#include <algorithm>
#include <set>

#include "codec/option_defs.h"
#include "codec/option_defs6.h"
#include "codec/wire6.h"
#include "tests/fuzz/queried_server.h"

namespace leasehold {
namespace {

/// Returns the addresses that the answers call leased.
std::set<Ip> check_answers4(const LeaseQuery& query, const std::vector<QueryAnswer>& answers) {
    std::set<Ip> leased;
    for (const QueryAnswer& answer : answers) {
        const Result<Packet4> reply = decode4(answer.wire);
        check(reply.has_value(), "an answer decodes");
        check(reply->op == kBootReply && reply->xid == std::get<Packet4>(query.packet).xid,
              "an answer names its query");
        check(reply->options.u8(option4::kMessageType) == answer.type, "an answer has its type");
        const auto type = static_cast<MessageType4>(answer.type);
        check((type == MessageType4::LeaseQueryDone) == (query.bulk && &answer == &answers.back()),
              "DONE ends a bulk query, and nothing else (RFC 6926 §8.2)");
        check(reply->options.contains(option4::kServerIdentifier) == (&answer == &answers.front()),
              "only the first answer names the server (RFC 6926 §8.3)");
        if (type != MessageType4::LeaseActive) continue;
        check(leased.insert(reply->ciaddr).second, "no lease is reported twice");
    }
    return leased;
}

/// Returns the addresses and prefixes that the answers call leased.
std::set<Ip> check_answers6(const LeaseQuery& query, const std::vector<QueryAnswer>& answers) {
    std::set<Ip> leased;
    for (const QueryAnswer& answer : answers) {
        const Result<Packet6> reply = decode6(answer.wire);
        check(reply.has_value(), "an answer decodes");
        check(reply->transaction == std::get<Packet6>(query.packet).transaction,
              "an answer names its query");
        const MessageType6 expected = &answer == &answers.front()  ? MessageType6::LeaseQueryReply
                                      : &answer == &answers.back() ? MessageType6::LeaseQueryDone
                                                                   : MessageType6::LeaseQueryData;
        check(reply->type == expected, "REPLY comes first, then DATA, then DONE (RFC 5460 §6)");
        const Bytes* client = reply->options.find(option6::kClientData);
        if (client == nullptr) continue;
        for (const Option& option : sub_options6(*client)) {
            if (option.code != option6::kIaAddress && option.code != option6::kIaPrefix) continue;
            Reader reader(option.data);
            if (option.code == option6::kIaPrefix) reader.skip(9);  // two lifetimes and a length
            check(leased.insert(take_ip6(reader)).second, "no lease is reported twice");
        }
    }
    return leased;
}

std::set<Ip> checked_leases(const QueriedServer& server, const LeaseQuery& query,
                            std::size_t page_size) {
    const std::vector<QueryAnswer> answers = server.answers(query, page_size);
    check(query.bulk ? !answers.empty() : answers.size() == 1, "a datagram gets one answer");
    return server.config->family == Family::V4 ? check_answers4(query, answers)
                                               : check_answers6(query, answers);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(  // NOLINT(readability-identifier-naming)
    const std::uint8_t* data, std::size_t size) {
    if (size == 0) return 0;
    const QueriedServer& server = QueriedServer::of((data[0] & 1) != 0 ? Family::V6 : Family::V4);
    const bool bulk = (data[0] & 2) != 0;
    const auto query = server.read({data + 1, size - 1}, bulk);
    if (!query) {
        check(!query.error().detail.empty(), "a message is discarded for a reason");
        return 0;
    }
    check(query->destination == server.arrival.source, "only the allowed requester is answered");
    const std::set<Ip> leased = checked_leases(server, *query, 100);
    const std::vector<Lease> rows = server.database->rows();
    for (const Ip& address : leased) {
        const auto row = std::ranges::find(rows, address, &Lease::address);
        check(row != rows.end() && row->valid_lifetime > 0, "what is reported is a live lease");
    }
    if (bulk) check(checked_leases(server, *query, 1) == leased, "paging loses no lease");
    return 0;
}

}  // namespace leasehold
