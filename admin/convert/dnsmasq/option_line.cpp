#include "admin/convert/dnsmasq/option_line.h"

#include <algorithm>

#include "admin/convert/conditions.h"
#include "admin/convert/values.h"
#include "base/text.h"
#include "codec/domain_name.h"

namespace leasehold::convert {
namespace {

constexpr std::string_view kDnsmasqNames4 =
    "netmask=1 time-offset=2 router=3 dns-server=6 log-server=7 lpr-server=9 hostname=12 "
    "boot-file-size=13 domain-name=15 swap-server=16 root-path=17 extension-path=18 "
    "ip-forward-enable=19 non-local-source-routing=20 policy-filter=21 max-datagram-reassembly=22 "
    "default-ttl=23 mtu=26 all-subnets-local=27 broadcast=28 router-discovery=31 "
    "router-solicitation=32 static-route=33 trailer-encapsulation=34 arp-timeout=35 "
    "ethernet-encap=36 tcp-ttl=37 tcp-keepalive=38 nis-domain=40 nis-server=41 ntp-server=42 "
    "vendor-encap=43 netbios-ns=44 netbios-dd=45 netbios-nodetype=46 netbios-scope=47 "
    "x-windows-fs=48 x-windows-dm=49 parameter-request=55 t1=58 t2=59 vendor-class=60 client-id=61 "
    "nis+-domain=64 nis+-server=65 tftp-server=66 bootfile-name=67 mobile-ip-home=68 "
    "smtp-server=69 pop3-server=70 nntp-server=71 irc-server=74 user-class=77 rapid-commit=80 "
    "fqdn=81 agent-id=82 client-arch=93 client-interface-id=94 client-machine-id=97 "
    "posix-timezone=100 tzdb-timezone=101 ipv6-only=108 captive-portal=114 domain-search=119 "
    "sip-server=120 "
    "classless-static-route=121 vendor-id-encap=125 tftp-server-address=150 server-ip-address=255";
constexpr std::string_view kDnsmasqNames6 =
    "client-id=1 user-class=15 vendor-class=16 sip-server-domain=21 sip-server=22 dns-server=23 "
    "domain-search=24 nis-server=27 nis+-server=28 nis-domain=29 nis+-domain=30 sntp-server=31 "
    "information-refresh-time=32 posix-timezone=41 tzdb-timezone=42 ntp-server=56 bootfile-url=59 "
    "bootfile-param=60 captive-portal=103";
/// The sizes of the numbers whose options dnsmasq knows, by code.
constexpr std::string_view kSizes4 =
    "2=4 13=2 19=1 20=1 22=2 23=1 26=2 27=1 31=1 34=1 35=4 36=1 37=1 38=4 46=1 93=2 108=4";

class DataReader {
  public:
    DataReader(OptionLine& option, DnsmasqFields fields)
        : option_(option),
          fields_(fields),
          text_(fields.size() == 1
                    ? fields[0].text
                    : std::string(trimmed(join(fields, ",", &DnsmasqField::untrimmed)))),
          code_(option.vendor || option.container || option.enterprise
                    ? ""
                    : std::to_string(option.code)) {}

    Result<void> read() {
        if (text_.empty()) return {};
        const bool is_text =
            is("12 15 17 18 40 64 66 67 100 101 119", "15 16 21 24 29 30 41 42 59 60") ||
            std::ranges::any_of(fields_, &DnsmasqField::is_quoted);
        const auto has_only = [&](const char* characters) {
            return !is_text && text_.find_first_not_of(characters) == text_.npos;
        };
        const bool has_colon = text_.find(':') != text_.npos;
        if (const auto seconds = is("51 58 59", "32") ? duration_in(text_) : std::nullopt) {
            option_.data = octets_of(*seconds);
        } else if (has_colon && has_only("0123456789abcdefABCDEF:*") && !is("", "22 23 27 28 31")) {
            return read_hex();
        } else if (has_only("0123456789-bsi") && read_number()) {
            return {};
        } else if (option_.family == Family::V4
                       ? has_only("0123456789.,/ ") && std::isdigit(text_[0]) != 0
                       : has_colon && has_only("0123456789abcdefABCDEF:.,[] ")) {
            return read_addresses();
        } else if (is("119 120", "21 24 29 30 56")) {
            return read_names();
        } else if (is("", "15 16 60")) {
            for (const DnsmasqField& field : fields_) add_with_length(as_bytes(field.text));
        } else {
            option_.form = OptionLine::Form::Text;
            option_.data = octets_of(text_);
        }
        return {};
    }

  private:
    bool is(std::string_view codes4, std::string_view codes6) const {
        return is_one_of(code_, option_.family == Family::V4 ? codes4 : codes6);
    }

    void add_with_length(ByteView value) {
        append(option_.data, octets_of(std::ssize(value), 2));
        append(option_.data, value);
    }

    /// A server of DHCPv6's option 56 is a sub-option (RFC 5908 §4).
    void add_server(ByteView value, std::int64_t ntp_code) {
        if (!is("", "56")) return append(option_.data, value);
        append(option_.data, octets_of(ntp_code, 2));
        add_with_length(value);
    }

    Result<void> read_hex() {
        option_.form = OptionLine::Form::Hex;
        option_.hex = text_;
        if (text_.find('*') != text_.npos) return {};
        return from_hex(text_).transform([&](const Bytes& data) { option_.data = data; });
    }

    bool read_number() {
        const std::size_t suffix = std::string_view(" bs i").find(text_.back());
        const auto number =
            integer_in(text_.substr(0, text_.size() - (suffix == text_.npos ? 0 : 1)));
        if (!number) return false;
        std::size_t size = *number < 0 || *number > 0xffff ? 4 : 1;
        if (size == 1 && *number > 0xff) size = 2;
        if (option_.family == Family::V4) size = code_in(kSizes4, code_).value_or(size);
        option_.data = octets_of(*number, suffix == text_.npos ? size : suffix);
        return true;
    }

    Result<void> read_addresses() {
        if (is("120", "")) option_.data = {1};  // RFC 3361 §3.2
        if (!is("120", "") && text_.find('/') == text_.npos)
            option_.form = OptionLine::Form::Addresses;
        for (const DnsmasqField& field : fields_) {
            std::string text = field.text;
            std::erase_if(text, [](char c) { return c == '[' || c == ']'; });
            const std::size_t slash = text.find('/');
            const auto address = address_in(text.substr(0, slash), option_.family);
            if (!address) return std::unexpected(address.error());
            if (slash == text.npos) {
                add_server(address->bytes(), address->bytes()[0] == 0xff ? 2 : 1);
                continue;
            }
            const auto length =
                static_cast<std::size_t>(integer_in(text.substr(slash + 1)).value_or(-1));
            if (length > 32)
                return fail("expected a prefix of at most 32 bits, got " + shown(text));
            option_.data.push_back(static_cast<std::uint8_t>(length));
            append(option_.data, address->bytes().first((length + 7) / 8));
        }
        return {};
    }

    Result<void> read_names() {
        if (is("120", "")) option_.data = {0};  // RFC 3361 §3.1
        for (const DnsmasqField& field : fields_) {
            Writer name;
            if (field.text.empty()) break;
            if (!write_domain_name(field.text, name))
                return fail("expected a domain name, got " + shown(field.text));
            add_server(name.view(), 3);
        }
        return {};
    }

    OptionLine& option_;
    DnsmasqFields fields_;
    const std::string text_;
    const std::string code_;  ///< empty for a sub-option
};

}  // namespace

Result<OptionLine> parse_option_line(DnsmasqFields fields) {
    OptionLine option;
    for (; !fields.empty(); fields = fields.subspan(1)) {
        const std::string& text = fields[0].text;
        const std::string kind = text.substr(0, text.find(':') + 1),
                          value = text.substr(kind.size());
        auto number = integer_in(value);
        if (kind == "vendor:") {
            option.vendor = value;
        } else if (is_one_of(kind, "encap: vi-encap:")) {
            if (!number || *number < 1 || (kind == "encap:" && *number > 254))
                return fail("expected a code in " + shown(text));
            (kind == "encap:" ? option.container : option.enterprise) = number;
        } else if (is_one_of(kind, "option: option6:") || (kind.empty() && number)) {
            const bool is_v6 = kind == "option6:";
            if (!number)
                number = code_in(is_v6 ? kDnsmasqNames6 : kDnsmasqNames4, lower_case(value));
            if (!number || *number < 0 || *number > (is_v6 ? 65535 : 255))
                return fail("the option " + shown(text) + " is unknown");
            option.family = is_v6 ? Family::V6 : Family::V4;
            option.code = static_cast<std::uint16_t>(*number);
            return DataReader(option, fields.subspan(1)).read().transform([&] { return option; });
        } else {
            option.tags.push_back(tag_in(text));
        }
    }
    return fail("expected the number or name of an option");
}

Result<std::string> matches_octets(const std::string& subject, std::string_view pattern) {
    std::vector<std::string> tests;
    std::vector<std::string_view> parts = split(pattern, ':');
    parts.emplace_back("*");
    Bytes run;
    for (std::ptrdiff_t at = 0; const std::string_view part : parts) {
        const auto octet = integer_in(part, 16);
        if (octet >= 0 && octet <= 255) {
            run.push_back(static_cast<std::uint8_t>(*octet));
        } else if (part != "*") {
            return fail("expected hexadecimal octets or '*', got " + shown(pattern));
        } else if (!run.empty()) {
            tests.push_back(has_at(subject, at - std::ssize(run), run));
            run.clear();
        }
        ++at;
    }
    return all_of(tests);
}

}  // namespace leasehold::convert
