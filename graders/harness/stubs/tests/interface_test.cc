#include "graders/harness/stubs/interface.h"

#include <gtest/gtest.h>

#include "runtime/tests/error_of.h"

namespace octet::stubs {
namespace {

Interface read(const std::string& text) {
  return read_interface(text, "api/solution.h");
}

std::string error_message(const std::string& text) {
  return error_of<ParseError>([&] { read(text); });
}

TEST(Interface, HasFunctionsAndAbstractClasses) {
  const Interface interface = read(R"(#pragma once
#include <string>
/// Comments say { whatever; } they like.
namespace octet::clocks {
class AnyClock {
 public:
  virtual ~AnyClock() = default;
  virtual std::map<int, int> tick(std::span<const int> times,
                                  Stamp last) const = 0;  // with a comment
};
std::unique_ptr<AnyClock> make_clock(Config config, Stamp last = {1, 2});
NodeWith<raft::View> make_server(const Config& config);
}  // namespace octet::clocks
)");

  ASSERT_EQ(interface.scopes.size(), 2U);

  const Scope& clock = interface.scopes[0];
  EXPECT_EQ(clock.namespace_name, "octet::clocks");
  EXPECT_EQ(clock.name, "AnyClock");
  ASSERT_EQ(clock.functions.size(), 1U);
  EXPECT_EQ(clock.functions[0].result, "std::map<int, int>");
  EXPECT_EQ(clock.functions[0].line, 8);
  EXPECT_TRUE(clock.functions[0].is_const);
  EXPECT_EQ(clock.functions[0].parameters,
            (std::vector<std::string>{"std::span<const int> times", "Stamp last"}));

  const Scope& functions = interface.scopes[1];
  ASSERT_EQ(functions.functions.size(), 2U);
  EXPECT_EQ(functions.functions[0].parameters,
            (std::vector<std::string>{"Config config", "Stamp last"}));
  EXPECT_EQ(functions.functions[0].view, "");
  EXPECT_EQ(functions.functions[1].view, "raft::View");
}

TEST(Interface, InheritsFunctions) {
  const Interface interface = read(R"(
namespace octet::crdt {
class AnyReplica {
  virtual void merge(const Bytes& state) = 0;
};
class AnySet : public AnyReplica {
  virtual void add(int element) = 0;
};
}
)");
  const auto functions = interface.functions_of(interface.scopes.at(1));
  ASSERT_EQ(functions.size(), 2U);
  EXPECT_EQ(functions[0].name, "merge");
  EXPECT_EQ(functions[1].name, "add");
}

TEST(Interface, KnowsEventLoops) {
  EXPECT_FALSE(read("int twice(int number);").uses_event_loop());
  EXPECT_TRUE(read("std::unique_ptr<Server> make_server(asio::io_context& io);").uses_event_loop());
}

TEST(Interface, SaysWhereItCannotBeRead) {
  EXPECT_EQ(error_message("\nstruct Config {\n  int size;\n};\n"),
            "api/solution.h:2: error: only namespaces and abstract classes can have a body here");
  EXPECT_EQ(error_message("class AnyClock {\n  int time;\n};\n"),
            "api/solution.h:2: error: expected a function or a pure virtual function instead of "
            "int time");
}

}  // namespace
}  // namespace octet::stubs
