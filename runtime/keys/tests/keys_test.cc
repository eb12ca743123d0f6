#include "runtime/keys/keys.h"

#include <gtest/gtest.h>

#include "runtime/keys/digest.h"

namespace octet {
namespace {

struct Vote {
  std::uint64_t view = 0;
};
struct Promise {
  std::uint64_t view = 0;
};

class Signatures : public testing::TestWithParam<Signing> {};

TEST_P(Signatures, ProveWhoSaidWhat) {
  const auto keys = make_keys({1, 2}, GetParam(), 7);
  const Signature signature = keys.at(1).sign(Vote{5});
  EXPECT_TRUE(keys.at(2).is_signed(Vote{5}, 1, signature));
  EXPECT_TRUE(keys.at(1).is_signed(Vote{5}, 1, signature));
  EXPECT_FALSE(keys.at(2).is_signed(Vote{6}, 1, signature))
      << "the signature covers a different view";
  EXPECT_FALSE(keys.at(2).is_signed(Promise{5}, 1, signature))
      << "the signature covers a different type";
  EXPECT_FALSE(keys.at(2).is_signed(Vote{5}, 2, signature)) << "node 2 is not the signer";
  EXPECT_FALSE(keys.at(2).is_signed(Vote{5}, 3, signature)) << "node 3 is unknown";
  EXPECT_FALSE(keys.at(2).is_signed(Vote{5}, 1, {})) << "an empty signature must be rejected";
}

TEST_P(Signatures, OfAnImpostorConvinceNoOtherNode) {
  const auto keys = make_keys({1, 2, 3}, GetParam(), 7);
  const Keys byzantine = keys.at(1).impersonating({2});
  const Signature signature = byzantine.sign(Vote{5});
  EXPECT_TRUE(byzantine.is_signed(Vote{5}, 2, signature));
  EXPECT_TRUE(byzantine.is_signed(Vote{5}, 1, signature));
  EXPECT_TRUE(byzantine.is_signed(Vote{5}, 3, keys.at(3).sign(Vote{5})));
  EXPECT_FALSE(byzantine.is_signed(Vote{5}, 2, keys.at(2).sign(Vote{5})));
  EXPECT_FALSE(keys.at(3).is_signed(Vote{5}, 2, signature));

  const Authenticator codes = byzantine.authenticate(Vote{5}, {1, 2, 3});
  EXPECT_TRUE(byzantine.is_authentic(Vote{5}, 2, codes));
  EXPECT_TRUE(keys.at(2).is_authentic(Vote{5}, 1, codes));
  EXPECT_FALSE(keys.at(3).is_authentic(Vote{5}, 2, codes));
}

TEST_P(Signatures, AnAuthenticatorConvincesOnlyItsReaders) {
  const auto keys = make_keys({1, 2, 3, 4}, GetParam(), 7);
  const Authenticator codes = keys.at(1).authenticate(Vote{5}, {2, 3, 9});
  EXPECT_TRUE(keys.at(2).is_authentic(Vote{5}, 1, codes));
  EXPECT_TRUE(keys.at(3).is_authentic(Vote{5}, 1, codes));
  EXPECT_FALSE(keys.at(4).is_authentic(Vote{5}, 1, codes)) << "there is no MAC for node 4";
  EXPECT_FALSE(keys.at(2).is_authentic(Vote{6}, 1, codes)) << "the MAC covers a different view";
  EXPECT_FALSE(keys.at(2).is_authentic(Promise{5}, 1, codes)) << "the MAC covers a different type";
  EXPECT_FALSE(keys.at(2).is_authentic(Vote{5}, 3, codes)) << "node 3 is not the sender";
  EXPECT_FALSE(keys.at(1).is_authentic(Vote{5}, 2, codes))
      << "a MAC reflected to its sender must be rejected";
  EXPECT_FALSE(keys.at(2).is_authentic(Vote{5}, 9, codes)) << "node 9 is unknown";
  EXPECT_FALSE(keys.at(2).is_authentic(Vote{5}, 1, {}))
      << "an empty authenticator must be rejected";
}

TEST_P(Signatures, AreTheSameForTheSameSeed) {
  const auto sign = [](std::uint64_t seed) {
    return make_keys({1, 2}, GetParam(), seed).at(2).sign(Vote{5});
  };
  EXPECT_EQ(sign(7), sign(7));
  EXPECT_NE(sign(7), sign(8));
}

INSTANTIATE_TEST_SUITE_P(All, Signatures, testing::Values(Signing::ed25519, Signing::simulated),
                         [](const auto& test) {
                           return test.param == Signing::ed25519 ? "Ed25519" : "Simulated";
                         });

TEST(ByzantineKeys, SignEverythingButOnlyInTheirOwnName) {
  const auto keys = make_keys({1, 2, 3}, Signing::simulated, 7);
  const Keys faulty = keys.at(1).signing_everything();
  EXPECT_TRUE(keys.at(2).is_signed(Promise{6}, 1, faulty.sign(Vote{5})));
  EXPECT_FALSE(keys.at(2).is_signed(Vote{5}, 3, faulty.sign(Vote{5})));
  EXPECT_TRUE(keys.at(2).is_authentic(Vote{6}, 1, faulty.authenticate(Vote{5}, {2})));
  EXPECT_FALSE(keys.at(2).is_authentic(Vote{5}, 3, faulty.authenticate(Vote{5}, {2})));

  const auto real = make_keys({1, 2}, Signing::ed25519, 7);
  EXPECT_FALSE(real.at(2).is_signed(Vote{6}, 1, real.at(1).signing_everything().sign(Vote{5})));
}

TEST(Digests, AreShortAndDifferForDifferentValues) {
  const std::vector<std::string> many(1000, "text");
  const std::vector<std::string> fewer(999, "text");
  EXPECT_EQ(digest_of(many), digest_of(many));
  EXPECT_NE(digest_of(many), digest_of(fewer));
  EXPECT_EQ(digest_of(many).bytes.size(), 32U);
}

}  // namespace
}  // namespace octet
