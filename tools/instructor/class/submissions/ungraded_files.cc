#include "tools/instructor/class/submissions/ungraded_files.h"

#include <algorithm>
#include <regex>
#include <set>

#include "runtime/read_file.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/submissions/given_files.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

bool is_no_solution(const fs::path& path) {
  return std::ranges::any_of(path, [](const fs::path& name) {
    return lab::is_tool_artifact(name) || name == lab::my_tests_folder || name == "drills";
  });
}

/// Returns the submitted paths of the files that a part's program can contain. A new file belongs
/// to a part if she has changed that part's given files too, and if it is compiled or included.
std::set<fs::path> compiled_files(const lab::Submission& submission,
                                  const lab::StageFolder& stage) {
  const lab::SolutionFiles starter = lab::with_starter_files({}, stage);
  std::set<fs::path> begun;
  for (const auto& file : submission.taken) {
    if (starter.contains(file.to) && starter.at(file.to) != file.text)
      begun.insert(*file.to.begin());
  }

  const auto is_included = [&](const fs::path& file) {
    const std::string ending = file.filename().string() + '"';
    return std::ranges::any_of(submission.taken, [&](const auto& other) {
      return other.to != file && other.text.contains(ending);
    });
  };

  const std::vector<lab::Part> parts = stage.compiled_parts();
  std::set<fs::path> paths;
  for (const auto& file : submission.taken) {
    const fs::path folder = *file.to.begin();
    const bool is_in_part = std::ranges::contains(parts, folder.string(), &lab::Part::folder);
    const bool is_given =
        starter.contains(file.to) && (is_in_part || starter.at(file.to) == file.text);
    const bool is_source = file.to.extension() == ".cc" && is_in_part && begun.contains(folder);
    if (is_given || is_source || (!begun.empty() && is_included(file.to))) paths.insert(file.from);
  }
  return paths;
}

/// Returns the part's folder, as in "stage3-partitioning/starter/quorums", if the file is in the
/// starter of another stage.
std::optional<fs::path> part_of_other_stage(const fs::path& file, const lab::StageFolder& stage) {
  const auto starter = std::ranges::find(file, fs::path("starter"));
  if (starter == file.begin() || std::distance(starter, file.end()) < 3) return std::nullopt;

  const fs::path other = *std::prev(starter);
  const fs::path part = other / *starter / *std::next(starter);
  const bool is_ours = other != ".." && fs::is_directory(stage.folder.parent_path() / part);
  return is_ours && other != stage.folder.filename() ? std::optional(part) : std::nullopt;
}

}  // namespace

bool is_note(const fs::path& file, const lab::StageFolder& stage) {
  static const std::regex note(
      R"(.*\.(md|txt|rst|org|tex|pdf|docx?|odt|pptx|xlsx|csv|json|log|png|jpe?g|gif|svg)|readme|notes|todo|licen[sc]e)",
      std::regex::icase);
  const std::string name = file.filename();
  constexpr std::size_t max_name = 255;
  if (name.size() > max_name || !std::regex_match(name, note)) return false;

  // An editor can append .txt to the name of a source file, or replace its extension.
  const fs::path stem = file.stem();
  if (stem.extension() == ".cc" || stem.extension() == ".h" || stem.extension() == ".cpp")
    return false;
  return file.extension() != ".txt" ||
         std::ranges::none_of(stage.parts, [&](const lab::Part& part) {
           return fs::exists((stage.folder / "starter" / part.folder / stem) += ".cc");
         });
}

std::vector<SubmittedFile> files_in_folder(const fs::path& folder) {
  constexpr std::size_t max_entries = 100'000;
  std::vector<SubmittedFile> files;
  std::size_t entries = 0;

  for (fs::recursive_directory_iterator at(folder), end; at != end; ++at) {
    lab::check_depth(at.depth());
    const fs::path path = at->path().lexically_relative(folder);
    if (++entries > max_entries) return {{"too many files to list"}};

    if (is_no_solution(path.filename())) {
      at.disable_recursion_pending();
    } else if (at->is_symlink() || !at->is_directory()) {
      const bool is_small =
          !at->is_symlink() && at->is_regular_file() && at->file_size() <= lab::max_source_size;
      const std::optional<std::string> text = is_small ? try_read_file(*at) : std::nullopt;
      files.push_back({path, text ? blob_of(*text) : ""});
    }
  }
  return files;
}

std::vector<std::string> ungraded_files(const std::vector<SubmittedFile>& files,
                                        const lab::Submission& submission,
                                        const lab::StageFolder& stage) {
  const GivenFiles& given = GivenFiles::of(stage.folder.parent_path());
  const std::set<fs::path> compiled = compiled_files(submission, stage);

  std::set<std::string> graded_blobs;
  for (const auto& [name, text] : lab::with_starter_files({}, stage))
    graded_blobs.insert(blob_of(text));
  std::set<fs::path> begun_elsewhere;
  std::vector<const SubmittedFile*> others;

  for (const SubmittedFile& file : files) {
    if (compiled.contains(file.path)) {
      graded_blobs.insert(file.blob);
    } else if (!given.contains(file.path, file.blob) && !is_no_solution(file.path) &&
               !is_note(file.path, stage)) {
      const std::optional<fs::path> part = part_of_other_stage(file.path, stage);
      if (part && given.has_path(file.path)) begun_elsewhere.insert(*part);
      others.push_back(&file);
    }
  }
  graded_blobs.erase("");

  std::set<std::string> ungraded;
  for (const SubmittedFile* const file : others) {
    const std::optional<fs::path> part = part_of_other_stage(file->path, stage);
    if (graded_blobs.contains(file->blob) || (part && begun_elsewhere.contains(*part))) continue;
    constexpr std::size_t max_length = 200;
    ungraded.insert(printable_line(file->path.string().substr(0, max_length)));
  }

  constexpr std::size_t max_count = 20;
  std::vector<std::string> first(ungraded.begin(), ungraded.end());
  first.resize(std::min(first.size(), max_count));
  return first;
}

}  // namespace octet::classroom
