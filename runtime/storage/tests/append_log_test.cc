// Tests how a log tells a crash from damage.
#include "runtime/storage/append_log.h"

#include <gtest/gtest.h>

#include <fstream>

#include "runtime/read_file.h"
#include "runtime/storage/disk_error.h"
#include "runtime/storage/record_file.h"
#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet {
namespace {

using record_file::sector_bytes;
using Records = AppendLog::Records;

/// The two files of a log that isn't open.
struct Saved {
  std::string log;
  std::string mark;
};

class LogFolder {
 public:
  std::filesystem::path file() const { return folder_.path() / "log"; }
  AppendLog open() const { return AppendLog(file(), {.format = {"test", 1}}); }

  Saved save() const { return {read_file(file()), read_file(file().string() + ".flushed")}; }
  void restore(const Saved& saved) const {
    std::ofstream(file()) << saved.log;
    std::ofstream(file().string() + ".flushed") << saved.mark;
  }

  /// Returns the offset at which the write ends.
  std::size_t append(const Records& records) const {
    AppendLog log = open();
    log.append(records);
    return log.size();
  }

  /// Whether these files are refused for having lost records, and left as they are.
  bool refuses(const Saved& saved) const {
    restore(saved);
    const bool is_refused = !error_of<LostRecords>([&] { open(); }).empty();
    return is_refused && save().log == saved.log && save().mark == saved.mark;
  }

 private:
  TemporaryFolder folder_;
};

Saved with_zeros(Saved saved, std::size_t begin, std::size_t end) {
  saved.log.replace(begin, end - begin, end - begin, '\0');
  return saved;
}

TEST(AppendLog, AnyFlippedBitInTheLastRecordIsDamage) {
  const LogFolder folder;
  const std::size_t begin = folder.append({std::string(480, 'a')});
  const std::size_t end = folder.append({"x" + std::string(1100, '\0') + '\1'});
  const Saved saved = folder.save();

  for (std::size_t at = begin; at < end; ++at) {
    Saved flipped = saved;
    flipped.log[at] ^= 1;
    ASSERT_TRUE(folder.refuses(flipped)) << "byte " << at;
  }
}

TEST(AppendLog, AFlippedBitIsDamageEvenWithoutAnUpToDateMark) {
  const LogFolder folder;
  const std::size_t begin = folder.append({"first"});
  const std::string old_mark = folder.save().mark;
  const std::size_t end = folder.append({std::string("last\0\0\0\0", 8)});
  const std::string log = folder.save().log;

  for (std::size_t at = begin; at < end; ++at) {
    std::string flipped = log;
    flipped[at] ^= 0x20;
    EXPECT_TRUE(folder.refuses({flipped, old_mark})) << "byte " << at;
    EXPECT_TRUE(folder.refuses({flipped, ""})) << "byte " << at;
  }
}

TEST(AppendLog, ABlankSectorIsACrashOnlyInAnUnflushedWrite) {
  const LogFolder folder;
  const std::size_t begin = folder.append({"kept"});
  const std::string old_mark = folder.save().mark;
  const std::size_t end = folder.append({std::string(1500, 'x'), "same write"});
  const Saved saved = folder.save();

  EXPECT_TRUE(folder.refuses(with_zeros(saved, begin, end)));
  for (std::size_t sector = 0; sector < end; sector += sector_bytes) {
    const Saved blank = with_zeros(saved, std::max(sector, begin), sector + sector_bytes);
    EXPECT_TRUE(folder.refuses(blank)) << "sector at " << sector;

    folder.restore({blank.log, old_mark});
    EXPECT_GT(folder.open().torn_bytes(), 0U);
    folder.append({"next"});
    EXPECT_EQ(folder.open().read(), (Records{"kept", "next"})) << "sector at " << sector;
  }
}

TEST(AppendLog, ALostMarkIsNamedUntilTheUserWaivesIt) {
  const LogFolder other;
  other.append({"two"});
  const LogFolder folder;
  folder.append({"one"});
  const Saved saved = folder.save();

  for (const std::string& mark : {std::string(), saved.mark.substr(1), other.save().mark}) {
    folder.restore({saved.log, mark});
    const std::string error = error_of<DiskError>([&] { folder.open(); });
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "log.flushed is missing, is damaged", error);
    EXPECT_EQ(folder.save().mark, mark);
  }

  folder.restore({saved.log, "accept\n"});
  EXPECT_EQ(folder.open().read(), Records{"one"});
  EXPECT_EQ(folder.save().mark, saved.mark);
}

TEST(AppendLog, AnUnflushedWriteMayEndAnywhere) {
  const LogFolder folder;
  const std::size_t begin = folder.append({"kept"});
  const std::string old_mark = folder.save().mark;
  const std::size_t end = folder.append({"unfinished"});
  const std::string log = folder.save().log;

  for (std::size_t size = begin; size < end; ++size) {
    folder.restore({log.substr(0, size), old_mark});
    EXPECT_EQ(folder.open().read(), Records{"kept"});
  }
}

TEST(AppendLog, ABlankSectorBeforeTheLastWriteIsDamage) {
  const LogFolder folder;
  folder.append({std::string(1500, 'x')});
  folder.append({"later"});
  const Saved saved = with_zeros(folder.save(), sector_bytes, 2 * sector_bytes);

  EXPECT_TRUE(folder.refuses(saved));
  EXPECT_TRUE(folder.refuses({saved.log, ""}));
}

TEST(AppendLog, NoticesALostTail) {
  const LogFolder folder;
  const std::size_t first_end = folder.append({"one"});
  folder.append({"two"});
  const std::size_t end = folder.append({"three"});
  const Saved saved = folder.save();

  for (std::size_t size = 0; size < end; ++size) {
    EXPECT_TRUE(folder.refuses({saved.log.substr(0, size), saved.mark})) << size << " bytes";
  }
  EXPECT_TRUE(folder.refuses(with_zeros(saved, first_end, end)));
}

TEST(AppendLog, NoticesDamageWhileItIsOpen) {
  const LogFolder folder;
  AppendLog log = folder.open();
  log.append({"one", "two"});

  std::filesystem::resize_file(folder.file(), log.size() - 1);
  EXPECT_THROW(log.read(), LostRecords);
}

TEST(AppendLog, StartsOverOnlyIfBothFilesAreDeleted) {
  const LogFolder folder;
  folder.append({"one"});
  std::filesystem::remove(folder.file());
  EXPECT_THROW(folder.open(), LostRecords);

  std::filesystem::remove(folder.file().string() + ".flushed");
  folder.append({"2"});
  EXPECT_EQ(folder.open().read(), Records{"2"});
}

TEST(AppendLog, LeavesANewerFormatUntouched) {
  const LogFolder folder;
  std::ofstream(folder.file()) << "octet test 2\nfuture";
  const auto migrate = [](std::string_view) { return Records(); };

  const auto open = [&] { AppendLog(folder.file(), {.format = {"test", 1}, .migrate = migrate}); };
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "newer release", error_of<DiskError>(open));
  EXPECT_EQ(read_file(folder.file()), "octet test 2\nfuture");
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.file().parent_path()), {}), 1);
}

TEST(AppendLog, RemovesTheDraftOfAKilledWriter) {
  const LogFolder folder;
  const std::filesystem::path draft = folder.file().parent_path() / ".log.draft-123";
  folder.append({"kept"});
  std::ofstream(draft) << "half a new fi";

  EXPECT_EQ(folder.open().read(), Records{"kept"});
  EXPECT_FALSE(exists(draft));
}

}  // namespace
}  // namespace octet
