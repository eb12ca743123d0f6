#include "runtime/storage/file_disk.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <fstream>
#include <iterator>
#include <system_error>

#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t record_header_bytes = 20;

struct Folder : TemporaryFolder {
  fs::path records() const { return path() / "records"; }
};

AnyEffect persist(Bytes record) {
  return {.kind = AnyEffect::Kind::persist, .bytes = std::move(record)};
}

AnyEffect compact(std::vector<Bytes> records) {
  return {.kind = AnyEffect::Kind::compact, .records = std::move(records)};
}

void overwrite(const fs::path& file, const std::string& bytes) {
  std::ofstream(file, std::ios::binary | std::ios::trunc) << bytes;
}

/// Returns the error with which FileDisk refuses to open `folder`.
std::string problem(const fs::path& folder, std::string_view protocol = "test") {
  return error_of<DiskError>([&] { const FileDisk disk(folder, protocol); });
}

const std::vector<Bytes> three = {"one", "", std::string("\0\xff three", 8)};

void write_three(const fs::path& folder) {
  FileDisk disk(folder, "test");
  disk.write(std::vector{persist(three[0]), persist(three[1]), persist(three[2])});
}

TEST(FileDisk, ACompactReplacesTheRecordsOfItsOwner) {
  const Folder folder;
  FileDisk disk(folder.path(), "test");
  AnyEffect inner = persist("inner");
  inner.owner = "a";

  disk.write(std::vector{persist("one"), inner, compact({"two"}), persist("three")});
  EXPECT_EQ(disk.read(), (std::vector<Bytes>{"inner", "two", "three"}));

  inner = compact({"new"});
  inner.owner = "a";
  disk.write(std::vector{inner});
  EXPECT_EQ(disk.read(), (std::vector<Bytes>{"two", "three", "new"}));
}

TEST(FileDisk, ItsPositionGrowsAcrossCompactionsAndRestarts) {
  const Folder folder;
  write_three(folder.path());
  const LogPosition before = FileDisk(folder.path(), "test").position();

  FileDisk(folder.path(), "test").write(std::vector{compact({})});
  EXPECT_GT(FileDisk(folder.path(), "test").position(), before);
}

TEST(FileDisk, TheFileGrowsByWholeBlocks) {
  const Folder folder;
  std::vector<Bytes> records;
  for (std::size_t length = 0; length < 150; ++length) {
    FileDisk disk(folder.path(), "test");
    EXPECT_EQ(disk.log().torn_bytes(), 0U) << "zero padding should not count as a torn record";
    records.emplace_back(length, '\0');  // a record may end with zeros, too
    disk.write(std::vector{persist(records.back())});
    EXPECT_EQ(fs::file_size(folder.records()) % 4096, 0U);
  }
  EXPECT_EQ(FileDisk(folder.path(), "test").read(), records);
}

TEST(FileDisk, DamageInTheMiddleIsRefusedAndNothingIsLost) {
  const Folder folder;
  write_three(folder.path());
  std::string damaged = read_file(folder.records());
  damaged[damaged.find("one")] = 'O';
  overwrite(folder.records(), damaged);

  EXPECT_EQ(problem(folder.path()), "record 1 in " + folder.records().string() +
                                        " was damaged, at byte 21; nothing was changed");
  EXPECT_EQ(read_file(folder.records()), damaged);
}

TEST(FileDisk, ADamagedLengthHidesNoRecords) {
  const Folder folder;
  write_three(folder.path());
  std::string damaged = read_file(folder.records());
  const std::size_t length_field = damaged.find("one") - record_header_bytes;
  damaged[length_field + 3] = '\x7f';  // the most significant byte, so the length is 2 GB now
  overwrite(folder.records(), damaged);

  EXPECT_NE(problem(folder.path()).find("record 1 "), std::string::npos);
  EXPECT_EQ(read_file(folder.records()), damaged);
}

TEST(FileDisk, DataOfAnotherProtocolIsRefused) {
  const Folder folder;
  write_three(folder.path());
  const std::string before = read_file(folder.records());
  EXPECT_EQ(problem(folder.path(), "raft"),
            "the data in " + folder.path().string() +
                " belongs to another protocol or version: it begins with \"octet "
                "records 4 test\"");
  EXPECT_EQ(read_file(folder.records()), before);
}

TEST(FileDisk, TwoProcessesCannotShareIt) {
  const Folder folder;
  const FileDisk disk(folder.path(), "test");
  EXPECT_EQ(problem(folder.path()), "another process uses the data in " + folder.path().string());
}

auto open_descriptors() {
  return std::distance(fs::directory_iterator("/proc/self/fd"), fs::directory_iterator());
}

TEST(FileDisk, AFullDiskLeavesNoDescriptorOpen) {
  const Folder folder;
  const auto before = open_descriptors();

  rlimit unlimited{};
  getrlimit(RLIMIT_FSIZE, &unlimited);
  const auto previous = std::signal(SIGXFSZ, SIG_IGN);
  const rlimit nothing{0, unlimited.rlim_max};
  setrlimit(RLIMIT_FSIZE, &nothing);

  const auto fill = [&] { const FileDisk disk(folder.path(), "test"); };
  EXPECT_THROW(fill(), std::system_error);

  setrlimit(RLIMIT_FSIZE, &unlimited);
  std::signal(SIGXFSZ, previous);
  EXPECT_EQ(open_descriptors(), before);
}

}  // namespace
}  // namespace octet
