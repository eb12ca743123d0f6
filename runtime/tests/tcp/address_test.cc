#include "runtime/net/address.h"

#include <gtest/gtest.h>

namespace octet::net {
namespace {

TEST(Address, HasANameOrAnIpAddress) {
  EXPECT_EQ(parse_address("7700"), (Address{"127.0.0.1", 7700}));
  EXPECT_EQ(parse_address("[fd00::1]:80"), (Address{"fd00::1", 80}));
  for (const char* text : {"a-1.local:1", "10.0.0.1:65535", "[::1]:80", "*:80"}) {
    EXPECT_EQ(to_string(parse_address(text)), text);
  }
  for (const char* text : {"", "a", "a:", ":80", "a:65536", "a:-1", "::1:80", "[::1]", "[a]:80",
                           "[]:80", "10.1:80", "10.0.0.256:80", "a b:80", "http://a:80"}) {
    EXPECT_THROW(parse_address(text), std::invalid_argument) << text;
  }
}

TEST(Address, BeyondTheLoopbackAnOpenPortMustBeAllowed) {
  for (const char* text : {"80", "localhost:80", "127.1.2.3:80", "[::1]:80"}) {
    EXPECT_NO_THROW(check_open_port(parse_address(text), /*is_allowed=*/false)) << text;
  }
  for (const char* text :
       {"*:80", "0.0.0.0:80", "[::]:80", "10.0.0.1:80", "127.0.0.1.example:80"}) {
    EXPECT_THROW(check_open_port(parse_address(text), /*is_allowed=*/false), std::invalid_argument)
        << text;
  }
}

}  // namespace
}  // namespace octet::net
