#include "tools/instructor/release/declared_parts.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <regex>
#include <vector>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"

namespace octet::release {
namespace {

std::vector<std::string> declaring_files(const Git& course, const std::string& commit) {
  static const std::regex declares(R"(stage[^/]*/(CMakeLists\.txt|withheld\.json))");
  std::vector<std::string> files = course.lines({"ls-tree", "-r", "--name-only", commit});
  std::erase_if(files, [](const std::string& file) { return !std::regex_match(file, declares); });
  return files;
}

}  // namespace

std::map<std::string, DeclaredPart> declared_parts(const lab::Project& project, const Git& course,
                                                   const std::string& commit) {
  const TemporaryFolder tree;
  course.extract(commit, declaring_files(course, commit), tree.path());

  const lab::Captured report = lab::capture(
      {"cmake", "-DTREE=" + tree.path().string(), "-P", project.root() / "cmake/report.cmake"});
  const auto stages = nlohmann::json::parse(report.output, nullptr, /*allow_exceptions=*/false);
  if (report.status != 0 || !stages.is_array()) {
    throw lab::Failure(
        fmt::format("CMake cannot read the parts of the release {}:\n{}", commit, report.output));
  }

  std::map<std::string, DeclaredPart> parts;
  for (const auto& stage : stages) {
    for (const auto& part : stage.at("parts")) {
      parts[part.at("id").get<std::string>()] = {.is_left_out = part.at("left_out"),
                                                 .hidden_weight = part.at("hidden_weight")};
    }
  }
  return parts;
}

}  // namespace octet::release
