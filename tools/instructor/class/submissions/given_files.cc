#include "tools/instructor/class/submissions/given_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <map>
#include <mutex>

#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/release_list.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t sha1_bytes = 20;

bool is_source_code(std::string_view path) {
  return path.ends_with(".cc") || path.ends_with(".h") || path.ends_with(".py");
}

bool is_in_reference(std::string_view path) {
  return path.starts_with("reference/") || path.contains("/reference/");
}

}  // namespace

std::string blob_of(const std::string& contents) {
  const std::string object = fmt::format("blob {}", contents.size()) + '\0' + contents;
  std::array<unsigned char, sha1_bytes> digest = {};
  EVP_Digest(object.data(), object.size(), digest.data(), nullptr, EVP_sha1(), nullptr);
  return fmt::format("{:02x}", fmt::join(digest, ""));
}

const GivenFiles& GivenFiles::of(const fs::path& root) {
  static std::mutex mutex;
  static std::map<fs::path, GivenFiles> trees;
  const std::lock_guard lock(mutex);
  if (!trees.contains(root)) trees.emplace(root, GivenFiles(root));
  return trees.at(root);
}

GivenFiles::GivenFiles(const fs::path& root) {
  // Each line is ":MODE MODE OLD_BLOB NEW_BLOB STATUS\tPATH". Without a history, we know no files.
  constexpr std::size_t digits = 2 * sha1_bytes;
  constexpr std::size_t new_blob = std::string_view(":100644 100644 ").size() + digits + 1;
  std::multimap<std::string, std::string> files;  // from paths to blobs
  lab::run_lines({"git", "-C", root, "log", "--format=", "--raw", "--root", "--no-abbrev",
                  "--no-renames", "--diff-merges=first-parent", "--relative"},
                 [&](std::string_view line) {
                   const std::size_t tab = line.find('\t');
                   if (line.starts_with(':') && tab != line.npos)
                     files.emplace(line.substr(tab + 1), line.substr(new_blob, digits));
                 });
  if (files.empty()) return;

  // The staff may have committed submissions, so only folders that we release can be ours.
  const lab::ReleaseList list{lab::Project(root)};
  const auto folder_of = [](const std::string& path) { return path.substr(0, path.find('/') + 1); };
  for (const auto& [path, blob] : files) {
    if (!folders_.contains(folder_of(path)) && list.first_stage_of(path) < lab::ReleaseList::never)
      folders_.insert(folder_of(path));
  }

  for (const auto& [path, blob] : files) {
    if (!folders_.contains(folder_of(path))) continue;
    paths_.insert(path);
    (is_in_reference(path) ? solution_blobs_ : blobs_).insert(blob);
  }
}

bool GivenFiles::contains(const fs::path& file, const std::string& blob) const {
  const std::string& path = file.native();
  if (is_in_reference(path) && solution_blobs_.contains(blob)) return true;
  if (blobs_.contains(blob) && !solution_blobs_.contains(blob)) return true;
  if (!is_source_code(path)) return has_path(file) || path.contains("/reference/steps/");
  return blobs_.contains(blob) && has_path(file);
}

bool GivenFiles::has_path(const fs::path& file) const {
  for (std::string_view rest = file.native();; rest.remove_prefix(rest.find('/') + 1)) {
    if (paths_.contains(std::string(rest))) return true;
    if (!rest.contains('/')) return false;
  }
}

}  // namespace octet::classroom
