#include <gtest/gtest.h>

#include <expected>
#include <flat_map>
#include <format>
#include <functional>
#include <map>
#include <set>
#include <sstream>

#include "runtime/node.h"
#include "runtime/operators.h"

namespace octet::printing_test {

using operators::operator==, operators::operator<<;

enum class Role : std::uint8_t { follower, leader };
enum class Term : std::uint64_t {};

struct Vote {
  Term term{};
  std::optional<NodeId> voter = {};
};

struct Handler {
  std::function<void()> run;
};

/// Defines everything that we would otherwise supply.
struct Custom {
  int number = 0;
  int ignored = 0;
};

bool operator==(const Custom& left, const Custom& right) {
  return left.number == right.number;
}

std::ostream& operator<<(std::ostream& out, const Custom&) {
  return out << "streamed";
}

}  // namespace octet::printing_test

template <>
struct std::formatter<octet::printing_test::Custom> : std::formatter<int> {
  auto format(const octet::printing_test::Custom& custom, auto& context) const {
    return std::formatter<int>::format(custom.number, context);
  }
};

namespace octet::printing_test {

TEST(Format, ShowsIdsTimesAndEnums) {
  const Time now(std::chrono::milliseconds(150));
  EXPECT_EQ(std::format("{} {} {} {}", NodeId(4), now, Role::leader, Term{3}), "4 150ms leader 3");
  EXPECT_EQ(std::format("{:>3}|{:{}}|", NodeId(4), Term{3}, 2), "  4|3 |");
}

TEST(Format, ShowsStructs) {
  EXPECT_EQ(std::format("{}", Vote{Term{3}, 4}), R"(Vote{"term":3,"voter":4})");
  EXPECT_EQ(std::format("{}", Handler()), R"(Handler{"run":"function"})");
}

TEST(Format, ShowsWhatHoldsThem) {
  using Either = std::variant<Role, Vote>;
  EXPECT_EQ(std::format("{}", std::set<NodeId>{1, 2}), "{1, 2}");
  EXPECT_EQ(std::format("{}", std::flat_map<NodeId, Role>{{1, Role::leader}}), "{1: leader}");
  EXPECT_EQ(std::format("{}", std::vector<std::optional<NodeId>>{4, std::nullopt}), "[4, null]");
  EXPECT_EQ(std::format("{}", Either(Vote())), R"(Vote{"term":0,"voter":null})");
  EXPECT_EQ(std::format("{}", std::expected<int, Role>(std::unexpect)), R"({"error":"follower"})");
}

TEST(Operators, LetGoogleTestNameEnumerators) {
  EXPECT_EQ(testing::PrintToString(Role::leader), "leader");
  EXPECT_EQ(testing::PrintToString(Vote()), R"(Vote{"term":0,"voter":null})");
}

TEST(Operators, CompareStructsInsideContainers) {
  using Votes = std::map<int, std::vector<Vote>>;
  const Votes votes = {{1, {Vote{.voter = 4}}}};
  EXPECT_EQ(votes, Votes({{1, {Vote{.voter = 4}}}}));
  EXPECT_NE(votes, Votes({{1, {Vote{.voter = 5}}}}));

  static_assert(!std::equality_comparable<Handler>);
}

TEST(Operators, YieldToThoseOfTheSolution) {
  EXPECT_TRUE(Custom(1, 2) == Custom(1, 3));
  EXPECT_EQ(testing::PrintToString(Custom()), "streamed");
  EXPECT_EQ(std::format("{:x}", Custom(255)), "ff");
}

}  // namespace octet::printing_test
