#include "stage6-mapreduce/apps/connect/csv_file.h"

#include <gtest/gtest.h>

#include <fstream>
#include <stdexcept>

#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"

namespace octet::connect {
namespace {

using Texts = std::vector<std::string>;

class CsvFile {
 public:
  explicit CsvFile(const std::string& text) { save(text); }

  /// Overwrites the file in place, as some editors do.
  void save(const std::string& text) const { std::ofstream(path) << text; }

  Chunk read(const ChunkLimits& limits = {}, bool is_final = false) const {
    return read_csv(path, {}, limits, is_final);
  }

  /// Returns the error from reading the file, without the leading path.
  std::string problem(const ChunkLimits& limits = {}) const {
    return error_of<std::runtime_error>([&] { read(limits, /*is_final=*/true); })
        .erase(0, path.string().size());
  }

  TemporaryFolder folder;
  std::filesystem::path path = folder.path() / "data.csv";
};

Texts texts_of(const Chunk& chunk) {
  Texts texts;
  for (const CsvRecord& record : chunk.records) texts.push_back(record.text);
  return texts;
}

TEST(CsvFile, ALineBreakInQuotesBelongsToTheRecord) {
  const CsvFile file("1,\"a\nb\"\r\n\n2,\"say \"\"no\"\"\"\n");
  const Chunk chunk = file.read();
  EXPECT_EQ(texts_of(chunk), Texts({"1,\"a\nb\"", "2,\"say \"\"no\"\"\""}));
  EXPECT_EQ(chunk.records[0].columns, Texts({"1", "a\nb"}));
  EXPECT_EQ(chunk.records[1].columns, Texts({"2", "say \"no\""}));
  EXPECT_EQ(chunk.end.line, 5);
}

TEST(CsvFile, WaitsForTheLineBreak) {
  const CsvFile file("1\n2");
  EXPECT_EQ(texts_of(file.read()), Texts({"1"}));
  const Chunk whole = file.read({}, /*is_final=*/true);
  EXPECT_EQ(texts_of(whole), Texts({"1", "2"}));
  EXPECT_EQ(whole.end.byte, 3);
  EXPECT_TRUE(read_csv(file.path, whole.end, {}, /*is_final=*/true).records.empty());
}

TEST(CsvFile, RecordsBetweenTwoPositionsStayTheSame) {
  const CsvFile file("1\n2");
  const Chunk whole = file.read({}, /*is_final=*/true);
  std::ofstream(file.path, std::ios::app) << "3\n4\n";
  EXPECT_EQ(texts_of(read_csv_between(file.path, {}, whole.end)), Texts({"1", "2"}));
}

TEST(CsvFile, ReportsAnUnclosedQuote) {
  const CsvFile file("1\n2,\"a\nb\n");
  EXPECT_EQ(texts_of(file.read()), Texts({"1"}));
  EXPECT_THROW(read_csv(file.path, file.read().end, {}, /*is_final=*/false), Incomplete);
  EXPECT_EQ(CsvFile("\"a\nb\n").problem(), ":1: a quote is not closed");
  EXPECT_EQ(CsvFile("\"a\nb\n").problem({.bytes = 4}),
            ":1: a record has more than 4 bytes; maybe a quote is not closed");
}

TEST(CsvFile, ReportsAMisplacedQuote) {
  const CsvFile file("1\n2\n\"a\"b\n");
  const Chunk chunk = file.read();
  EXPECT_EQ(texts_of(chunk), Texts({"1", "2"}));
  EXPECT_THROW(read_csv(file.path, chunk.end, {}, /*is_final=*/false), std::runtime_error);
  EXPECT_EQ(CsvFile("a\"b\n").problem(),
            ":1: a quote is in the wrong place; write \"\" for a quote inside quotes");
}

TEST(CsvFile, SkipsTheByteOrderMark) {
  const CsvFile file("\xef\xbb\xbf\"x\",y\n2\n");
  const Chunk chunk = file.read({.records = 1});
  EXPECT_EQ(texts_of(chunk), Texts({"\"x\",y"}));
  EXPECT_EQ(chunk.records[0].columns, Texts({"x", "y"}));
  EXPECT_EQ(texts_of(read_csv(file.path, chunk.end, {}, /*is_final=*/false)), Texts({"2"}));
  EXPECT_EQ(texts_of(read_csv_between(file.path, {}, chunk.end)), texts_of(chunk));
}

TEST(CsvFile, RejectsUtf16) {
  using namespace std::string_literals;
  for (const std::string& text : {"\xff\xfe\x31\0\n\0"s, "\xfe\xff\0\x31\0\n"s, "1\0\n\0"s}) {
    EXPECT_EQ(CsvFile(text).problem(), ":1: this is UTF-16; save the file as UTF-8");
  }
}

TEST(CsvFile, AFileThatIsBeingSavedWaits) {
  const CsvFile file("1\n");
  const Position end = file.read().end;

  file.save("");
  EXPECT_THROW(read_csv(file.path, end, {}, /*is_final=*/false), Incomplete);

  std::filesystem::remove(file.path);
  EXPECT_THROW(read_csv(file.path, end, {}, /*is_final=*/false), Incomplete);

  file.save("1\n2\n");
  EXPECT_EQ(texts_of(read_csv(file.path, end, {}, /*is_final=*/false)), Texts({"2"}));
}

TEST(CsvFile, ChangesBeforeThePositionAreRefused) {
  const CsvFile file("one\ntwo\n");
  const Chunk chunk = file.read();

  file.save("one\n2\nthree\n");
  // The error must not be an Incomplete, which would tell the caller to wait and retry. If it were,
  // error_of<Incomplete>() would swallow it and EXPECT_THROW would fail.
  EXPECT_THROW(
      error_of<Incomplete>([&] { read_csv(file.path, chunk.end, {}, /*is_final=*/false); }),
      std::runtime_error);
  EXPECT_THROW(read_csv_between(file.path, {}, chunk.end), std::runtime_error);
}

}  // namespace
}  // namespace octet::connect
