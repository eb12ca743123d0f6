#include "tools/shared/submission/submission.h"

#include <gtest/gtest.h>

#include <map>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/submission/suspicious_code.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;
using Destinations = std::map<std::string, std::string>;

/// Provides a two-part stage and a submission folder.
class SubmissionFixture {
 public:
  SubmissionFixture() {
    for (const char* file :
         {"echo/frame_codec.h", "echo/frame_codec.cc", "kv/commands.cc", "kv/client.cc"}) {
      write_with_folders(starter() / file, "// starter");
    }
  }

  StageFolder stage() const {
    return {.number = 1,
            .name = "sockets",
            .folder = folder_.path() / "stage1-sockets",
            .parts = {{.id = "1a", .folder = "echo", .title = "Echo"},
                      {.id = "1b", .folder = "kv", .title = "Store"}}};
  }
  fs::path starter() const { return stage().folder / "starter"; }
  fs::path submitted() const { return folder_.path() / "submission"; }

  void submit(const fs::path& file, const std::string& text = "// mine") const {
    write_with_folders(submitted() / file, text);
  }
  Submission read() const { return read_submission(submitted(), stage()); }

  /// Maps each accepted file's destination to the submitted path.
  Destinations taken() const {
    Destinations destinations;
    for (const auto& file : read().taken) destinations[file.to] = file.from;
    return destinations;
  }

 private:
  TemporaryFolder folder_;
};

TEST(Submission, AFolderInsideAFolderIsFound) {
  const SubmissionFixture fixture;
  fixture.submit("frame lab/frame_codec.cc");
  fixture.submit("frame lab/kv/commands.cc");
  EXPECT_EQ(fixture.taken(), (Destinations{{"echo/frame_codec.cc", "frame lab/frame_codec.cc"},
                                           {"kv/commands.cc", "frame lab/kv/commands.cc"}}));
  EXPECT_EQ(fixture.read().missing, (std::vector<fs::path>{"echo/frame_codec.h", "kv/client.cc"}));
}

TEST(Submission, TheStudentsOwnTestsAreNotTaken) {
  const SubmissionFixture fixture;
  fixture.submit("my-tests/helper.cc");
  fixture.submit("tests/cluster_test.cc");
  fixture.submit("echo_test.cc", "#include \"graders/harness/my_test.h\"\n");
  EXPECT_EQ(fixture.taken(), Destinations{});
}

TEST(Submission, APartThatIsMissingIsOneRemark) {
  const SubmissionFixture fixture;
  fixture.submit("frame_codec.cc");
  EXPECT_EQ(remarks(fixture.read()),
            "echo/frame_codec.h was not handed in\nkv/ was not handed in\n");
}

TEST(Submission, FilesOfTheStudentsOwnAreTaken) {
  const SubmissionFixture fixture;
  fixture.submit("echo/frame_codec.cc");
  fixture.submit("echo/my_bytes.hpp");
  fixture.submit("echo/detail/table.inc");
  EXPECT_EQ(fixture.taken(), (Destinations{{"echo/frame_codec.cc", "echo/frame_codec.cc"},
                                           {"echo/my_bytes.hpp", "echo/my_bytes.hpp"},
                                           {"echo/detail/table.inc", "echo/detail/table.inc"}}));
}

TEST(Submission, WithoutFoldersAHeaderGoesWhereItIsIncludedFrom) {
  const SubmissionFixture fixture;
  fixture.submit("frame_codec.cc", "#include \"echo/my_bytes.h\"\n#include \"other.h\"\n");
  fixture.submit("commands.cc");
  fixture.submit("my_bytes.h");
  fixture.submit("other.h");
  fixture.submit("my_bytes.cc");
  fixture.submit("try_it.cc", "int main() {}");
  EXPECT_EQ(fixture.taken(),
            (Destinations{{"echo/frame_codec.cc", "frame_codec.cc"},
                          {"kv/commands.cc", "commands.cc"},
                          {"echo/my_bytes.h", "my_bytes.h"},
                          {"other.h", "other.h"},  // starter/ is on the include path
                          {"echo/my_bytes.cc", "my_bytes.cc"},
                          {"try_it.cc", "try_it.cc"}}));
}

TEST(Submission, OfAWholeRepositoryOnlyTheStartersFilesCount) {
  const SubmissionFixture fixture;
  fixture.submit("octet/stage1-sockets/starter/echo/frame_codec.cc");
  fixture.submit("octet/stage1-sockets/reference/echo/frame_codec.cc");
  fixture.submit("octet/stage1-sockets/reference/kv/commands.cc");
  fixture.submit("octet/stage2-clocks-rpc/starter/kv/client.cc");
  fixture.submit("octet/graders/stage1-sockets/echo/frame_test.cc");
  fixture.submit("octet/.git/echo/config");
  EXPECT_EQ(
      fixture.taken(),
      (Destinations{{"echo/frame_codec.cc", "octet/stage1-sockets/starter/echo/frame_codec.cc"}}));
}

TEST(Submission, OfTwoFilesForOnePlaceTheOuterOneIsTaken) {
  const SubmissionFixture fixture;
  fixture.submit("a backup/echo/frame_codec.cc");
  fixture.submit("echo/frame_codec.cc");
  EXPECT_EQ(fixture.taken(), (Destinations{{"echo/frame_codec.cc", "echo/frame_codec.cc"}}));
  ASSERT_EQ(fixture.read().refused.size(), 1u);
  EXPECT_EQ(fixture.read().refused[0].file, "a backup/");
  EXPECT_EQ(fixture.read().refused[0].why, "is not used, because ./ is");
}

TEST(Submission, LinksAreNotFollowed) {
  const SubmissionFixture fixture;
  write_with_folders(fixture.submitted() / "../secret/frame_codec.cc", "secret");
  fixture.submit("kv/commands.cc");
  fs::create_directories(fixture.submitted() / "echo");
  fs::create_symlink("../../secret/frame_codec.cc", fixture.submitted() / "echo/frame_codec.cc");
  fs::create_directory_symlink("../secret", fixture.submitted() / "more");
  EXPECT_EQ(fixture.taken(), (Destinations{{"kv/commands.cc", "kv/commands.cc"}}));
  EXPECT_NE(remarks(fixture.read()).find("echo/frame_codec.cc is a link"), std::string::npos);
}

TEST(Submission, RejectsNonSourceFiles) {
  const SubmissionFixture fixture;
  fixture.submit("__MACOSX/echo/frame_codec.cc");
  fixture.submit("echo/.DS_Store");
  fixture.submit("echo/._frame_codec.cc");
  fixture.submit("echo/frame_codec.o", std::string("\177ELF\0", 5));
  fixture.submit("echo/frame_codec.cc", std::string(2'000'000, ' '));
  EXPECT_EQ(fixture.taken(), Destinations());
  EXPECT_EQ(fixture.read().refused.size(), 2u);
  EXPECT_EQ(fixture.read().missing.size(), 4u);
}

TEST(Submission, NamesThatABuildCouldReadAsCommandsAreRefused) {
  const SubmissionFixture fixture;
  fixture.submit("echo/a;b.cc");
  fixture.submit("echo/x.cc;$<0:\"\n)\nexecute_process(COMMAND id)/x.h");
  fixture.submit("echo/my bytes.h");
  fixture.submit("echo/-o.cc");
  fixture.submit("Ann's frames (2)/kv/commands.cc");  // this folder's name is discarded
  EXPECT_EQ(fixture.taken(), (Destinations{{"kv/commands.cc", "Ann's frames (2)/kv/commands.cc"}}));
  EXPECT_EQ(fixture.read().refused.size(), 4u);
  EXPECT_NE(remarks(fixture.read()).find("echo/my bytes.h is not used: rename it"),
            std::string::npos);
}

TEST(Submission, ANameCannotAddLinesToTheReport) {
  const SubmissionFixture fixture;
  fixture.submit("x\nscore: 20/20\n/frame_codec.cc", std::string(2'000'000, ' '));
  EXPECT_TRUE(
      remarks(fixture.read()).starts_with("x\\x0ascore: 20/20\\x0a/frame_codec.cc is larger"));
}

TEST(Submission, AllFilesTogetherHaveALimit) {
  const SubmissionFixture fixture;
  for (char name = 'a'; name < 'l'; ++name) {
    fixture.submit(std::string("echo/") + name + ".cc", std::string(990'000, ' '));
  }
  EXPECT_THROW(fixture.read(), DoesNotCompile);
}

TEST(Submission, FilesThatNoPartUsesCountForNoLimit) {
  const SubmissionFixture fixture;
  fixture.submit("starter/echo/frame_codec.cc", "#include \"echo/own.h\"");
  fixture.submit("starter/echo/own.h", "#include \"table.txt\"");
  fixture.submit("starter/echo/table.txt");
  for (int i = 0; i < 600; ++i) {
    fixture.submit("starter/python/env/" + std::to_string(i) + ".cc");
    fixture.submit("starter/echo/" + std::to_string(i) + ".log");
  }

  EXPECT_EQ(fixture.taken().size(), 3u);
}

TEST(Submission, AnUntouchedStarterIsNoWork) {
  const SubmissionFixture fixture;
  fixture.submit("kv/client.cc", "// starter");
  EXPECT_FALSE(check_has_work(fixture.read(), fixture.stage()));
  fixture.submit("kv/commands.cc");
  EXPECT_TRUE(check_has_work(fixture.read(), fixture.stage()));
}

TEST(Submission, ManyHeadersAndMuchTextAreReadOnce) {
  const SubmissionFixture fixture;
  for (int i = 0; i < 9; ++i) {
    fixture.submit("echo/" + std::to_string(i) + ".txt", std::string(990'000, '"'));
  }
  for (int i = 0; i < 900; ++i) fixture.submit(std::to_string(i) + ".h");
  EXPECT_EQ(fixture.read().taken.size(), 909u);
}

TEST(Submission, AFileCannotBeAFolderToo) {
  const SubmissionFixture fixture;
  fixture.submit("echo");
  fixture.submit("kv/commands.cc/more.h");
  const SolutionFiles files = with_starter_files(fixture.read(), fixture.stage());
  EXPECT_EQ(files.at("echo/frame_codec.cc"), "// starter");
  EXPECT_EQ(files.at("kv/commands.cc/more.h"), "// mine");
  EXPECT_FALSE(files.contains("echo"));
  EXPECT_FALSE(files.contains("kv/commands.cc"));
}

TEST(Submission, SourcesMayHaveBeenDeletedWithTheirFolder) {
  const SubmissionFixture fixture;
  fixture.submit("echo/frame_codec.h");
  EXPECT_TRUE(perhaps_replaced(fixture.read()).contains("kv/commands.cc"));
  write_file(fixture.starter() / "kv/commands.h", "");  // now a whole part was not handed in
  EXPECT_FALSE(perhaps_replaced(fixture.read()).contains("kv/commands.cc"));
}

TEST(Submission, FilesAreNoSignOfAnAttackIfTheExerciseUsesThem) {
  const SubmissionFixture fixture;
  fixture.submit("client.cc", "std::ofstream out(path);\nclose(file);\ngetenv(name);\n");
  EXPECT_EQ(find_suspicious_code(fixture.read(), /*may_use_files=*/true),
            "client.cc:3 uses the environment\n");
  EXPECT_TRUE(find_suspicious_code(fixture.read(), /*may_use_files=*/false)
                  .starts_with("client.cc:1 uses files"));
}

TEST(Submission, DataThatNoSourceMentionsIsNotCode) {
  const SubmissionFixture fixture;
  fixture.submit("solution/echo/frame_codec.h", "#include \"table.inc\"\n");
  fixture.submit("solution/table.inc", "getenv(name);\n");
  fixture.submit("hints.json", "close(socket)\n");
  EXPECT_EQ(find_suspicious_code(fixture.read(), /*may_use_files=*/false),
            "solution/table.inc:1 uses the environment\n");
}

TEST(Submission, SkippedPartsAreNotReportedMissing) {
  const SubmissionFixture fixture;
  fixture.submit("echo/frame_codec.h");
  StageFolder stage = fixture.stage();
  stage.left_out = {stage.parts.back()};
  stage.parts.pop_back();
  const Submission submission = read_submission(fixture.submitted(), stage);
  EXPECT_EQ(remarks(submission), "echo/frame_codec.cc was not handed in\n");
  EXPECT_TRUE(with_starter_files(submission, stage).contains("kv/commands.cc"));
}

}  // namespace
}  // namespace octet::lab
