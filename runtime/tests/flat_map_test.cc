#include "runtime/flat_map.h"

#include <gtest/gtest.h>

#include "runtime/codec/bytes.h"

namespace octet {
namespace {

TEST(FlatMap, IsSortedAndHasEachKeyOnce) {
  FlatMap<int, char> map;
  map[5] = 'a';
  map[1] = 'b';
  map[9] = 'c';
  map[5] = 'd';
  EXPECT_EQ((std::map<int, char>(map)), (std::map<int, char>{{1, 'b'}, {5, 'd'}, {9, 'c'}}));

  map.erase(5);
  map.erase(6);
  EXPECT_FALSE(map.contains(5));
  EXPECT_EQ(map.size(), 2U);
  EXPECT_EQ(map.at(9), 'c');
  EXPECT_THROW(map.at(5), std::out_of_range);
}

TEST(FlatMap, IsEncoded) {
  FlatMap<int, char> map;
  map[2] = 'x';
  FlatMap<int, char> copy;
  decode(encode(map), copy);
  EXPECT_EQ(copy, map);
}

}  // namespace
}  // namespace octet
