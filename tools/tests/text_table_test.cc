#include "runtime/terminal/text_table.h"

#include <gtest/gtest.h>

namespace octet {
namespace {

TEST(TextTable, AlignsEachTableByItsCharacters) {
  TextTable table;
  table.add("\tsystem\tµs\n\t{}\t{:.1f}\nanother one\n\ta\tb", "etcd", 12.5);
  EXPECT_EQ(table.str(), "system    µs\netcd    12.5\nanother one\na  b\n");
}

}  // namespace
}  // namespace octet
