#include "tools/instructor/class/submissions/attempt.h"

#include <algorithm>
#include <system_error>

#include "runtime/support/open_without_links.h"
#include "runtime/temporary_folder.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/submissions/archive.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/submission/suspicious_code.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

constexpr int max_nested_archives = 3;

bool is_code(const fs::path& file) {
  return file.extension() == ".cc" || file.extension() == ".h";
}

/// Returns the relative paths of the archives in `folder`, or none if it contains source files.
std::vector<fs::path> archives_in(const fs::path& folder) {
  std::vector<fs::path> archives;
  for (fs::recursive_directory_iterator at(folder), end; at != end; ++at) {
    lab::check_depth(at.depth());
    const fs::path& path = at->path();
    if (lab::is_tool_artifact(path.filename())) {
      at.disable_recursion_pending();
      continue;
    }

    if (is_code(path)) return {};  // already unpacked
    // Skip symlinks, which could point to another student's archive.
    if (at->is_regular_file() && !at->is_symlink() && is_archive(path)) {
      archives.push_back(path.lexically_relative(folder));
    }
  }

  std::ranges::sort(archives);
  return archives;
}

/// Extracts archives recursively, since some platforms wrap a student's archive in another.
Unpacked unpack_nested(const fs::path& source, const fs::path& scratch) {
  Quota quota;
  const bool is_folder = fs::is_directory(source);
  fs::path folder = is_folder ? source : source.parent_path();
  std::vector<fs::path> archives =
      is_folder ? archives_in(source) : std::vector<fs::path>{source.filename()};
  std::vector<SubmittedFile> files =
      is_folder ? files_in_folder(source) : std::vector<SubmittedFile>();

  for (int depth = 0; depth < max_nested_archives && !archives.empty(); ++depth) {
    const fs::path inner = scratch / std::to_string(depth);
    fs::create_directories(inner);
    for (const fs::path& archive : archives) {
      unpack_archive(open_without_links(folder, archive, O_RDONLY),
                     inner / archive.parent_path() / name_of_archive(archive), quota);
    }

    std::erase_if(files, [&](const SubmittedFile& file) {
      return std::ranges::contains(archives, file.path);
    });
    std::ranges::move(files_in_folder(inner), std::back_inserter(files));
    folder = inner;
    archives = archives_in(folder);
  }
  return {folder, std::move(files)};
}

void read_files(const Unpacked& unpacked, const lab::StageFolder& stage, Attempt& attempt) {
  const lab::Submission submission = lab::read_submission(unpacked.folder, stage);
  if (!submission.ambiguity.empty()) {
    throw lab::Failure(submission.ambiguity +
                       "; keep one, or give each student a folder in the class's folder");
  }

  attempt.remarks = lab::remarks(submission);
  attempt.signs = lab::find_suspicious_code(submission, stage.files);
  attempt.problem = lab::check_has_work(submission, stage).error_or("");
  attempt.replaced = lab::perhaps_replaced(submission);
  attempt.ungraded = ungraded_files(unpacked.files, submission, stage);

  attempt.files = lab::with_starter_files(submission, stage);
  for (const auto& file : submission.taken) {
    if (attempt.files.contains(file.to)) attempt.own.insert(file.to);
  }
}

}  // namespace

Attempt read_attempt(const lab::StageFolder& stage,
                     const std::function<Unpacked(const fs::path&)>& unpack) {
  const TemporaryFolder scratch;
  Attempt attempt;
  try {
    read_files(unpack(scratch.path()), stage, attempt);
    return attempt;
  } catch (const ReadError& problem) {
    attempt = {.problem = problem.what(), .is_readable = false};
  } catch (const std::system_error& problem) {
    if (problem.code() == std::errc::no_space_on_device) throw;
    attempt = {.problem = printable_line(problem.what()),
               .is_readable = is_path_error(problem.code())};
  } catch (const std::exception& problem) {
    attempt = {.problem = printable_line(problem.what())};
  }

  attempt.ungraded = {"everything (" + attempt.problem + ")"};
  return attempt;
}

Attempt read_folder(const lab::StageFolder& stage, const fs::path& folder) {
  return read_attempt(stage,
                      [&](const fs::path&) { return Unpacked{folder, files_in_folder(folder)}; });
}

Attempt read_upload(const lab::StageFolder& stage, const fs::path& upload) {
  Attempt attempt;
  const auto error =
      run_contained([&] { attempt = read_attempt(stage, std::bind_front(unpack_nested, upload)); });
  return error ? Attempt{.problem = *error, .is_readable = false} : attempt;
}

}  // namespace octet::classroom
