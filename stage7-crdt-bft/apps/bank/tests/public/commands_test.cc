#include "stage7-crdt-bft/apps/bank/commands.h"

#include <gtest/gtest.h>

#include "stage7-crdt-bft/apps/bank/accounts.h"

namespace octet::bank {
namespace {

TEST(BankCommands, PaymentsAreReadAndMistakesRefused) {
  const auto pay = parse_payments("pay till 100 and till bob 30");
  ASSERT_TRUE(pay.has_value());
  const std::vector<Payment> expected = {{"", "till", 100}, {"till", "bob", 30}};
  EXPECT_EQ(pay->payments, expected);

  for (const char* wrong : {"", "pay", "pay 100", "pay till", "pay till bob", "pay till 1 and",
                            "pay till -1", "pay till 1e3", "pay a b c 1", "steal till 100"}) {
    EXPECT_FALSE(parse_payments(wrong).has_value()) << wrong;
  }
}

TEST(BankCommands, BehaviorsAreReadAsTheyAreWritten) {
  for (const char* behavior : {"honest", "silent", "wrong-replies", "equivocate 1 3"}) {
    ASSERT_TRUE(parse_behavior(behavior).has_value()) << behavior;
    EXPECT_EQ(to_string(*parse_behavior(behavior)), behavior);
  }
  for (const char* wrong : {"", "lie", "equivocate one"}) {
    EXPECT_FALSE(parse_behavior(wrong).has_value()) << wrong;
  }
}

TEST(BankCommands, TheTableShowsWhetherCorrectReplicasAgree) {
  const auto view = [](std::uint64_t bob) {
    return ReplicaView{.view = 0, .primary = 1, .executed = 2, .bank = {{{"bob", bob}}}};
  };
  const std::string same = format_accounts({{1, {"silent", view(5)}}, {2, {"", view(7)}}, {3, {}}});
  EXPECT_NE(same.find("the correct replicas agree"), std::string::npos) << same;
  EXPECT_NE(same.find("does not answer"), std::string::npos) << same;

  const std::string different = format_accounts({{1, {"", view(5)}}, {2, {"", view(7)}}});
  EXPECT_NE(different.find("DIFFERENT ACCOUNTS"), std::string::npos) << different;
}

}  // namespace
}  // namespace octet::bank
