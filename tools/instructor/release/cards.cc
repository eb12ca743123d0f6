#include "tools/instructor/release/cards.h"

#include <fmt/format.h>

#include <regex>

#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"

namespace octet::release {
namespace {

namespace fs = std::filesystem;
using Modules = std::map<fs::path, std::string>;

void add_with_imports(const fs::path& tree, const fs::path& module, Modules& modules) {
  static const std::regex import(R"( from '(\.[^']*)';)");  // as in cmake/inline-page
  if (modules.contains(module)) return;
  const std::string& text = modules[module] = read_file(tree / module);

  for (std::sregex_iterator found(text.begin(), text.end(), import), end; found != end; ++found) {
    const fs::path imported = (module.parent_path() / found->str(1)).lexically_normal();
    if (*imported.begin() == "viewer") continue;
    if (!exists(tree / imported)) {
      throw lab::Failure(fmt::format(
          "{} imports {}, which this release doesn't include; move it to the lesson's cards/",
          module.string(), imported.string()));
    }
    add_with_imports(tree, imported, modules);
  }
}

}  // namespace

Modules modules_of_cards(const fs::path& tree, const Stages& stages) {
  Modules modules;
  for (const lab::StageFolder& stage : stages) {
    for (const lab::Part& part : stage.parts) {
      const fs::path topic = stage.folder.filename() / part.lesson() / "cards/topic.js";
      if (exists(tree / topic)) add_with_imports(tree, topic, modules);
    }
  }
  return modules;
}

}  // namespace octet::release
