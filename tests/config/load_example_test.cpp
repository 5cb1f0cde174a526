// The examples of docs/ load, say the same, and say it without a note.
#include <fstream>
#include <sstream>

#include "tests/config/parsing.h"

namespace leasehold {
namespace {

config_test::Parsed example(const std::string& name) {
    const ReadFile read_file = [](const std::string& path) -> Result<std::string> {
        std::ifstream file(path);
        if (!file) return fail("cannot open '" + path + "'");
        std::ostringstream text;
        text << file.rdbuf();
        return text.str();
    };
    return {load_config("docs/" + name, {read_file})};
}

TEST(ConfigExample, LoadsInBothFormatsAndIsTheSame) {
    const config_test::Parsed yaml = example("example.yaml");
    const config_test::Parsed json = example("example.json");
    ASSERT_EQ(config_test::texts(yaml.errors) + config_test::texts(json.errors), "");
    EXPECT_EQ(config_test::texts(yaml.notes) + config_test::texts(json.notes), "");
    EXPECT_EQ(*yaml.config, *json.config);
    EXPECT_EQ(yaml.config->subnets.size(), 2U);
    EXPECT_EQ(yaml.config->subnets[1].lifetimes, (Lifetimes{3600, 600, 7200}));
    EXPECT_TRUE(yaml.config->subnets[0].relay_sends_to_all);
    EXPECT_FALSE(yaml.config->subnets[1].relay_sends_to_all);
}

}  // namespace
}  // namespace leasehold
