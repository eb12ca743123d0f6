// The code of release 5.3.0 wrote the file in stored/, so don't edit it.
#include <gtest/gtest.h>

#include "stage6-mapreduce/apps/connect/source.h"

namespace octet::connect {
namespace {

TEST(Offsets, TheFileOfVersion530OpensWhole) {
  const Intent intent = load_intent(OCTET_STORED "/5.3.0.offsets").value();

  EXPECT_EQ(intent.producer, 70'000'000'001);
  EXPECT_EQ(intent.sequences, (std::vector<std::int32_t>{2, 0, 1}));
  EXPECT_EQ(intent.begin, (Position{.byte = 6, .line = 2, .before = "ann,1\n"}));
  EXPECT_EQ(intent.end, (Position{.byte = 12, .line = 3, .before = "ann,1\nbob,2\n"}));
  EXPECT_EQ(intent.key_column, 1U);
}

}  // namespace
}  // namespace octet::connect
