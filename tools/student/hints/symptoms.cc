#include "tools/student/hints/symptoms.h"

#include <fmt/format.h>

#include <charconv>
#include <sstream>

#include "runtime/read_file.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/project.h"

namespace octet::hints {
namespace {

constexpr auto symptoms_file = "symptoms.txt";

}  // namespace

RecordedSymptoms read_symptoms(const std::filesystem::path& stage) {
  RecordedSymptoms recorded;
  for (const std::string& line :
       lab::lines_of(try_read_file(lab::grader_of(stage) / symptoms_file).value_or(""))) {
    std::istringstream words(line);
    std::string test;
    words >> test;

    bool fails = false;
    for (std::string word; words >> word;) {
      if (word == "fails") fails = true;

      int mutant = 0;
      const auto parsed = std::from_chars(word.data(), word.data() + word.size(), mutant);
      if (parsed.ec == std::errc()) recorded[mutant][test] = fails;
    }
  }
  return recorded;
}

void write_symptoms(const std::filesystem::path& stage, const RecordedSymptoms& recorded) {
  struct Mutants {
    std::string passing;
    std::string failing;
  };

  std::map<std::string, Mutants> by_test;
  for (const auto& [mutant, symptoms] : recorded) {
    for (const auto& [test, fails] : symptoms) {
      Mutants& mutants = by_test[test];
      (fails ? mutants.failing : mutants.passing) += fmt::format(" {}", mutant);
    }
  }

  std::string text;
  for (const auto& [test, mutants] : by_test) {
    text += fmt::format("{} passes{} fails{}\n", test, mutants.passing, mutants.failing);
  }
  lab::write_file(lab::grader_of(stage) / symptoms_file, text);
}

}  // namespace octet::hints
