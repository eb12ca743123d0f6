// Each trace in runs/ has a transcript beside it. After changing an explanation, run this test with
// OCTET_REWRITE=1, and review the transcripts' diff.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "runtime/trace/json_lines.h"
#include "viewer/explain/story.h"

namespace octet::explain {
namespace {

namespace fs = std::filesystem;

/// Has the verdict, the findings that a small screen can hold, and then the longer report.
std::string transcript_of(const trace::Trace& trace) {
  constexpr std::size_t on_screen = 6;
  const Run run(trace);
  const std::vector<Finding> findings = findings_of(run);

  std::string text = trace.violation + "\n\n";
  for (const StoryLine& line : story_of(run, findings)) {
    if (line.rank < on_screen)
      text += fmt::format("{}. [{}] {}\n", line.rank + 1, line.when, line.text);
  }
  return fmt::format("{}\n{}\n", text, fmt::join(listing_of(run, findings), "\n"));
}

TEST(Transcripts, MatchTheSavedRuns) {
  int count = 0;
  for (const fs::path& file : std::vector<fs::path>(fs::directory_iterator(SAVED_RUNS), {})) {
    if (file.extension() != ".trace") continue;
    std::ifstream in(file);
    const std::string transcript = transcript_of(trace::read_json_lines(in));

    const fs::path reviewed = fs::path(file).replace_extension(".txt");
    if (std::getenv("OCTET_REWRITE") != nullptr) replace_file(reviewed, transcript);
    EXPECT_EQ(transcript, read_file(reviewed)) << file;
    ++count;
  }
  EXPECT_GT(count, 0);
}

}  // namespace
}  // namespace octet::explain
