#include "tools/shared/submission/submission.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <functional>
#include <iterator>
#include <sstream>
#include <system_error>

#include "graders/harness/source/tokens.h"
#include "runtime/read_file.h"
#include "runtime/support/open_without_links.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/text_file.h"
#include "tools/shared/files/utf16.h"
#include "tools/shared/submission/places.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_size = 10'000'000;  // bytes, over all sources
constexpr std::size_t max_files = 1'000;
constexpr std::size_t max_entries = 100'000;  // files and folders visited, even skipped ones
constexpr std::size_t max_name = 100;
constexpr std::size_t max_path = 500;  // far below PATH_MAX, so that we can copy a file anywhere

/// Skips tool artifacts, the student's own tests, unit tests and other stages.
bool is_skipped(const std::string& name, const StageFolder& stage) {
  const bool is_stage = name.starts_with("stage") && name.find('-') == 6;
  return is_tool_artifact(name) || name == my_tests_folder || name == "tests" ||
         (is_stage && name != stage.folder.filename());
}

/// Returns the relative paths of the files in `folder`, shallowest first.
std::vector<fs::path> files_in(const fs::path& folder, const StageFolder& stage) {
  std::vector<fs::path> files;
  std::size_t entries = 0;
  for (fs::recursive_directory_iterator at(folder), end; at != end; ++at) {
    check_depth(at.depth());
    if (++entries > max_entries) {
      throw DoesNotCompile(
          fmt::format("more than {} files and folders were handed in", max_entries));
    }
    if (is_skipped(at->path().filename(), stage)) {
      at.disable_recursion_pending();
    } else if (at->is_symlink() || !at->is_directory()) {
      files.push_back(at->path().lexically_relative(folder));
    }
  }
  std::ranges::sort(files, {}, [](const fs::path& file) {
    return std::pair(std::distance(file.begin(), file.end()), file);
  });
  return files;
}

/// Reads a source file into `text`. If we reject the file, returns the reason.
std::optional<std::string> read_source(const fs::path& folder, const fs::path& file,
                                       std::string& text) {
  if (file.native().size() > max_path) return "has too long a path";
  if (fs::is_symlink(folder / file)) return "is a link";
  if (!fs::is_regular_file(folder / file)) return "is not a regular file";
  const std::size_t size = fs::file_size(folder / file);
  if (size > max_source_size) return "is larger than 1 MB";

  text.resize(size);
  const Descriptor opened = open_without_links(folder, file, O_RDONLY);
  const ssize_t count = opened.is_open() ? read(opened.number(), text.data(), size) : -1;
  if (count < 0) {
    throw std::system_error(errno, std::generic_category(),
                            "read " + printable_line(file.string()));
  }
  text.resize(static_cast<std::size_t>(count));
  if (is_utf16(text)) text = decode_text(text).value_or(text);

  if (text.contains("graders/harness/my_test.h\"")) {
    return "is a test, so it is not used";
  }
  if (is_utf16(text)) return "is in UTF-16 instead of UTF-8";
  if (text.contains('\0')) return "is not a text file";
  return std::nullopt;
}

bool is_safe_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::strchr("._-+", c) != nullptr;
}

/// Whether a student-chosen name is free of characters special to the build, a shell or a terminal.
bool is_safe_name(const std::string& name) {
  return name.size() <= max_name && !name.starts_with('-') &&
         std::ranges::all_of(name, is_safe_character);
}

bool is_over_limits(const fs::path& folder, const std::vector<fs::path>& files) {
  std::uintmax_t size = 0;
  for (const fs::path& file : files) {
    if (!fs::is_regular_file(fs::symlink_status(folder / file))) continue;
    size += std::min<std::uintmax_t>(fs::file_size(folder / file), max_source_size);
  }
  return files.size() > max_files || size > max_size;
}

/// Whether the build might compile this file as a translation unit.
bool may_be_compiled(const fs::path& file, const StageFolder& stage) {
  if (file.extension() != ".cc") return false;
  const auto starter = std::ranges::find(file, fs::path("starter"));
  return starter == file.end() ||
         std::ranges::contains(stage.compiled_parts(), std::next(starter)->string(), &Part::folder);
}

/// Returns the files that a part might use: translation units, files named like `known` ones and,
/// transitively, any file whose name they mention. Stops early once the limits are exceeded.
std::vector<fs::path> used_files(const fs::path& folder, const std::vector<fs::path>& files,
                                 const std::vector<fs::path>& known, const StageFolder& stage) {
  std::set<std::string> names;
  for (const fs::path& file : known) names.insert(file.filename());

  std::vector<fs::path> used;
  std::set<fs::path> searched;
  while (true) {
    used.clear();
    std::ranges::copy_if(files, std::back_inserter(used), [&](const fs::path& file) {
      return names.contains(file.filename()) || may_be_compiled(file, stage);
    });
    if (used.size() == searched.size() || is_over_limits(folder, used)) return used;

    for (const fs::path& file : used) {
      std::string text;
      if (!searched.insert(file).second || read_source(folder, file, text).has_value()) continue;
      std::ranges::replace_if(text, std::not_fn(is_safe_character), ' ');
      std::istringstream words(text);
      names.insert(std::istream_iterator<std::string>(words), {});
    }
  }
}

/// Without a starter/, a submission can be the whole course, whose pages and data aren't code.
void drop_unrelated_files(const fs::path& folder, std::vector<fs::path>& files,
                          const std::vector<fs::path>& known, const StageFolder& stage) {
  const std::vector<Part> parts = stage.compiled_parts();
  const auto holds_code = [&](const fs::path& name) {
    return name == "starter" || std::ranges::contains(parts, name.string(), &Part::folder);
  };
  const auto may_be_unrelated = [&](const fs::path& file) {
    return file.extension() != ".cc" && file.extension() != ".h" &&
           std::ranges::none_of(file, holds_code);
  };
  if (std::ranges::none_of(files, may_be_unrelated)) return;

  const std::vector<fs::path> used = used_files(folder, files, known, stage);
  std::erase_if(files, [&](const fs::path& file) {
    return may_be_unrelated(file) && !std::ranges::contains(used, file);
  });
}

void explain_choice(const PlaceChoice& choice, Submission& submission) {
  const auto as_folder = [](const fs::path& place) { return (place.empty() ? "." : place) / ""; };
  std::vector<std::string> names;
  for (const fs::path& place : choice.chosen)
    names.push_back(printable_line(as_folder(place).string()));
  const std::string chosen = fmt::format("{}", fmt::join(names, ", "));

  if (choice.is_ambiguous)
    submission.ambiguity = fmt::format("contains several solutions ({})", chosen);
  for (const fs::path& place : choice.ignored)
    submission.refused.push_back(
        {as_folder(place), fmt::format("is not used, because {} is", chosen)});
}

/// Maps submitted files to paths in starter/.
class Destinations {
 public:
  Destinations(const StageFolder& stage, const std::vector<fs::path>& known) : stage_(stage) {
    for (const fs::path& file : known) known_[file.filename()] = file;
  }

  /// Records the quoted path in each preprocessor directive.
  void note_includes(const std::string& text) {
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
      const std::size_t begin = line.find('"') + 1;
      const std::size_t end = line.find('"', begin);
      if (line.find('#') < begin && end != std::string::npos) {
        included_.insert(line.substr(begin, end - begin));
      }
    }
  }

  fs::path of(const Submission::File& source) const {
    const fs::path& file = source.from;
    const fs::path name = file.filename();
    for (fs::path folder = file.parent_path(); !folder.empty(); folder = folder.parent_path()) {
      if (folder.filename() == "starter") return file.lexically_relative(folder);
      if (is_part(folder.filename())) return folder.filename() / file.lexically_relative(folder);
    }
    if (const auto known = known_.find(name); known != known_.end()) return known->second;

    for (const Part& part : stage_.parts) {
      const fs::path target = part.folder / name;
      const fs::path header = fs::path(target).replace_extension(".h");
      if (included_.contains(target) || included_.contains(header)) return target;
    }
    // Headers can remain at the top level, but a source must be in a part's folder to be compiled.
    return is_library(source) ? stage_.parts.front().folder / name : name;
  }

 private:
  bool is_part(const fs::path& folder) const {
    return std::ranges::contains(stage_.compiled_parts(), folder.string(), &Part::folder);
  }

  /// Excludes a student's scratch programs, which define main().
  static bool is_library(const Submission::File& source) {
    return source.from.extension() == ".cc" && !source.text.contains("int main(");
  }

  const StageFolder& stage_;
  std::map<fs::path, fs::path> known_;  // by name
  std::set<std::string> included_;
};

}  // namespace

void check_depth(int depth) {
  constexpr int max = 50;  // limited because traversal keeps a descriptor open per level
  if (depth <= max) return;
  throw DoesNotCompile(fmt::format("folders are nested more than {} deep", max));
}

Submission read_submission(const fs::path& folder, const StageFolder& stage) {
  Submission submission;
  const std::vector<fs::path> known =
      files_in(stage.folder / name_of(SolutionKind::starter), stage);
  const PlaceChoice choice = choose_place(folder, files_in(folder, stage), known, stage);
  explain_choice(choice, submission);

  std::vector<fs::path> files = choice.files;
  if (is_over_limits(folder, files)) files = used_files(folder, files, known, stage);
  if (files.size() > max_files) {
    throw DoesNotCompile(
        fmt::format("{} files were handed in, but the limit is {}", files.size(), max_files));
  }

  drop_unrelated_files(folder, files, known, stage);

  Destinations destinations(stage, known);
  std::vector<Submission::File> sources;
  std::size_t size = 0;
  for (const fs::path& file : files) {
    Submission::File source{.from = file};
    if (const auto problem = read_source(folder, file, source.text)) {
      submission.refused.push_back({file, *problem});
      continue;
    }

    size += source.text.size();
    if (size > max_size) {
      throw DoesNotCompile(
          fmt::format("the source files exceed {} MB in total", max_size / 1'000'000));
    }
    destinations.note_includes(source.text);
    sources.push_back(std::move(source));
  }

  std::map<fs::path, fs::path> taken;
  for (Submission::File& source : sources) {
    source.to = destinations.of(source);
    if (!std::ranges::all_of(source.to, [](const fs::path& name) { return is_safe_name(name); })) {
      submission.refused.push_back(
          {source.from, "is not used: rename it using only letters, digits and . _ - +"});
      continue;
    }

    const auto [first, is_first] = taken.emplace(source.to, source.from);
    if (is_first) {
      submission.taken.push_back(std::move(source));
      continue;
    }
    submission.refused.push_back(
        {source.from,
         fmt::format("is not used, because {} is", printable_line(first->second.string()))});
  }

  std::ranges::sort(submission.taken, {}, &Submission::File::to);
  std::ranges::copy_if(known, std::back_inserter(submission.missing), [&](const fs::path& file) {
    const std::string part = *file.begin();
    if (part == "python") return false;  // used only with --program
    return !taken.contains(file) && !std::ranges::contains(stage.left_out, part, &Part::folder);
  });
  std::ranges::sort(submission.missing);
  return submission;
}

SolutionFiles with_starter_files(const Submission& submission, const StageFolder& stage) {
  SolutionFiles files;
  const fs::path starter = stage.folder / name_of(SolutionKind::starter);
  for (const fs::path& file : files_in(starter, stage)) files[file] = read_file(starter / file);
  for (const Submission::File& file : submission.taken) files[file.to] = file.text;

  std::set<std::string> folders;
  for (const auto& [name, text] : files) {
    for (fs::path at = fs::path(name).parent_path(); !at.empty(); at = at.parent_path()) {
      folders.insert(at);
    }
  }
  // Drop any file that has the same path as a folder.
  for (const std::string& folder : folders) files.erase(folder);
  return files;
}

std::set<std::string> perhaps_replaced(const Submission& submission) {
  std::set<fs::path> folders;
  for (const Submission::File& file : submission.taken) folders.insert(file.to.parent_path());

  std::set<std::string> beside_own, all;
  bool is_partial = false;  // if false, we assume that missing folders were deleted deliberately
  for (const fs::path& file : submission.missing) {
    const bool has_folder = folders.contains(file.parent_path());
    is_partial |= !has_folder && file.extension() == ".h";
    if (file.extension() == ".cc") all.insert(file);
    if (file.extension() == ".cc" && has_folder) beside_own.insert(file);
  }
  return is_partial ? beside_own : all;
}

std::set<std::string> folders_with_own_code(const SolutionFiles& files, const StageFolder& stage) {
  SolutionFiles starter = with_starter_files({}, stage);
  std::set<std::string> folders;
  for (const auto& [name, text] : files) {
    const bool is_same =
        std::ranges::equal(source::tokens_of(text), source::tokens_of(starter[name]), {},
                           &source::Token::text, &source::Token::text);
    if (!is_same) folders.insert(name.substr(0, name.find('/')));
  }
  return folders;
}

std::expected<void, std::string> check_has_work(const Submission& submission,
                                                const StageFolder& stage) {
  bool has_code = false;
  for (const Submission::File& file : submission.taken) {
    if (file.to.extension() != ".cc" && file.to.extension() != ".h") continue;
    if (try_read_file(stage.folder / name_of(SolutionKind::starter) / file.to) != file.text)
      return {};
    has_code = true;
  }
  return std::unexpected(has_code ? "all files of this stage are as in the starter"
                                  : "no source file of this stage was handed in");
}

std::string remarks(const Submission& submission) {
  std::string text;
  for (const auto& [file, why] : submission.refused) {
    text += fmt::format("{} {}\n", printable_line(file.string()), why);
  }
  if (submission.taken.empty()) return text;  // don't list every file as missing

  std::set<std::string> missing;
  for (const fs::path& file : submission.missing) {
    const fs::path part = *file.begin();
    const bool has_part = std::ranges::any_of(
        submission.taken, [&](const auto& taken) { return *taken.to.begin() == part; });
    missing.insert(has_part ? file.string() : part.string() + "/");
  }
  for (const std::string& name : missing) text += fmt::format("{} was not handed in\n", name);
  return text;
}

}  // namespace octet::lab
