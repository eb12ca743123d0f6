#include "runtime/codec/json.h"

#include <gtest/gtest.h>

#include <limits>
#include <map>
#include <optional>
#include <vector>

#include "runtime/node.h"

namespace octet::codec {
namespace {

struct Vote {
  NodeId candidate;
  std::optional<int> term;
  bool granted = false;
};
struct Empty {};
struct Large {
  int a, b, c, d, e, f, g, h, i, j, k, value;
};

enum class Color : std::uint8_t { red, green };
enum class Offset : std::uint64_t {};
enum Loose { loose };

class Closed {
 public:
  template <class Archive>
  void serialize(Archive& archive) {
    archive(one_, two_);
  }

 private:
  int one_ = 1;
  std::string two_ = "two";
};

TEST(Json, FieldsHaveTheirNames) {
  EXPECT_EQ(to_json(Vote{.candidate = 3, .term = 7}),
            R"({"candidate":3,"term":7,"granted":false})");
  EXPECT_EQ(to_json(Vote{}), R"({"candidate":0,"term":null,"granted":false})");
  EXPECT_EQ(to_json(Empty()), "{}");
  EXPECT_EQ(to_json(Large()),
            R"({"a":0,"b":0,"c":0,"d":0,"e":0,"f":0,"g":0,"h":0,"i":0,"j":0,"k":0,"value":0})");
  EXPECT_EQ(type_name<Vote>(), "Vote");
}

TEST(Json, EnumeratorsHaveTheirNames) {
  EXPECT_EQ(to_json(Color::green), R"("green")");
  EXPECT_EQ(to_json(Color{2}), "2");
  EXPECT_EQ(to_json(Color{200}), "200");
  EXPECT_EQ(to_json(Offset{1}), "1");
  EXPECT_EQ(to_json(loose), "0");
  EXPECT_EQ(to_json(std::map<Color, int>{{Color::red, 1}}), R"({"red":1})");
}

TEST(Json, ContainersAndVariants) {
  EXPECT_EQ(to_json(std::vector<std::string>{"a", "b"}), R"(["a","b"])");
  EXPECT_EQ(to_json(std::vector<bool>{true, false}), "[true,false]");
  EXPECT_EQ(to_json(std::map<NodeId, int>{{2, 20}, {1, 10}}), R"({"1":10,"2":20})");
  EXPECT_EQ(to_json(std::map<std::string, int>{{"k", 1}}), R"({"k":1})");
  EXPECT_EQ(to_json(std::variant<Empty, Vote>(Empty())), R"({"Empty":{}})");
  EXPECT_EQ(to_json(std::pair(1, std::string("x"))), R"([1,"x"])");
  EXPECT_EQ(to_json(Closed()), R"([1,"two"])");
}

TEST(Json, AnyTextIsValid) {
  EXPECT_EQ(to_json(std::string("\"\\\n\xc3\0", 5)), R"("\"\\\n\u00c3\u0000")");
  EXPECT_EQ(to_json(std::string("\x7f ä € 😀")), "\"\x7f ä € 😀\"");
  EXPECT_EQ(to_json(std::string("\xc0\x80 \xed\xa0\x80 \xf4\x90\x80\x80")),
            R"("\u00c0\u0080 \u00ed\u00a0\u0080 \u00f4\u0090\u0080\u0080")");
}

TEST(Json, NonFiniteNumbersBecomeStrings) {
  const double infinite = std::numeric_limits<double>::infinity();
  EXPECT_EQ(to_json(std::vector<double>{1.5, infinite, -infinite, infinite - infinite}),
            R"([1.5,"inf","-inf","nan"])");
}

TEST(Json, LargeIdsShowTheirBits) {
  EXPECT_EQ(id_text(65'535), "65535");
  EXPECT_EQ(id_text(65'536), "0x00010000");
  EXPECT_EQ(to_json(std::vector<NodeId>{7, 0x1dbc'7a41}), R"([7,"0x1dbc7a41"])");
  EXPECT_EQ(to_json(std::map<NodeId, int>{{0x1dbc'7a41, 1}}), R"({"0x1dbc7a41":1})");
}

TEST(Json, DurationsUseReadableUnits) {
  using namespace std::chrono_literals;
  EXPECT_EQ(duration_text(0ns), "0s");
  EXPECT_EQ(duration_text(150ms), "150ms");
  EXPECT_EQ(duration_text(1500ms), "1.5s");
  EXPECT_EQ(duration_text(-1ms - 20us), "-1.02ms");
  EXPECT_EQ(duration_text(7ns), "7ns");
  EXPECT_EQ(duration_text(Duration::min()), "-9223372036.854775808s");
}

}  // namespace
}  // namespace octet::codec
