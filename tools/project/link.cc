#include "tools/project/link.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "tools/project/build.h"
#include "tools/project/classes.h"
#include "tools/project/errors.h"
#include "tools/project/shell_quote.h"

namespace octet::lab {
namespace {

/// The libraries that grader_folders() can name.
constexpr const char* optional_libraries[] = {"octet_history", "octet_hosted_nodes", "octet_net",
                                              "octet_runner"};

/// "election" for ".../CMakeFiles/grader4.election.dir/...", if `kind` is "grader". Empty for all
/// other words. tools/cmake/ names its object libraries like this.
std::string folder_of_object(const std::string& word, const std::string& kind) {
  const std::size_t target = word.find("/CMakeFiles/" + kind);
  if (target == std::string::npos) return {};
  const std::size_t dot = word.find('.', target);
  if (word.compare(dot, 5, ".dir/") == 0) return {};
  return word.substr(dot + 1, word.find('.', dot + 1) - dot - 1);
}

void keep_folders(std::vector<std::string>& words, const std::string& kind, const Folders& kept) {
  std::erase_if(words, [&](const std::string& word) {
    const std::string folder = folder_of_object(word, kind);
    return !folder.empty() && !kept.contains(folder);
  });
}

bool is_input(const std::string& word) {
  const bool is_of_build = !word.starts_with('/') && !word.starts_with('-');
  return is_of_build && (word.ends_with(".o") || word.ends_with(".a"));
}

}  // namespace

LinkCommand::LinkCommand(const Project& project, const StageFolder& stage,
                         const std::string& target) {
  std::istringstream command(build_commands(project, {stage.folder.filename() / target}).front());
  for (std::string word; command >> word;) words_.push_back(word);
}

LinkCommand LinkCommand::with_solution(const Folders& folders) const {
  LinkCommand smaller = *this;
  keep_folders(smaller.words_, "stage", folders);
  return smaller;
}

LinkCommand LinkCommand::with_grader(const Folders& folders) const {
  LinkCommand smaller = *this;
  keep_folders(smaller.words_, "grader", folders);
  Folders needed = folders;
  const auto is_http = [](const std::string& word) { return word.ends_with("/liboctet_http.a"); };
  if (std::ranges::any_of(words_, is_http)) needed.insert("octet_net");
  for (const char* const library : optional_libraries) {
    if (needed.contains(library)) continue;
    const std::string file = fmt::format("/lib{}.a", library);
    std::erase_if(smaller.words_, [&](const std::string& word) { return word.ends_with(file); });
  }
  return smaller;
}

LinkCommand LinkCommand::with_my_tests(const StageFolder& stage) const {
  const std::string main = fmt::format("/grader{}.dir/", stage.number);
  const std::string library =
      stage.folder.filename() / fmt::format("libmy_tests{}.a", stage.number);
  LinkCommand mine = *this;
  const auto object = std::ranges::find_if(
      mine.words_, [&](const std::string& word) { return word.find(main) != std::string::npos; });
  mine.words_.insert(mine.words_.erase(object),
                     {"-Wl,--whole-archive", library, "-Wl,--no-whole-archive"});
  return mine;
}

std::vector<std::string> LinkCommand::inputs() const {
  std::vector<std::string> files;
  std::ranges::copy_if(words_, std::back_inserter(files), is_input);
  return files;
}

std::map<std::string, std::vector<std::string>> LinkCommand::solution_objects() const {
  std::map<std::string, std::vector<std::string>> objects;
  for (const std::string& word : words_) objects[folder_of_object(word, "stage")].push_back(word);
  objects.erase("");
  return objects;
}

std::string LinkCommand::text(const std::filesystem::path& program,
                              const std::string& first) const {
  std::vector<std::string> words = words_;
  *std::next(std::ranges::find(words, "-o")) = shell_quote(program);
  words.insert(std::ranges::find_if(words, is_input), first);
  return fmt::format("{}", fmt::join(words, " "));
}

BrokenParts build_working_parts(const std::vector<Part>& parts,
                                const std::function<void(const std::vector<Part>&)>& make) {
  try {
    make(parts);
    return {};
  } catch (const DoesNotCompile&) {
    if (parts.size() <= 1) throw;
  }
  // Adds one part after the other, because two parts may link alone but not together.
  BrokenParts broken;
  std::vector<Part> working;
  for (const Part& part : parts) {
    working.push_back(part);
    try {
      make(working);
    } catch (const DoesNotCompile& compile_error) {
      working.pop_back();
      broken[part.id] = compile_error.what();
    }
  }
  if (working.empty()) throw DoesNotCompile(broken.begin()->second);
  if (broken.contains(parts.back().id)) make(working);
  return broken;
}

void add_unlisted_members(Command& grader, const SolutionFiles& files, const std::string& folder) {
  for (const std::string& sentence : unlisted_members(files)) {
    grader.push_back(fmt::format("--unlisted={}{}", folder, sentence));
  }
}

void add_broken_parts(Command& grader, const BrokenParts& broken) {
  for (const auto& [id, problem] : broken) {
    grader.push_back(fmt::format("--broken={}:{}", id, problem));
  }
}

}  // namespace octet::lab
