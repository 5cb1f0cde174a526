#pragma once
// Frontends that take commands in a test, alone or over one configuration database.

#include <gtest/gtest.h>

#include <deque>
#include <string>

#include "tests/control/small_frontend.h"

namespace leasehold::test {

/// JSON in which ` stands for a quote, and '#' for the digit of the family.
inline Json json_for(std::string text, Family family = Family::V4) {
    std::ranges::replace(text, '`', '"');
    std::ranges::replace(text, '#', family == Family::V4 ? '4' : '6');
    return Json::parse(text);
}

inline Json send_json(SmallFrontend& frontend, const std::string& command, const Json& arguments,
                      Role role = Role::Admin) {
    const Json request{{"command", command}, {"arguments", arguments}};
    std::string answer =
        answer_unix(request.dump(), {"ops", role}, frontend, &frontend.access).value();
    return Json::parse(answer + frontend.rest_of_answer());
}

inline testing::AssertionResult answers(const Json& answer, int result,
                                        const std::string& words = "") {
    if (answer["result"] == result && answer.value("text", "").find(words) != std::string::npos) {
        return testing::AssertionSuccess();
    }
    return testing::AssertionFailure() << answer;
}

/// Runs each test for both families. In its texts, @N stands for the prefix of the Nth subnet, and
/// @N.M for the Mth address in it.
class Editing : public testing::TestWithParam<Family> {
  protected:
    std::string spelt(const std::string& text) const {
        const bool is_v4 = GetParam() == Family::V4;
        std::string result;
        for (std::size_t i = 0; i < text.size(); ++i) {
            if (text[i] != '@') {
                result += text[i] == '#' ? (is_v4 ? '4' : '6') : text[i];
                continue;
            }
            const std::string subnet(1, text[++i]);
            result += is_v4 ? "10." + subnet + ".0." : "2001:db8:" + subnet + "::";
            if (i + 1 < text.size() && text[i + 1] == '.') {
                ++i;
            } else {
                result += is_v4 ? "0/24" : "/64";
            }
        }
        return result;
    }
    Json json(const std::string& text) const { return json_for(spelt(text)); }

    /// `settings` are the entries of Dhcp4 or Dhcp6.
    SmallFrontend& alone(const std::string& settings = "") {
        SmallFrontend& frontend = frontends_.emplace_back();
        frontend.file = json("{`Dhcp#`: {" + settings + "}}").dump();
        const auto loaded = frontend.reload();
        EXPECT_TRUE(loaded) << loaded.error().message;
        return frontend;
    }
    SmallFrontend& following(const std::string& tag = "", const std::string& settings = "") {
        SmallFrontend& frontend = alone(settings);
        frontend.use_config_control(store_, {{GetParam(), tag}});
        EXPECT_TRUE(frontend.pull());
        return frontend;
    }

    Json send(SmallFrontend& frontend, const std::string& command,
              const std::string& arguments = "") {
        return send_json(frontend, spelt(command), json("{" + arguments + "}"));
    }
    /// The same for a command that must succeed. Returns the answer's arguments.
    Json done(SmallFrontend& frontend, const std::string& command,
              const std::string& arguments = "") {
        const Json answer = send(frontend, command, arguments);
        EXPECT_TRUE(answers(answer, 0)) << command << " " << arguments;
        return answer.value("arguments", Json());
    }

    const Config& config(const SmallFrontend& frontend) const {
        return *frontend.configs().of(GetParam());
    }
    /// "1 2:lab": the ids of the subnets that it serves, each with its network.
    std::string subnets(SmallFrontend& frontend) {
        const Json answer = send(frontend, "subnet#-list");
        std::string text;
        for (const Json& one : answer["arguments"]["subnets"]) {
            const Json& network = one["shared-network-name"];
            text += (text.empty() ? "" : " ") + one["id"].dump() +
                    (network.is_null() ? "" : ":" + network.get<std::string>());
        }
        return text;
    }
    std::string classes(SmallFrontend& frontend) {
        const Json answer = send(frontend, "class-list");
        std::string text;
        for (const Json& one : answer["arguments"]["client-classes"]) {
            text += (text.empty() ? "" : " ") + one["name"].get<std::string>();
        }
        return text;
    }
    std::uint64_t head() const { return read_head(*store_).value().number; }
    /// The keyword and value that reserve an address.
    std::string reserving(const std::string& address) const {
        return GetParam() == Family::V4 ? "`ip-address`: `" + address + "`"
                                        : "`ip-addresses`: [`" + address + "`]";
    }
    /// The name of the option with the DNS servers, and its code.
    std::string dns() const {
        return GetParam() == Family::V4 ? "domain-name-servers" : "dns-servers";
    }
    std::string dns_code() const { return GetParam() == Family::V4 ? "6" : "23"; }

    std::shared_ptr<ConfigStore> store_ =
        std::make_shared<MemoryConfigStore>([] { return DatabaseTime{1'767'225'600'000'000}; });
    std::deque<SmallFrontend> frontends_;
};

}  // namespace leasehold::test
