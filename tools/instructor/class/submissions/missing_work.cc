#include "tools/instructor/class/submissions/missing_work.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "runtime/contains.h"
#include "runtime/read_file.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/submissions/archive.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// True for the folders of a student's tree that hold our code, tests or other stages.
bool holds_other_code(const std::string& name, const lab::StageFolder& stage) {
  constexpr std::string_view folders[] = {"api",     "apps",    "bench",   "checker",  "docs",
                                          "drills",  "graders", "lessons", "my-tests", "reference",
                                          "runtime", "tests",   "tools"};
  const bool is_stage = name.starts_with("stage") && name.find('-') == 6;
  return contains(folders, name) || lab::is_tool_artifact(name) ||
         (is_stage && name != stage.folder.filename());
}

/// Returns the relative paths of the files that could be a student's work, in alphabetical order.
std::set<fs::path> possible_work(const fs::path& submission, const lab::StageFolder& stage) {
  std::set<fs::path> files;
  for (fs::recursive_directory_iterator at(submission), end; at != end; ++at) {
    if (holds_other_code(at->path().filename(), stage)) {
      at.disable_recursion_pending();
    } else if (at->is_symlink() || !at->is_directory()) {
      files.insert(at->path().lexically_relative(submission));
    }
  }
  return files;
}

/// Returns the name that a file would have in the starter: raft.cc for raft.cpp or raft.cc.txt.
fs::path intended_name(const fs::path& file) {
  constexpr std::string_view sources[] = {"", ".c", ".cpp", ".cxx"};
  fs::path name = file.extension() == ".txt" ? file.stem() : file.filename();
  if (contains(sources, name.extension().string())) name.replace_extension(".cc");
  if (name.extension() == ".hpp") name.replace_extension(".h");
  return name;
}

/// Returns nullopt for links and oversized files.
std::optional<std::string> text_if_readable(const fs::path& file) {
  std::error_code unusable;
  if (!fs::is_regular_file(fs::symlink_status(file, unusable)) ||
      fs::file_size(file, unusable) > lab::max_source_size)
    return std::nullopt;
  return try_read_file(file);
}

}  // namespace

void doubt_untouched_parts(const std::string& reason, const lab::StageFolder& stage,
                           Attempt& attempt) {
  const std::set<std::string> edited = lab::folders_with_own_code(attempt.files, stage);
  for (const lab::Part& part : stage.compiled_parts()) {
    if (!edited.contains(part.folder)) attempt.doubts.emplace(part.folder, reason);
  }
}

void look_for_misplaced_work(const fs::path& submission, const lab::StageFolder& stage,
                             Attempt& attempt) {
  const lab::SolutionFiles starter = lab::with_starter_files({}, stage);
  const auto is_untouched = [&](const std::string& name, const std::string& text) {
    return text == starter.at(name) || lab::folders_with_own_code({{name, text}}, stage).empty();
  };
  const auto suspicion = [](const fs::path& file) {
    return printable_line(file.string()) + " may be work with the wrong name, format or location";
  };
  const std::set<fs::path> files = possible_work(submission, stage);

  for (const fs::path& file : files) {
    const fs::path intended = intended_name(file);
    std::vector<std::string> namesakes;  // several parts can have a file with this name
    for (const auto& [name, text] : starter) {
      if (name.ends_with("/" + intended.string()) && attempt.files.contains(name))
        namesakes.push_back(name);
    }
    if (namesakes.empty()) continue;

    const std::optional<std::string> text = text_if_readable(submission / file);
    const auto is_known = [&](const std::string& name) {
      return text && (*text == attempt.files.at(name) || is_untouched(name, *text));
    };
    if (std::ranges::any_of(namesakes, is_known)) continue;

    for (const std::string& name : namesakes) {
      if (is_untouched(name, attempt.files.at(name)))
        attempt.doubts.emplace(name.substr(0, name.find('/')), suspicion(file));
    }
  }

  const auto archive = std::ranges::find_if(files, is_archive);
  if (archive != files.end()) doubt_untouched_parts(suspicion(*archive), stage, attempt);
}

std::string doubt_about(const Attempt& attempt, const lab::StageFolder& assigned) {
  for (const lab::Part& part : assigned.compiled_parts()) {
    const auto has_code_in_it = [&](const lab::Part& each) {
      return each.id == part.id || contains(each.extends, part.id);
    };
    if (attempt.doubts.contains(part.folder) && std::ranges::any_of(assigned.parts, has_code_in_it))
      return attempt.doubts.at(part.folder);
  }
  return {};
}

}  // namespace octet::classroom
