#include "runtime/trace/digests.h"

#include <gtest/gtest.h>

#include "runtime/codec/json.h"
#include "runtime/keys/digest.h"

namespace octet::trace {
namespace {

struct Vote {
  int view = 7;
  Digest block = {};
  Digest parent = {};
};

TEST(Digests, ShowTheirFirstBytes) {
  const std::string bytes = "\x1f\"\n\x9a\x01 and more";
  EXPECT_EQ(with_short_digests(codec::to_json(Vote{.block = {bytes}, .parent = {bytes + "."}})),
            R"({"view":7,"block":1f220a9a,"parent":1f220a9a})");
}

TEST(Digests, ShortTextsStay) {
  for (const std::string json : {R"({"bytes":"abcd"})", R"({"bytes":"cut off in the mid)",
                                 R"([{"bytes":"more than four","more":1}])", ""}) {
    EXPECT_EQ(with_short_digests(json), json);
  }
}

}  // namespace
}  // namespace octet::trace
