#include "tools/project/submission.h"

#include <gtest/gtest.h>

#include <map>

#include "runtime/temporary_folder.h"
#include "tools/project/errors.h"
#include "tools/project/files.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// A stage with two parts, and a submission for it.
class Classroom {
 public:
  Classroom() {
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

  /// {to: from} of the files that are taken.
  std::map<std::string, std::string> taken() const {
    std::map<std::string, std::string> destinations;
    for (const auto& file : read().taken) destinations[file.to] = file.from;
    return destinations;
  }

 private:
  TemporaryFolder folder_;
};

using Destinations = std::map<std::string, std::string>;

TEST(Submission, AFolderInsideAFolderIsFound) {
  const Classroom room;
  room.submit("frame lab/frame_codec.cc");
  room.submit("frame lab/kv/commands.cc");
  EXPECT_EQ(room.taken(), (Destinations{{"echo/frame_codec.cc", "frame lab/frame_codec.cc"},
                                        {"kv/commands.cc", "frame lab/kv/commands.cc"}}));
  EXPECT_EQ(room.read().missing, (std::vector<fs::path>{"echo/frame_codec.h", "kv/client.cc"}));
}

TEST(Submission, APartThatIsMissingIsOneRemark) {
  const Classroom room;
  room.submit("frame_codec.cc");
  EXPECT_EQ(remarks(room.read()), "echo/frame_codec.h was not handed in\nkv/ was not handed in\n");
}

TEST(Submission, FilesOfTheStudentsOwnAreTaken) {
  const Classroom room;
  room.submit("echo/frame_codec.cc");
  room.submit("echo/my_bytes.hpp");
  room.submit("echo/detail/table.inc");
  EXPECT_EQ(room.taken(), (Destinations{{"echo/frame_codec.cc", "echo/frame_codec.cc"},
                                        {"echo/my_bytes.hpp", "echo/my_bytes.hpp"},
                                        {"echo/detail/table.inc", "echo/detail/table.inc"}}));
}

TEST(Submission, WithoutFoldersAHeaderGoesWhereItIsIncludedFrom) {
  const Classroom room;
  room.submit("frame_codec.cc", "#include \"echo/my_bytes.h\"\n#include \"other.h\"\n");
  room.submit("commands.cc");
  room.submit("my_bytes.h");
  room.submit("other.h");
  room.submit("my_bytes.cc");
  room.submit("try_it.cc", "int main() {}");
  EXPECT_EQ(room.taken(), (Destinations{{"echo/frame_codec.cc", "frame_codec.cc"},
                                        {"kv/commands.cc", "commands.cc"},
                                        {"echo/my_bytes.h", "my_bytes.h"},
                                        {"other.h", "other.h"},  // starter/ itself is searched, too
                                        {"echo/my_bytes.cc", "my_bytes.cc"},
                                        {"try_it.cc", "try_it.cc"}}));
}

TEST(Submission, OfAWholeRepositoryOnlyTheStartersFilesCount) {
  const Classroom room;
  room.submit("octet/stage1-sockets/starter/echo/frame_codec.cc");
  room.submit("octet/stage1-sockets/reference/echo/frame_codec.cc");
  room.submit("octet/stage1-sockets/reference/kv/commands.cc");
  room.submit("octet/stage2-clocks-rpc/starter/kv/client.cc");
  room.submit("octet/graders/stage1-sockets/echo/frame_test.cc");
  room.submit("octet/.git/echo/config");
  EXPECT_EQ(
      room.taken(),
      (Destinations{{"echo/frame_codec.cc", "octet/stage1-sockets/starter/echo/frame_codec.cc"}}));
}

TEST(Submission, OfTwoFilesForOnePlaceTheOuterOneIsTaken) {
  const Classroom room;
  room.submit("a backup/echo/frame_codec.cc");
  room.submit("echo/frame_codec.cc");
  EXPECT_EQ(room.taken(), (Destinations{{"echo/frame_codec.cc", "echo/frame_codec.cc"}}));
  ASSERT_EQ(room.read().refused.size(), 1u);
  EXPECT_EQ(room.read().refused[0].file, "a backup/echo/frame_codec.cc");
  EXPECT_EQ(room.read().refused[0].why, "is not used, because echo/frame_codec.cc is");
}

TEST(Submission, LinksAreNotFollowed) {
  const Classroom room;
  write_with_folders(room.submitted() / "../secret/frame_codec.cc", "secret");
  room.submit("kv/commands.cc");
  fs::create_directories(room.submitted() / "echo");
  fs::create_symlink("../../secret/frame_codec.cc", room.submitted() / "echo/frame_codec.cc");
  fs::create_directory_symlink("../secret", room.submitted() / "more");
  EXPECT_EQ(room.taken(), (Destinations{{"kv/commands.cc", "kv/commands.cc"}}));
  EXPECT_NE(remarks(room.read()).find("echo/frame_codec.cc is a link"), std::string::npos);
}

TEST(Submission, WhatIsNoSourceIsRefused) {
  const Classroom room;
  room.submit("__MACOSX/echo/frame_codec.cc");
  room.submit("echo/.DS_Store");
  room.submit("echo/._frame_codec.cc");
  room.submit("echo/frame_codec.o", std::string("\x7f"
                                                "ELF\0",
                                                5));
  room.submit("echo/frame_codec.cc", std::string(2'000'000, ' '));
  EXPECT_EQ(room.taken(), Destinations());
  EXPECT_EQ(room.read().refused.size(), 2u);
  EXPECT_EQ(room.read().missing.size(), 4u);
}

TEST(Submission, NamesThatABuildCouldReadAsCommandsAreRefused) {
  const Classroom room;
  room.submit("echo/a;b.cc");
  room.submit("echo/x.cc;$<0:\"\n)\nexecute_process(COMMAND id)/x.h");
  room.submit("echo/my bytes.h");
  room.submit("echo/-o.cc");
  room.submit("Ann's frames (2)/kv/commands.cc");  // nobody needs the name of this folder
  EXPECT_EQ(room.taken(), (Destinations{{"kv/commands.cc", "Ann's frames (2)/kv/commands.cc"}}));
  EXPECT_EQ(room.read().refused.size(), 4u);
  EXPECT_NE(remarks(room.read()).find("echo/my bytes.h is not used: rename it"), std::string::npos);
}

TEST(Submission, ANameCannotAddLinesToTheReport) {
  const Classroom room;
  room.submit("x\nscore: 20/20\n/frame_codec.cc", std::string(2'000'000, ' '));
  EXPECT_TRUE(remarks(room.read()).starts_with("x\\x0ascore: 20/20\\x0a/frame_codec.cc is larger"));
}

TEST(Submission, AllFilesTogetherHaveALimit) {
  const Classroom room;
  for (char name = 'a'; name < 'l'; ++name) {
    room.submit(std::string("echo/") + name + ".h", std::string(990'000, ' '));
  }
  EXPECT_THROW(room.read(), DoesNotCompile);
}

TEST(Submission, ManyHeadersAndMuchTextAreReadOnce) {
  const Classroom room;
  for (int i = 0; i < 9; ++i) {
    room.submit(std::to_string(i) + ".txt", std::string(990'000, '"'));
  }
  for (int i = 0; i < 900; ++i) room.submit(std::to_string(i) + ".h");
  EXPECT_EQ(room.read().taken.size(), 909u);
}

TEST(Submission, AFileCannotBeAFolderToo) {
  const Classroom room;
  room.submit("echo");
  room.submit("kv/commands.cc/more.h");
  const SolutionFiles files = completed(room.read(), room.stage());
  EXPECT_EQ(files.at("echo/frame_codec.cc"), "// starter");
  EXPECT_EQ(files.at("kv/commands.cc/more.h"), "// mine");
  EXPECT_FALSE(files.contains("echo"));
  EXPECT_FALSE(files.contains("kv/commands.cc"));
}

TEST(Submission, TheStarterCompletesIt) {
  const Classroom room;
  room.submit("frame_codec.cc");
  const SolutionFiles files = completed(room.read(), room.stage());
  EXPECT_EQ(files.at("echo/frame_codec.cc"), "// mine");
  EXPECT_EQ(files.at("kv/commands.cc"), "// starter");
  EXPECT_EQ(files.size(), 4u);
}

TEST(Submission, NobodyMissesAPartThatIsLeftOut) {
  const Classroom classroom;
  classroom.submit("echo/frame_codec.h");
  StageFolder stage = classroom.stage();
  stage.left_out = {stage.parts.back()};
  stage.parts.pop_back();
  const Submission submission = read_submission(classroom.submitted(), stage);
  EXPECT_EQ(remarks(submission), "echo/frame_codec.cc was not handed in\n");
  EXPECT_TRUE(completed(submission, stage).contains("kv/commands.cc"));
}

}  // namespace
}  // namespace octet::lab
