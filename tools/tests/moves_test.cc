#include "tools/student/subcommands/moves.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "runtime/read_file.h"

namespace octet::source {
namespace {

using Moves = std::vector<RepeatedMove>;

TEST(Moves, AreFoundInAnyLoop) {
  EXPECT_EQ(repeated_moves("for (Id id : ids) {\n  if (id != me) send(id, std::move(note));\n}"),
            (Moves{{2, "note"}}));
  EXPECT_EQ(repeated_moves("while (more()) send(std::move(note));"), (Moves{{1, "note"}}));
  EXPECT_EQ(repeated_moves("for (Id id : ids) { note.to = id; send(std::move(note)); }"),
            (Moves{{1, "note"}}));
}

TEST(Moves, AreFineIfTheyCannotRepeat) {
  for (const char* const correct : {
           "for (Note& note : notes) send(std::move(note));",
           "for (Id id : ids) { Note note{id}; send(std::move(note)); }",
           "for (Id id : ids) { send(std::move(note)); note = {}; }",
           "for (Id id : ids) { send(std::move(notes)); notes.clear(); }",
           "for (Id id : ids) { if (id == leader) { send(std::move(note)); break; } }",
           "for (Id id : ids) count(id); send(std::move(note));",
           "for (",
       }) {
    EXPECT_EQ(repeated_moves(correct), Moves()) << correct;
  }
}

TEST(Moves, NoneRepeatsInOurSolutions) {
  namespace fs = std::filesystem;
  for (const fs::path& stage : fs::directory_iterator(OCTET_ROOT)) {
    if (!stage.filename().string().starts_with("stage")) continue;
    for (const fs::path& file : fs::recursive_directory_iterator(stage / "reference")) {
      if (file.extension() != ".cc") continue;
      EXPECT_TRUE(repeated_moves(read_file(file)).empty()) << file;
    }
  }
}

}  // namespace
}  // namespace octet::source
