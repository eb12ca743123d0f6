#include "tools/shared/project/sources.h"

#include <fnmatch.h>

#include <algorithm>

#include "runtime/read_file.h"

namespace octet::lab {

namespace fs = std::filesystem;

bool is_tool_artifact(const std::string& name) {
  constexpr const char* patterns[] = {".*",
                                      "*~",
                                      "#*#",
                                      "*.orig",
                                      "*:Zone.Identifier",
                                      "cmake-build-*",
                                      "build",
                                      "CMakeFiles",
                                      "__MACOSX",
                                      "venv",
                                      "__pycache__",
                                      "node_modules",
                                      "site-packages",
                                      "Thumbs.db",
                                      "desktop.ini"};
  return std::ranges::any_of(patterns,
                             [&](const char* each) { return fnmatch(each, name.c_str(), 0) == 0; });
}

SolutionFiles read_sources(const fs::path& folder) {
  SolutionFiles files;
  if (!fs::exists(folder)) return files;

  constexpr auto links = fs::directory_options::follow_directory_symlink;
  for (fs::recursive_directory_iterator at(folder, links), end; at != end; ++at) {
    if (is_tool_artifact(at->path().filename())) {
      at.disable_recursion_pending();
    } else if (at->is_regular_file() && at->file_size() <= max_source_size) {
      const std::string text = read_file(at->path());
      if (!text.contains('\0')) files[at->path().lexically_relative(folder)] = text;
    }
  }
  return files;
}

}  // namespace octet::lab
