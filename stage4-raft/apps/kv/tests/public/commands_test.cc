#include "stage4-raft/apps/kv/commands.h"

#include <gtest/gtest.h>

#include <vector>

namespace octet::kv::demo {
namespace {

Operation operation(const resp::Request& command) {
  return std::get<Operation>(std::get<Action>(parse_command(command)));
}

std::string text(const resp::Request& command) {
  return std::get<std::string>(parse_command(command));
}

TEST(KvCommands, AreOperationsOfTheStore) {
  EXPECT_EQ(operation({"GET", "x"}), Operation(Get{"x"}));
  EXPECT_EQ(operation({"Set", "x", "1"}), Operation(Put{"x", "1"}));
  EXPECT_EQ(operation({"append", "x", "1"}), Operation(Append{"x", "1"}));
  EXPECT_EQ(operation({"CAS", "x", "", "1"}), Operation(Cas{"x", "", "1"}));
}

TEST(KvCommands, IncrementsParseAsAdd) {
  EXPECT_EQ(std::get<Action>(parse_command({"INCR", "x"})), Action(Add{"x", 1}));
  EXPECT_EQ(std::get<Action>(parse_command({"IncrBy", "x", "-7"})), Action(Add{"x", -7}));
  EXPECT_EQ(std::get<Action>(parse_command({"DECR", "x"})), Action(Add{"x", -1}));
  EXPECT_EQ(std::get<Action>(parse_command({"DECRBY", "x", "7"})), Action(Add{"x", -7}));
  EXPECT_TRUE(text({"DECRBY", "x", "-9223372036854775808"}).starts_with("-ERR "));
}

TEST(KvCommands, InvalidCommandsAreErrors) {
  for (const resp::Request& command : std::vector<resp::Request>{{""},
                                                                 {"INCR"},
                                                                 {"INCRBY", "x", ""},
                                                                 {"INCRBY", "x", "01"},
                                                                 {"GET"},
                                                                 {"GET", "x", "y"},
                                                                 {"SET", "x"},
                                                                 {"SET", "x", "1", "EX", "5"},
                                                                 {"CAS", "x", "1"}}) {
    EXPECT_TRUE(text(command).starts_with("-ERR ")) << command[0];
  }
}

TEST(KvCommands, FormatsEachOutcome) {
  EXPECT_EQ(answer(Done{1, Value{"1"}}), "$1\r\n1\r\n");
  EXPECT_EQ(answer(Done{1, Value{""}}), "$-1\r\n") << "an empty value is nil for Redis clients";
  EXPECT_EQ(answer(Done{1, Stored{}}), "+OK\r\n");
  EXPECT_EQ(answer(Done{1, Swapped{true}}), ":1\r\n");
  EXPECT_EQ(answer(Done{1, Swapped{false}}), ":0\r\n");
  EXPECT_TRUE(answer(Failed{1}).starts_with("-FAILED "));
  EXPECT_TRUE(answer(Unknown{1}).starts_with("-UNKNOWN "));
}

}  // namespace
}  // namespace octet::kv::demo
