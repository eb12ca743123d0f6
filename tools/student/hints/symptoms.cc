#include "tools/student/hints/symptoms.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <sstream>

#include "runtime/random.h"
#include "runtime/read_file.h"
#include "tools/shared/project/project.h"
#include "tools/shared/system/files.h"

namespace octet::hints {
namespace {

constexpr std::size_t symptom_length = 8;
constexpr auto symptoms_file = "symptoms.txt";

/// Returns the runs of two or more lowercase letters outside quotation marks.
std::set<std::string> words_of(const std::string& line) {
  std::set<std::string> words;
  std::string word;
  bool is_quoted = false;
  for (const char character : line + ' ') {
    if (character == '"') is_quoted = !is_quoted;
    if (!is_quoted && character >= 'a' && character <= 'z') {
      word += character;
      continue;
    }
    if (word.size() > 1) words.insert(word);
    word.clear();
  }
  return words;
}

}  // namespace

Symptom symptom_of(const std::string& message) {
  std::set<std::string> words;
  for (const std::string& line : lab::lines_of(message)) {
    const bool is_detail =
        line.find_first_of(" 0123456789") == 0 || line.starts_with("at graders/");
    if (words.empty() || !is_detail) words.merge(words_of(line));
  }

  Symptom symptom;
  for (std::size_t seed = 0; seed < symptom_length; ++seed) {
    std::uint64_t least = UINT64_MAX;
    for (const std::string& word : words) least = std::min(least, mix(seed, word));
    symptom += static_cast<char>('a' + least % 26);
  }
  return symptom;
}

double similarity(const Symptom& one, const Symptom& other) {
  double equal = 0;
  for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
    if (one[i] == other[i]) ++equal;
  }
  return equal / symptom_length;
}

RecordedSymptoms read_symptoms(const std::filesystem::path& stage) {
  RecordedSymptoms recorded;
  for (const std::string& line :
       lab::lines_of(try_read_file(lab::grader_of(stage) / symptoms_file).value_or(""))) {
    std::istringstream words(line);
    std::string test;
    words >> test;
    for (int mutant = 0; words >> mutant;) {
      Symptom& symptom = recorded[mutant][test];
      if (words.get() == '=') words >> symptom;
    }
  }
  return recorded;
}

void write_symptoms(const std::filesystem::path& stage, const RecordedSymptoms& recorded) {
  std::map<std::string, std::string> lines;
  for (const auto& [mutant, symptoms] : recorded) {
    for (const auto& [test, symptom] : symptoms) {
      lines[test] += fmt::format(" {}{}{}", mutant, symptom.empty() ? "" : "=", symptom);
    }
  }

  std::string text;
  for (const auto& [test, line] : lines) text += fmt::format("{}{}\n", test, line);
  lab::write_file(lab::grader_of(stage) / symptoms_file, text);
}

}  // namespace octet::hints
