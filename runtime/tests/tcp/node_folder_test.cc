// Tests when a node may run on its folder. The store's damage_test.cc does so for whole clusters.
#include "runtime/storage/node_folder.h"

#include <gtest/gtest.h>

#include <fstream>

#include "runtime/codec/layout_of.h"
#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet::node_folder_test {

namespace fs = std::filesystem;
using testing::IsSubstring;

struct Deposit {
  int account = 0;
  int amount = 0;
};
struct Withdrawal {
  int amount = 0;
};

const std::vector<Bytes> one_deposit = {encode(std::variant<Deposit>(Deposit{7, 100}))};

NodeFolder::Options options_for(const fs::path& path, std::set<NodeId> group = {}) {
  return {.path = path,
          .protocol = "bank",
          .self = 1,
          .first_members = {1, 2, 3},
          .group = std::move(group),
          .layouts = codec::layouts_of<std::variant<Deposit>>()};
}

void create(const fs::path& path) {
  NodeFolder folder(options_for(path));
  folder.confirm();
  folder.log()->write(
      std::vector{AnyEffect{.kind = AnyEffect::Kind::persist, .bytes = one_deposit.front()}});
}

std::string refusal_of(const NodeFolder::Options& options) {
  return error_of<DiskError>([&] { const NodeFolder folder(options); });
}

TEST(NodeFolder, RefusesChangedTypesAndKeepsTheLog) {
  const TemporaryFolder data;
  create(data.path());
  const std::string log = read_file(data.path() / "records");

  NodeFolder::Options edited = options_for(data.path());
  edited.layouts = codec::layouts_of<std::variant<Withdrawal, Deposit>>();
  EXPECT_PRED_FORMAT2(IsSubstring, "Deposit has moved", refusal_of(edited));
  EXPECT_PRED_FORMAT2(IsSubstring, "to start afresh", refusal_of(edited));
  EXPECT_EQ(read_file(data.path() / "records"), log);
}

TEST(NodeFolder, GuardsAnAddedTypeFromThenOn) {
  const TemporaryFolder data;
  create(data.path());
  NodeFolder::Options edited = options_for(data.path());
  using Record = std::variant<Deposit, Withdrawal>;
  edited.layouts = codec::layouts_of<Record>();
  {
    NodeFolder folder(edited);
    folder.confirm();
    EXPECT_EQ(folder.log()->read(), one_deposit);
    folder.log()->write(std::vector{
        AnyEffect{.kind = AnyEffect::Kind::persist, .bytes = encode(Record(Withdrawal{1}))}});
  }

  EXPECT_PRED_FORMAT2(IsSubstring, "Withdrawal has been renamed or removed",
                      refusal_of(options_for(data.path())));
}

TEST(NodeFolder, ACopyWaitsForEveryPeerButARenamedFolderForNone) {
  const TemporaryFolder data;
  create(data.path() / "old");
  rename(data.path() / "old", data.path() / "renamed");
  copy(data.path() / "renamed", data.path() / "copy", fs::copy_options::recursive);
  EXPECT_TRUE(NodeFolder(options_for(data.path() / "renamed", {2, 3})).awaited().empty());

  // Restarting in the middle of the wait doesn't end it.
  const NodeFolder::Options copy = options_for(data.path() / "copy", {2, 3});
  EXPECT_TRUE(NodeFolder(copy).admit(2, {}));
  {
    NodeFolder folder(copy);
    EXPECT_EQ(folder.awaited(), (std::set<NodeId>{2, 3}));
    EXPECT_TRUE(folder.admit(2, {}) && folder.admit(3, {}));
    folder.confirm();
  }
  EXPECT_TRUE(NodeFolder(copy).awaited().empty());
}

TEST(NodeFolder, ALostMarkTakesTheWordOfThePeersOrOfTheUser) {
  const TemporaryFolder data;
  create(data.path());
  remove(data.path() / "records.flushed");

  EXPECT_PRED_FORMAT2(IsSubstring, "records.flushed is missing",
                      refusal_of(options_for(data.path())));
  const NodeFolder::Options with_peers = options_for(data.path(), {2, 3});
  for (int start = 0; start < 2; ++start) EXPECT_EQ(NodeFolder(with_peers).awaited().size(), 2U);

  std::ofstream(data.path() / "records.flushed") << "accept\r\n";
  NodeFolder(with_peers).confirm();
  const NodeFolder folder(with_peers);
  EXPECT_TRUE(folder.awaited().empty());
  EXPECT_EQ(folder.log()->read(), one_deposit);
}

TEST(NodeFolder, ADeletedLogIsNoFreshStart) {
  const TemporaryFolder data;
  create(data.path());
  remove(data.path() / "records");

  EXPECT_PRED_FORMAT2(IsSubstring, "records is missing", refusal_of(options_for(data.path())));
}

}  // namespace octet::node_folder_test
