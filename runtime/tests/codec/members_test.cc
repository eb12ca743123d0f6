#include "runtime/codec/members.h"

#include <gtest/gtest.h>

#include <deque>
#include <map>
#include <set>

#include "runtime/trace/member_recorder.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::codec::members_test {

#ifdef __clang__
constexpr bool has_names = true;
#else
constexpr bool has_names = false;
#endif

enum class Role : std::uint8_t { follower, leader };

struct Progress {
  int next = 2;
  int match = 0;
};

class Log {
 public:
  void serialize(auto& archive) { archive(entries_); }

 private:
  std::deque<std::string> entries_ = {"a"};
};

class Base {
 protected:
  int term_ = 3;
};

class Server : Base {
 public:
  void serialize(auto& archive) {
    archive(role_, term_, own_, other_.next, log_, followers_, votes_, leader_, term_ + unlisted_);
  }

 private:
  int unlisted_ = 1;
  Progress own_;
  Progress other_;
  Role role_ = Role::leader;
  Log log_;
  std::map<NodeId, Progress> followers_ = {{4, {}}};
  std::set<NodeId> votes_ = {4, 9};
  std::optional<NodeId> leader_;
};

TEST(Members, HaveTheirNamesFromTheCodeOrElseTheirPositions) {
  constexpr std::string_view named =
      R"({"role_":"leader","term_":3,"own_":{"next":2,"match":0},"other_.next":2,)"
      R"("log_":{"entries_":["a"]},"followers_":{"[4]":{"next":2,"match":0}},"votes_":[4,9],)"
      R"("leader_":null,"#9":4})";
  constexpr std::string_view numbered =
      R"({"#1":"leader","#2":3,"#3":{"next":2,"match":0},"#4":2,"#5":{"#1":["a"]},)"
      R"("#6":{"[4]":{"next":2,"match":0}},"#7":[4,9],"#8":null,"#9":4})";
  EXPECT_EQ(members_json(Server()), has_names ? named : numbered);
}

struct Flags {
  unsigned low : 4 = 5;
};

class Saved {
 public:
  void save(auto& archive) const { archive(number_); }
  void load(auto& archive) { archive(number_); }

 private:
  int number_ = 0;
};

struct Unusual {
  void serialize(auto& archive) {
    archive & count;
    archive(flags, saved, CEREAL_NVP(text))(pair, letters);
  }

  int count = 0;
  Flags flags;
  Saved saved;
  std::string text = "x";
  std::pair<int, std::vector<bool>> pair = {1, {true}};
  std::array<char, 2> letters = {'a', 'b'};
};

TEST(Members, CanBeAnythingThatEncodes) {
  ASSERT_NE(encode(Unusual()), "");
  const std::string json = members_json(Unusual());
  for (const char* const part : {R"({"#1":5})", " bytes, #", "[1,[true]]", "[97,98]"}) {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, part, json);
  }
}

/// Its one member is as long as the test wishes.
struct Hoarder {
  using Protocol = ProtocolDefaults;
  void start(std::span<const Protocol::Record>, Context<Protocol>&) {}
  int view() const { return 0; }
  bool operator==(const Hoarder&) const = default;

  void serialize(auto& archive) {
    if (items.empty()) throw std::logic_error("not now");
    archive(items);
  }

  std::vector<int> items;
};

trace::Events record(const std::vector<std::size_t>& sizes) {
  trace::Events events;
  trace::MemberRecorder recorder;
  for (const std::size_t size : sizes) {
    events.push_back({.kind = trace::Event::Kind::fire, .node = 1});
    recorder.add(events, events.size(), *make_node(Hoarder{std::vector<int>(size)}));
  }
  return events;
}

TEST(Members, AreRecordedOnlyIfTheyChange) {
  const trace::Events events = record({1, 1, 2});
  EXPECT_TRUE(events[0].members.ends_with(":[0]}"));
  EXPECT_EQ(events[1].members, "");
  EXPECT_TRUE(events[2].members.ends_with(":[0,0]}"));
}

TEST(Members, AreUnknownIfTheyAreTooLargeOrThrow) {
  EXPECT_EQ(record({0})[0].members, "null");
  EXPECT_EQ(record({trace::MemberRecorder::max_state_bytes})[0].members, "null");
}

TEST(Members, OfTheEndOfALongRunSurvive) {
  std::vector<std::size_t> sizes;
  for (std::size_t size = 90'000; sizes.size() < 60; ++size) sizes.push_back(size);

  std::size_t bytes = 0;
  const trace::Events events = record(sizes);
  for (const trace::Event& event : events) bytes += event.members.size();
  EXPECT_LE(bytes, trace::MemberRecorder::max_total_bytes);
  EXPECT_EQ(events.front().members, "");
  EXPECT_NE(events.end()[-2].members, "");
}

}  // namespace octet::codec::members_test
