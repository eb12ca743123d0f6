#include <gtest/gtest.h>

#include <bitset>
#include <complex>
#include <deque>
#include <expected>
#include <filesystem>
#include <flat_map>
#include <flat_set>
#include <forward_list>
#include <list>
#include <map>
#include <queue>
#include <random>
#include <set>
#include <stack>
#include <unordered_map>
#include <unordered_set>

#include "runtime/codec/members.h"
#include "runtime/codec/schema.h"
#include "runtime/operators.h"

namespace octet::codec::standard_types_test {

using operators::operator==;

template <class T>
struct Message {
  T field;
};

template <class T>
struct Node {
  void serialize(auto& archive) { archive(member); }
  T member;
};

template <class T>
std::string schema_of() {
  return schemas_of({add_schema<T>}).at(0);
}

/// Passes a value through everything that reads fields and members. It must not be the default.
template <class T>
void expect_supported(const T& value, const std::string& json, const std::string& schema) {
  SCOPED_TRACE(json);
  const Message<T> sent{value};
  const Bytes bytes = encode(sent);

  Message<T> received{};
  EXPECT_NE(encode(received), bytes);
  decode(bytes, received);
  EXPECT_TRUE(received == sent);
  EXPECT_FALSE(try_decode(bytes.substr(0, bytes.size() - 1), received));

  EXPECT_EQ(to_json(sent), R"({"field":)" + json + "}");
  EXPECT_EQ(schema_of<T>(), schema);
  EXPECT_EQ(encode(Node<T>{value}), bytes);
  EXPECT_FALSE(members_json(Node<T>{value}).contains(" bytes, #"));
}

TEST(StandardTypes, Sequences) {
  expect_supported(std::deque{2, 1}, "[2,1]", "list(4())");
  expect_supported(std::list{2, 1}, "[2,1]", "list(4())");
  expect_supported(std::forward_list{3, 1, 2}, "[3,1,2]", "list(4())");
  expect_supported(std::vector{true, false}, "[true,false]", "list(1())");
  expect_supported(std::array{2, 1}, "[2,1]", "array()");
}

TEST(StandardTypes, Sets) {
  expect_supported(std::multiset{2, 2}, "[2,2]", "list(4())");
  expect_supported(std::unordered_multiset{2, 2}, "[2,2]", "list(4())");
  expect_supported(std::flat_set{2, 1}, "[1,2]", "list(4())");
  expect_supported(std::flat_multiset{2, 1, 2}, "[1,2,2]", "list(4())");
}

TEST(StandardTypes, Maps) {
  const std::string schema = "list(tuple(4()1()))";
  expect_supported(std::unordered_multimap<int, char>{{1, 7}}, R"({"1":7})", schema);
  expect_supported(std::flat_map<int, char>{{2, 8}, {1, 7}}, R"({"1":7,"2":8})", schema);
  expect_supported(std::flat_multimap<int, char>{{1, 8}, {1, 7}}, R"({"1":8,"1":7})", schema);

  expect_supported(std::unordered_map<NodeId, char>{{1, 7}}, R"({"1":7})",
                   "list(tuple(NodeId()1()))");

  EXPECT_EQ(encode(std::flat_map<int, int>{{1, 7}}), encode(std::map<int, int>{{1, 7}}));
}

TEST(StandardTypes, Adapters) {
  expect_supported(std::queue<int>({2, 1}), "[2,1]", "queue()");
  expect_supported(std::stack<int>({2, 1}), "[2,1]", "stack()");

  std::priority_queue<int, std::vector<int>, std::greater<>> heap;
  heap.push(2);
  heap.push(1);
  expect_supported(heap, "[1,2]", "list(4())");
  EXPECT_FALSE(try_decode(encode(std::vector{2, 1}), heap));
}

TEST(StandardTypes, Alternatives) {
  using Result = std::expected<std::string, int>;
  expect_supported(Result("yes"), R"({"value":"yes"})", "variant(list(1())4())");
  expect_supported(Result(std::unexpect, 5), R"({"error":5})", "variant(list(1())4())");

  using Status = std::expected<void, int>;
  expect_supported(Status(std::unexpect, 5), R"({"error":5})", "variant(monostate()4())");
  expect_supported(std::optional<Status>(Status()), R"({"value":{}})",
                   "optional(variant(monostate()4()))");
  expect_supported(std::variant<int, std::monostate>(std::monostate()), R"({"monostate":{}})",
                   "variant(4()monostate())");
}

TEST(StandardTypes, SmallValues) {
  using namespace std::chrono_literals;
  expect_supported(std::tuple(1, true), "[1,true]", "tuple(4()1())");
  expect_supported(std::byte{200}, "200", "1()");
  expect_supported(std::complex(1.5, 2.0), "[1.5,2]", "tuple(8()8())");
  expect_supported(std::filesystem::path("a/b"), R"("a/b")", "list(1())");
  expect_supported(std::chrono::sys_seconds(90s), R"("90s")", "8()");
  expect_supported(2027y / 1 / 10, R"("2027-01-10")", "4()");
  expect_supported(std::minstd_rand(7), R"("7")", "list(1())");

  std::bitset<4> bits(0b0110);
  expect_supported(bits, R"("0110")", "list(1())");
  EXPECT_FALSE(try_decode(encode(std::string("011")), bits));
  EXPECT_FALSE(try_decode(encode(std::string("0112")), bits));
}

// Records on disk depend on these bytes.
TEST(StandardTypes, ArraysAndTuplesHaveNoHeader) {
  EXPECT_EQ(encode(std::array<char, 2>{'a', 'b'}), "ab");
  EXPECT_EQ(encode(std::array<std::string, 1>{"a"}), encode(std::string("a")));
  EXPECT_EQ(encode(std::tuple('a', 'b', 'c')), "abc");
}

struct Chain {
  int number = 0;
  std::unique_ptr<Chain> next;
};

TEST(StandardTypes, AUniquePointerIsLikeAnOptional) {
  Chain decoded;
  decode(encode(Chain{1, std::make_unique<Chain>(2)}), decoded);
  EXPECT_EQ(to_json(decoded), R"({"number":1,"next":{"number":2,"next":null}})");
  EXPECT_EQ(encode(std::make_unique<int>(3)), encode(std::optional(3)));
}

struct Constructed {
  Constructed() = default;
  explicit Constructed(int first) : numbers{first, first + 1}, name{'a', 'b'} {}

  int numbers[2] = {};
  char name[2] = {};
};

TEST(Structs, CanHaveConstructorsAndArrays) {
  expect_supported(Constructed(1), R"({"numbers":[1,2],"name":"ab"})",
                   "numbers name Constructed(array(4())array(1()))");
  EXPECT_FALSE(Constructed(1) == Constructed(2));
}

struct Widest {
  char a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z;
  char f27, f28, f29, f30, f31, f32;
};

TEST(Structs, CanHave32Fields) {
  const std::string bytes = "abcdefghijklmnopqrstuvwxyz789012";
  Widest widest{};
  decode(bytes, widest);

  EXPECT_EQ(encode(widest), bytes);
  EXPECT_TRUE(to_json(widest).ends_with(R"("f31":49,"f32":50})"));
}

}  // namespace octet::codec::standard_types_test
