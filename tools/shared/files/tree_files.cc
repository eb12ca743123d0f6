#include "tools/shared/files/tree_files.h"

#include <algorithm>

#include "tools/shared/process/subprocess.h"

namespace octet::lab {

namespace fs = std::filesystem;

std::vector<fs::path> tree_files(const fs::path& root,
                                 std::initializer_list<std::string_view> extensions) {
  constexpr std::string_view left_out[] = {".git", ".lab", ".cache", ".conda", "build", "drills"};
  std::vector<fs::path> files;
  for (fs::recursive_directory_iterator at(root), end; at != end; ++at) {
    if (at->is_directory() && std::ranges::contains(left_out, at->path().filename().string())) {
      at.disable_recursion_pending();
    }
    const std::string extension = at->path().extension();
    if (at->is_regular_file() &&
        (extensions.size() == 0 || std::ranges::contains(extensions, extension))) {
      files.push_back(at->path());
    }
  }

  std::ranges::sort(files);
  return files;
}

bool has_changes(const fs::path& root) {
  return !capture({"git", "-C", root, "status", "--porcelain"}).output.empty();
}

}  // namespace octet::lab
