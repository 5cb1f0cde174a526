#include "control/http/credentials.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

// RFC 7617 §2 has the first; the lengths of the others fill a last group by one, two and three.
TEST(Credentials, AdmitsWhoIsNamedWithItsPassword) {
    const Credentials credentials(
        {{"Aladdin", "open sesame"}, {"a", "12"}, {"a", "123"}, {"a", "1"}});
    for (const std::string_view right : {"Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==", "basic  YToxMg==",
                                         "BASIC YToxMjM=", "Basic YTox"}) {
        EXPECT_TRUE(credentials.admit(right)) << right;
    }
    for (const std::string_view wrong :
         {"", "Basic", "Basic ", "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ=", "Basic YToxMg==YToxMg==",
          "Bearer QWxhZGRpbjpvcGVuIHNlc2FtZQ==", "QWxhZGRpbjpvcGVuIHNlc2FtZQ=="}) {
        EXPECT_FALSE(credentials.admit(wrong)) << wrong;
    }
}

TEST(Credentials, AdmitsEverybodyWhereNobodyIsNamed) {
    const auto user = Credentials({}, Role::Operator).admit("");
    ASSERT_TRUE(user);
    EXPECT_EQ(user->name, "");
    EXPECT_EQ(user->role, Role::Operator);
}

TEST(Credentials, TellsTheRoleOfAUser) {
    const Credentials credentials({{"a", "12", Role::ReadOnly}, {"a", "123", Role::Admin}});
    EXPECT_EQ(credentials.admit("Basic YToxMg==").value().role, Role::ReadOnly);
    EXPECT_EQ(credentials.admit("Basic YToxMjM=").value().role, Role::Admin);
}

}  // namespace
}  // namespace leasehold
