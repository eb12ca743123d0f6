#include "graders/harness/sandbox/worker/delta.h"

#include <gtest/gtest.h>

namespace octet::sealed {
namespace {

TEST(Delta, TurnsAnyStringIntoAnyOther) {
  const Bytes log(1'000, 'a');
  const std::vector<Bytes> strings = {
      "", "a", log, log + "b", "b" + log, log.substr(0, 256), log + "b" + log, "c" + log + "c"};

  for (const Bytes& older : strings) {
    for (const Bytes& newer : strings) {
      Bytes patched = older;
      EXPECT_EQ(apply_delta(delta_between(older, newer), patched), older != newer);
      EXPECT_EQ(patched, newer);
    }
  }
}

TEST(Delta, OmitsTheUnchangedMiddle) {
  const Bytes log(100'000, 'a');
  const Delta delta = delta_between("1" + log, "2" + log + "new entry");

  ASSERT_EQ(delta.patches.size(), 2U);
  EXPECT_LT(delta.patches[0].bytes.size() + delta.patches[1].bytes.size(), 1'000U);
}

TEST(Delta, RejectsGaps) {
  Bytes bytes = "abc";
  EXPECT_THROW(apply_delta({.size = 5, .patches = {{4, "e"}}}, bytes), DecodeError);
  EXPECT_THROW(apply_delta({.size = 4'000'000'000}, bytes), DecodeError);
}

}  // namespace
}  // namespace octet::sealed
