#include "tools/maintainer/selftest/imports.h"

#include <algorithm>
#include <filesystem>
#include <regex>

#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Longer lines are generated data, such as a tour, on which std::regex would overflow the stack.
constexpr std::size_t max_import_line_size = 500;

std::vector<std::string> included_names(const std::string& code) {
  constexpr std::string_view directive = "#include \"";
  std::vector<std::string> names;
  for (const std::string& line : lab::lines_of(code)) {
    if (!line.starts_with(directive)) continue;
    const std::string rest = line.substr(directive.size());
    names.push_back(rest.substr(0, rest.find('"')));
  }
  return names;
}

bool ends_in_jsdoc(const std::string& start_of_line) {
  static const std::regex jsdoc(R"((^ +\*|/\*\*)(?!.*\*/))");
  return std::regex_search(start_of_line, jsdoc);
}

/// Finds the paths in lines such as `} from './a.js'`, `import('./a.js')`, `<link href="a.css">`
/// and `url(a.css)`.
std::vector<std::string> linked_names(const std::string& text, TypeImports types) {
  static const std::regex link(
      R"(\b(?:(?:from |import |import\(|href=|src=)['"]|url\(['"]?)([^'")]+))");
  constexpr std::string_view extensions[] = {".js", ".mjs", ".css", ".html"};

  std::vector<std::string> names;
  for (const std::string& line : lab::lines_of(text)) {
    const auto is_in_line = [&](std::string_view word) { return line.find(word) != line.npos; };
    if (line.size() > max_import_line_size || std::ranges::none_of(extensions, is_in_line))
      continue;

    for (std::sregex_iterator at(line.begin(), line.end(), link), end; at != end; ++at) {
      if (types == TypeImports::ignored && ends_in_jsdoc(line.substr(0, at->position()))) continue;
      names.push_back(at->str(1));
    }
  }
  return names;
}

/// A depth-first search, in which every import of a file on the current path closes a cycle.
class CycleSearch {
 public:
  explicit CycleSearch(const ImportGraph& graph) : graph_(graph) {}

  void visit(const std::string& file) {
    if (const auto start = std::ranges::find(path_, file); start != path_.end()) {
      cycles_.emplace_back(start, path_.end()).push_back(file);
      return;
    }
    if (!visited_.insert(file).second) return;

    path_.push_back(file);
    for (const std::string& imported : graph_.at(file)) visit(imported);
    path_.pop_back();
  }

  const std::vector<std::vector<std::string>>& cycles() const { return cycles_; }

 private:
  const ImportGraph& graph_;
  std::set<std::string> visited_;
  std::vector<std::string> path_;
  std::vector<std::vector<std::string>> cycles_;
};

}  // namespace

ImportGraph imports_among(const std::map<std::string, std::string>& files, TypeImports types) {
  ImportGraph graph;
  for (const auto& [file, text] : files) {
    std::set<std::string>& imports = graph[file];
    const bool is_cpp = file.ends_with(".cc") || file.ends_with(".h");
    for (const std::string& name : is_cpp ? included_names(text) : linked_names(text, types)) {
      const std::string relative = (fs::path(file).parent_path() / name).lexically_normal();
      if (files.contains(relative)) {
        imports.insert(relative);
      } else if (is_cpp && files.contains(name)) {
        imports.insert(name);
      }
    }
  }
  return graph;
}

std::vector<std::vector<std::string>> cycles_in(const ImportGraph& graph) {
  CycleSearch search(graph);
  for (const auto& [file, imports] : graph) search.visit(file);
  return search.cycles();
}

}  // namespace octet::selftest
