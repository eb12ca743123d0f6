#include "tools/instructor/release/contents.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>

#include "runtime/version.h"
#include "tools/shared/files/files.h"

namespace octet::release {

std::string describe(const Contents& contents) {
  if (contents.through == 1) return "stage 1";
  return fmt::format("stages 1 {} {}", contents.through == 2 ? "and" : "to", contents.through);
}

std::string message_of(const Contents& contents) {
  std::string message =
      fmt::format("Hand out {}{}\n\nOctet-stages: {}\n", describe(contents),
                  contents.solved_parts.empty() ? "" : ", with solutions", contents.through);
  message += version_line() + '\n';

  const auto add = [&](const char* key, const std::vector<std::string>& words) {
    if (!words.empty()) message += fmt::format("{}: {}\n", key, fmt::join(words, " "));
  };
  add("Octet-parts", contents.parts);
  add("Octet-solved-parts", contents.solved_parts);
  const bool has_course_file = !contents.deadlines.empty();  // which says what is left out
  if (!has_course_file) add("Octet-left-out", contents.left_out);
  add("Octet-hidden", contents.hidden_tests);
  add("Octet-hidden-later", contents.hidden_later);
  if (contents.has_hints) message += "Octet-hints: yes\n";
  if (contents.has_tutor_instructions) message += "Octet-tutor: yes\n";
  return message;
}

Contents contents_of(const std::string& message) {
  Contents contents{.has_hints = false};

  for (const std::string& line : lab::lines_of(message)) {
    std::istringstream words(line);
    std::string key;
    words >> key;
    if (key == "Octet-stages:") words >> contents.through;
    if (key == "Octet-solutions:") words >> contents.solutions;
    if (key == "Octet-version:") words >> contents.version;
    if (key == "Octet-hints:") contents.has_hints = true;
    if (key == "Octet-tutor:") contents.has_tutor_instructions = true;

    for (std::string word; words >> word;) {
      if (key == "Octet-parts:") contents.parts.push_back(word);
      if (key == "Octet-solved-parts:") contents.solved_parts.push_back(word);
      if (key == "Octet-left-out:") contents.left_out.push_back(word);
      if (key == "Octet-hidden:") contents.hidden_tests.push_back(word);
      if (key == "Octet-hidden-later:") contents.hidden_later.push_back(word);
    }
  }

  if (contents.version.starts_with('v')) contents.version.erase(0, 1);
  return contents;
}

std::string version_line() {
  // Octet 5.3 and older compare only the leading number, and would downgrade a newer course. They
  // can't parse the "v", so they refuse.
  return fmt::format("Octet-version: v{}", octet_version);
}

}  // namespace octet::release
