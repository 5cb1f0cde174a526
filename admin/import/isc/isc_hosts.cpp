#include "admin/import/isc/isc_hosts.h"

#include <algorithm>
#include <map>

#include "base/text.h"
#include "codec/option_defs.h"
#include "domain/hostname.h"

namespace leasehold {
namespace {

constexpr std::size_t kHostPage = 1000;

/// "192.0.2.1," "192.0.2.2", or both in one word.
bool read_addresses(std::span<const IscToken> words, std::vector<Ip>& into) {
    for (const IscToken& word : words) {
        std::string_view rest = word.text;
        while (!rest.empty()) {
            const std::size_t comma = std::min(rest.find(','), rest.size());
            const auto address = Ip::from_text(rest.substr(0, comma));
            if (!address || !address->is_v4()) return false;
            into.push_back(*address);
            rest.remove_prefix(std::min(comma + 1, rest.size()));
        }
    }
    return !into.empty();
}

/// supersede server.filename = "pxelinux.0". False: a reservation has no place for it.
bool read_option(const std::vector<IscToken>& words, IscHost& host) {
    if (words.size() != 4 || !words[2].is("=")) return false;
    const auto value = octets_of(words[3]);
    if (!value) return false;
    const std::string& name = words[1].text;
    const std::string text = to_string(*value);
    if (name == "server.filename") {
        host.boot_file_name = text;
    } else if (name == "server.server-name") {
        host.server_hostname = text;
    } else if (name == "server.next-server") {
        const auto address = Ip::from_bytes(*value);
        if (!address || !address->is_v4()) return false;
        host.next_server = address->text();
    } else if (name == "host-name") {
        host.hostname = client_hostname(text, false, {}).value_or("");
    } else if (const OptionDef* option = find_option4(name)) {
        host.options.emplace_back(option->code, *value);
    } else {
        return false;
    }
    return true;
}

std::string line_text(const std::vector<IscToken>& words) {
    std::string text;
    for (const IscToken& word : words) text += (text.empty() ? "" : " ") + word.text;
    return text;
}

/// As option-data has them. Joined, because a repeated import compares it with the stored
/// text, whose blanks nlohmann would not write.
std::optional<std::string> options_of(const IscHost& host) {
    std::string json;
    for (const auto& [code, value] : host.options) {
        json += (json.empty() ? "[" : ", ") + (R"({"code": )" + std::to_string(code)) +
                R"(, "csv-format": false, "data": ")" + to_hex(value) + "\"}";
    }
    return json.empty() ? std::nullopt : std::optional(json + "]");
}

}  // namespace

void read_host_statement(const std::vector<IscToken>& words, IscHost& host) {
    const IscToken& first = words[0];
    const auto value = words.size() > 1 ? octets_of(words.back()) : std::nullopt;
    bool read = false;
    if (words.size() == 1) {
        host.deleted = host.deleted || first.is("deleted");
        read = first.is("deleted") || first.is("dynamic");
    } else if (first.is("hardware") && value) {
        host.hwaddr = *value;
        read = words.size() == 3;
    } else if (first.is("uid") && value) {
        host.client_id = *value;
        read = true;
    } else if (first.is("fixed-address")) {
        read = read_addresses(std::span(words).subspan(1), host.addresses);
    } else if (first.is("supersede") || first.is("default")) {
        read = read_option(words, host);
    }
    if (!read) host.left_out.push_back(line_text(words));
}

IscHosts::IscHosts(const std::vector<IscHost>& hosts, const SubnetPlan& plan) {
    std::map<std::string_view, const IscHost*> last;
    for (const IscHost& host : hosts) last[host.name] = &host;
    for (const IscHost& host : hosts)
        if (!host.deleted && last[host.name] == &host) add(host, plan);
    const auto place = [](const SourceHost& host) {
        return *host.columns[0] + " " + host.columns[3].value_or("");
    };
    std::map<std::string, std::size_t> holders;
    for (const SourceHost& host : reservations_) ++holders[place(host)];
    for (SourceHost& host : reservations_)
        host.shares_address = host.columns[3] && holders[place(host)] > 1;
}

void IscHosts::add(const IscHost& host, const SubnetPlan& plan) {
    const auto remark = [&](const std::string& what) {
        remarks_.push_back({host.line, "host " + host.name + ": " + what});
    };
    for (const std::string& statement : host.left_out)
        remark("'" + statement + "' has no place in a reservation");
    // What a machine sends before its system runs has its hardware address, but seldom the
    // identifier.
    const bool by_hardware = !host.hwaddr.empty();
    const Bytes& identifier = by_hardware ? host.hwaddr : host.client_id;
    if (identifier.empty()) return remark("it names no client");
    const auto reserve = [&](std::uint32_t subnet, std::optional<std::string> address) {
        SourceHost reservation;
        reservation.columns = {std::to_string(subnet),
                               by_hardware ? "hw-address" : "client-id",
                               to_hex(identifier, ':'),
                               std::move(address),
                               some(host.hostname),
                               some(host.next_server),
                               some(host.server_hostname),
                               some(host.boot_file_name),
                               std::nullopt,
                               options_of(host),
                               std::nullopt};
        reservations_.push_back(std::move(reservation));
    };
    for (const Ip& address : host.addresses) {
        const PlannedSubnet* subnet = plan.of(LeaseKind::V4, address);
        if (subnet == nullptr) {
            remark("no subnet of the configuration holds " + address.text());
        } else {
            reserve(subnet->id, address.text());
        }
    }
    if (!host.addresses.empty()) return;
    ++without_address_;
    reserve(0, std::nullopt);
}

Result<std::vector<SourceHost>> IscHosts::next_page() {
    const std::size_t end = std::min(next_ + kHostPage, reservations_.size());
    const auto at = [&](std::size_t i) {
        return reservations_.begin() + static_cast<std::ptrdiff_t>(i);
    };
    std::vector<SourceHost> page(at(next_), at(end));
    next_ = page.empty() ? 0 : end;
    return page;
}

}  // namespace leasehold
