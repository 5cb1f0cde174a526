#include "codec/base64.h"

#include <gtest/gtest.h>

namespace leasehold {
namespace {

TEST(Base64, HasTheVectorsOfRfc4648) {
    const std::string_view plain = "foobar";
    std::size_t size = 0;
    for (const char* text : {"", "Zg==", "Zm8=", "Zm9v", "Zm9vYg==", "Zm9vYmE=", "Zm9vYmFy"}) {
        const ByteView bytes = as_bytes(plain.substr(0, size++));
        EXPECT_EQ(to_base64(bytes), text);
        EXPECT_EQ(from_base64(text), to_bytes(bytes));
    }
    EXPECT_EQ(from_base64(" Zm9v\r\nYm\tFy\n"), to_bytes(as_bytes(plain)));
}

TEST(Base64, RefusesWrongPaddingAndOtherCharacters) {
    for (const char* text :
         {"=", "Zg", "Z===", "Zg=v", "Zg==Zg==", "Zm9v----", "Z-9v", "Zm9_", "Zm9\xff"}) {
        EXPECT_EQ(from_base64(text), std::nullopt) << text;
    }
}

}  // namespace
}  // namespace leasehold
