// Tests which edits to a record's type let a node keep its log.
#include "runtime/codec/layout.h"

#include <gtest/gtest.h>

#include <array>
#include <chrono>
#include <deque>
#include <map>
#include <set>

#include "runtime/codec/layout_of.h"

namespace octet::codec::layout_test {

namespace before {
struct Deposit {
  int account;
  int amount;
};
struct Withdrawal {
  int account;
  int amount;
};
enum Kind { credit, debit };
struct Tree {
  std::vector<Tree> children;
};
class Pair {
 public:
  template <class Archive>
  void serialize(Archive& archive) {
    archive(low_, high_);
  }

 private:
  int low_ = 0;
  int high_ = 0;
};
}  // namespace before

namespace swapped {
struct Deposit {
  int amount;
  int account;
};
enum Kind { debit, credit };
class Pair {
 public:
  template <class Archive>
  void serialize(Archive& archive) {
    archive(high_, low_);
  }

 private:
  int high_ = 0;
  int low_ = 0;
};
}  // namespace swapped

namespace extended {
enum Kind { credit, debit, refund };
}  // namespace extended

template <class T>
struct Box {
  T value;
};

/// What is wrong with reading a log of the first alternative of `Old` as `New`, or "".
template <class Old, class New>
std::string change() {
  const std::vector<Bytes> records = {encode(Old())};
  return find_change(layouts_of<Old>(), layouts_of<New>(), records).value_or("");
}

template <class Old, class New>
std::string field_change() {
  return change<std::variant<Box<Old>>, std::variant<Box<New>>>();
}

using before::Deposit;
using before::Withdrawal;
using std::variant;

TEST(Layout, NamesTheRecordThatHasChanged) {
  EXPECT_EQ((change<variant<Deposit>, variant<swapped::Deposit>>()),
            "Deposit was Deposit {account, amount} and is now Deposit {amount, account}");
  EXPECT_EQ((change<variant<Deposit, Withdrawal>, variant<Withdrawal, Deposit>>()),
            "Deposit has moved to another place in its variant");
  EXPECT_EQ((change<variant<Deposit>, variant<Withdrawal>>()),
            "Deposit has been renamed or removed");
  EXPECT_NE((change<variant<variant<Deposit>>, variant<variant<swapped::Deposit>>>()), "");
}

TEST(Layout, NoticesFieldsThatReadTheSameBytesDifferently) {
  EXPECT_EQ((field_change<int, float>()), "Box.value was int32 and is now float32");
  EXPECT_EQ((field_change<before::Kind, swapped::Kind>()),
            "Box.value = 0 was credit and is now debit");
  EXPECT_NE((field_change<int, unsigned>()), "");
  EXPECT_NE((field_change<std::chrono::seconds, std::chrono::milliseconds>()), "");
  EXPECT_NE((field_change<std::array<int, 2>, std::array<float, 2>>()), "");
  EXPECT_NE((field_change<std::vector<int>, std::set<int>>()), "");
  EXPECT_NE((field_change<std::map<int, Deposit>, std::map<int, swapped::Deposit>>()), "");
  EXPECT_NE((field_change<std::optional<Deposit>, std::optional<swapped::Deposit>>()), "");
  EXPECT_NE((field_change<variant<Deposit, Withdrawal>, variant<Withdrawal, Deposit>>()), "");
  EXPECT_NE((field_change<extended::Kind, before::Kind>()), "");
}

#ifdef __clang__
TEST(Layout, NoticesMembersThatSerializeListsInAnotherOrder) {
  EXPECT_EQ((field_change<before::Pair, swapped::Pair>()),
            "Box.value.0's name was low_ and is now high_");
}
#endif

TEST(Layout, AcceptsChangesThatKeepTheMeaning) {
  EXPECT_EQ((change<variant<Deposit>, variant<Deposit, Withdrawal>>()), "");
  EXPECT_EQ((change<variant<Withdrawal, Deposit>, variant<Withdrawal, swapped::Deposit>>()), "")
      << "the log has no Deposit";
  EXPECT_EQ((field_change<variant<Deposit>, variant<Deposit, Withdrawal>>()), "");
  EXPECT_EQ((field_change<before::Kind, extended::Kind>()), "");
  EXPECT_EQ((field_change<std::vector<int>, std::deque<int>>()), "");
  EXPECT_EQ((field_change<before::Tree, before::Tree>()), "");
}

TEST(Layout, EmbeddedTypesCountForEveryRecord) {
  const auto embedded = [](const Layouts& inner) {
    Layouts layouts;
    embed(layouts, inner);
    return layouts;
  };
  const Layouts stored = embedded(layouts_of<variant<Withdrawal, Deposit>>());
  const std::vector<Bytes> records = {"opaque"};

  EXPECT_FALSE(find_change(stored, stored, records));
  EXPECT_TRUE(find_change(stored, embedded(layouts_of<variant<Deposit, Withdrawal>>()), records));
  EXPECT_TRUE(
      find_change(stored, embedded(layouts_of<variant<Withdrawal, swapped::Deposit>>()), records));
  EXPECT_FALSE(find_change(stored, {}, {})) << "an empty log can't be misread";
}

}  // namespace octet::codec::layout_test
