// Opens data that earlier releases wrote (fixtures/README.md), and data from a later one.
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <fstream>

#include "runtime/read_file.h"
#include "runtime/storage/file_disk.h"
#include "runtime/storage/first_members.h"
#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/service/fleet/data_folder.h"
#include "stage8-capstone/apps/service/stages/1-sockets/log_file.h"
#include "stage8-capstone/apps/service/stages/8-box-office/ledger.h"
#include "stage8-capstone/apps/service/tests/old_data.h"

namespace octet::service::app {
namespace {

using Charges = std::map<std::string, int>;

void expect_the_node_of_5_2(const std::filesystem::path& folder) {
  const std::vector<Bytes> records = {"compacted", "", std::string("\0\xff last", 7)};
  EXPECT_EQ(FileDisk(folder, "octet store on a log").read(), records);
  EXPECT_EQ(FileDisk(folder / "disk-ids", "disk ids").read().size(), 2U);
  EXPECT_THROW(remember_first_members(folder, {1, 2}), DiskError);
  remember_first_members(folder, {1, 2, 3});
}

TEST(StoredData, AComposeVolumeOf52KeepsItsNode) {
  OldData data("5.2.0/database-volume");
  expect_the_node_of_5_2(data.mount_in("database-1"));
  expect_the_node_of_5_2(data.mount_in("database-1"));
}

TEST(StoredData, AnInterruptedMoveIsFinished) {
  OldData data("5.2.0/database-volume");
  create_directory(data.config.data / "moving");
  rename(data.config.data / "records", data.config.data / "moving/records");

  expect_the_node_of_5_2(data.mount_in("database-1"));
}

TEST(StoredData, BothHallsRemainIf53HasStartedOver) {
  OldData data("5.2.0/database-volume");
  const std::filesystem::path newer = data.config.data / "database-1";
  create_directory(newer);
  std::ofstream(newer / "records") << "newer";
  EXPECT_EQ(read_file(data.mount_in("database-1") / "records"), "newer");

  // This is what the message advises.
  remove_all(newer);
  expect_the_node_of_5_2(data.mount_in("database-1"));
}

TEST(StoredData, AComposeVolumeOf52KeepsItsLog) {
  OldData data("5.2.0/collector-volume");
  const std::string lines = read_file(data.config.data / "records");
  ASSERT_FALSE(lines.empty());

  EXPECT_EQ(LogFile(data.mount_in("collector-2")).tail(LogFile::max_bytes), lines);
}

TEST(StoredData, ThePostgresFolderOf52IsFoundAgain) {
  OldData data("5.2.0/postgres");
  data.config.database = "postgres";
  const std::string password = read_file(data.config.data / "password");
  create_directories(data.config.data / "database-2/base");

  open_data_folder(data.config);
  const std::filesystem::path folder = data.config.data / "postgres";
  EXPECT_EQ(read_file(folder / "password"), password);
  EXPECT_EQ(read_file(folder / "primary"), "2\n");
  EXPECT_TRUE(exists(folder / "database-2/base"));
}

TEST(StoredData, BothHalvesOfALogOf53AreKept) {
  const OldData data("5.3.0");
  const std::filesystem::path folder = data.config.logs() / "collector-1";
  const std::string lines = read_file(folder / "records");
  std::ofstream(folder / "records.old") << "older\nunfinis";

  LogFile(folder).append({"new"});
  EXPECT_EQ(LogFile(folder).tail(LogFile::max_bytes), "older\n" + lines + "new\n");
}

TEST(StoredData, ALedgerOf53KeepsItsChargesAndKeys) {
  const OldData data("5.3.0");
  std::ofstream(data.config.ledger(), std::ios::app) << "9 \"never acknowl";

  Ledger(data.config.ledger()).charge({3, "order/3"});
  Ledger ledger(data.config.ledger());
  ledger.charge({1, "order/1"});
  ledger.charge({517, "a \"key\"\nwith \\ in it"});
  EXPECT_EQ(ledger.charges(), (Charges{{"1", 1}, {"3", 1}, {"517", 2}}));
}

TEST(StoredData, AGarbledLedgerIsRefusedUntouched) {
  const TemporaryFolder folder;
  const std::string garbled = "1 \"order/1\"\n2 \"ord4 \"order/4\"\n";
  std::ofstream(folder.path() / "ledger") << garbled;

  EXPECT_THROW(Ledger(folder.path() / "ledger"), DiskError);
  EXPECT_EQ(read_file(folder.path() / "ledger"), garbled);
}

TEST(StoredData, ANewerFolderIsRefusedUntouched) {
  OldData data("5.2.0/database-volume");
  std::ofstream(data.config.data / "format") << "octet service 2\n";

  EXPECT_THROW(data.mount_in("database-1"), DiskError);
  EXPECT_THROW(open_data_folder(data.config), DiskError);
  EXPECT_TRUE(exists(data.config.data / "records"));
}

TEST(Ledger, StartsAfreshOnlyIfItWasErasedOnPurpose) {
  const TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "ledger";
  Ledger(file).charge({1, "order/1"});

  remove(file);
  EXPECT_THROW(Ledger{file}, LostRecords);
  EXPECT_FALSE(exists(file));

  AppendLog::erase(file);
  EXPECT_EQ(Ledger(file).charges(), Charges());
}

/// Whether the ledger accepts the charge while no file can grow beyond `bytes`.
bool charges_within(rlim_t bytes, Ledger& ledger, const ChargeRecord& charge) {
  rlimit usual{};
  getrlimit(RLIMIT_FSIZE, &usual);
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  const rlimit small{bytes, usual.rlim_max};
  setrlimit(RLIMIT_FSIZE, &small);

  bool is_charged = true;
  try {
    ledger.charge(charge);
  } catch (const std::system_error&) {
    is_charged = false;
  }

  setrlimit(RLIMIT_FSIZE, &usual);
  std::signal(SIGXFSZ, handler);
  return is_charged;
}

TEST(Ledger, ForgetsOnlyTheChargeThatItCouldNotWrite) {
  for (rlim_t bytes = 0; bytes < 70; bytes += 7) {
    const TemporaryFolder folder;
    {
      Ledger ledger(folder.path() / "ledger");
      ledger.charge({1, "order/1"});
      EXPECT_FALSE(charges_within(bytes, ledger, {2, "order/2"}));
      ledger.charge({3, "order/3"});
      EXPECT_FALSE(charges_within(bytes + 30, ledger, {4, "order/4"}));
    }
    EXPECT_EQ(Ledger(folder.path() / "ledger").charges(), (Charges{{"1", 1}, {"3", 1}}));
  }
}

}  // namespace
}  // namespace octet::service::app
