#include "tools/project/parts.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <map>

#include "runtime/random.h"
#include "runtime/read_file.h"
#include "tools/project/files.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// The folders that each folder needs.
using Graph = std::map<std::string, Folders>;

void add_reachable(const Graph& graph, const std::string& folder, Folders& reached) {
  if (!reached.insert(folder).second || !graph.contains(folder)) return;
  for (const std::string& next : graph.at(folder)) add_reachable(graph, next, reached);
}

/// "election" for "election/raft.h".
std::string first_component(const std::string& path) {
  return path.substr(0, path.find('/'));
}

/// The paths in the #include lines of a file.
std::vector<std::string> includes_of(const std::string& text) {
  std::vector<std::string> paths;
  for (std::string line : lines_of(text)) {
    if (line.find('#') == std::string::npos) continue;
    std::erase_if(line, [](char each) { return each == ' ' || each == '\t'; });
    if (line.starts_with("\xef\xbb\xbf")) line.erase(0, 3);  // a byte order mark
    if (!line.starts_with("#include\"") && !line.starts_with("#include<")) continue;
    const std::size_t begin = line.find_first_of("\"<") + 1;
    paths.push_back(line.substr(begin, line.find_first_of("\">", begin) - begin));
  }
  return paths;
}

Folders folders_with_ids(const StageFolder& stage, const std::vector<std::string>& ids) {
  Folders folders;
  for (const Part& part : stage.compiled_parts()) {
    if (std::ranges::count(ids, part.id) > 0) folders.insert(part.folder);
  }
  return folders;
}

Graph solution_graph(const StageFolder& stage, const SolutionFiles& files) {
  const std::vector<Part> parts = stage.compiled_parts();
  Graph graph;
  for (const Part& part : parts) graph[part.folder] = folders_with_ids(stage, part.calls);
  for (const auto& [name, text] : files) {
    Folders& needed = graph[first_component(name)];
    for (const std::string& path : includes_of(text)) {
      if (path.find('.') == std::string::npos) continue;  // <queue> is not the part "queue"
      for (const fs::path& step : fs::path(path)) needed.insert(step);
      for (const Part& part : parts) {
        const bool is_inside = part.has_folders && files.contains(part.folder + "/" + path);
        if (is_inside) needed.insert(part.folder);
      }
    }
  }
  return graph;
}

/// The files beside the folders of a grader are the folder "common".
std::string grader_folder(const std::string& file) {
  return file.find('/') == std::string::npos ? "common" : first_component(file);
}

/// Adds what a file of the grader in `own` ("graders/stage4-raft/") needs.
void add_included(const fs::path& root, const std::string& own, const std::string& text,
                  Folders& needed) {
  for (const std::string& path : includes_of(text)) {
    if (path.starts_with(own)) {
      needed.insert(grader_folder(path.substr(own.size())));
    } else if (path.starts_with("graders/stage")) {  // it is borrowed
      add_included(root, own, read_file(root / path), needed);
    } else if (path.starts_with("checker/")) {
      needed.insert("octet_history");
    } else if (path.starts_with("graders/harness/processes/")) {
      needed.insert({"octet_hosted_nodes", "octet_net", "octet_runner"});
    }
  }
}

/// A test is "Suite.Name", so only a dot or a * can end the suite in a pattern.
bool may_match(const std::string& suite, const std::string& pattern) {
  const std::size_t dot = pattern.find('.');
  return dot == std::string::npos || fnmatch(pattern.substr(0, dot).c_str(), suite.c_str(), 0) == 0;
}

std::string digest_line(const std::string& folder, const SolutionFiles& files) {
  std::string all;
  for (const auto& [name, text] : files) {
    if (first_component(name) == folder) all += name + '\0' + text + '\0';
  }
  return fmt::format("{:016x} {}\n", hash_of(all), folder);
}

}  // namespace

std::vector<Part> select_parts(const StageFolder& stage, const std::vector<std::string>& ids,
                               const std::vector<std::string>& patterns) {
  const auto is_mine = [](const std::string& pattern) { return pattern.starts_with("My."); };
  if (std::ranges::count(ids, my_tests_id) > 0 ||
      (!patterns.empty() && std::ranges::all_of(patterns, is_mine))) {
    return {{.id = my_tests_id, .folder = my_tests_folder, .title = {}}};
  }
  const auto is_named = [&](const std::string& suite) {
    return std::ranges::any_of(patterns, [&](const auto& each) { return may_match(suite, each); });
  };
  std::vector<Part> parts;
  for (const Part& part : stage.parts) {
    if (!ids.empty() && std::ranges::count(ids, part.id) == 0) continue;
    if (patterns.empty() || std::ranges::any_of(part.suites, is_named)) parts.push_back(part);
  }
  return parts;
}

bool are_my_tests(const std::vector<Part>& parts) {
  return !parts.empty() && parts.front().id == my_tests_id;
}

SolutionFiles read_sources(const fs::path& folder) {
  static const std::set<fs::path> extensions = {".cc", ".h", ".hh", ".hpp", ".inc", ".inl", ".ipp"};
  SolutionFiles files;
  if (!fs::exists(folder)) return files;  // the grader of a stage that the course leaves out
  for (const fs::directory_entry& entry :
       fs::recursive_directory_iterator(folder, fs::directory_options::follow_directory_symlink)) {
    if (!extensions.contains(entry.path().extension()) || !entry.is_regular_file()) continue;
    files[entry.path().lexically_relative(folder)] = read_file(entry.path());
  }
  return files;
}

Folders solution_folders(const StageFolder& stage, const std::vector<Part>& parts,
                         const SolutionFiles& files) {
  const Graph graph = solution_graph(stage, files);
  Folders needed;
  for (const Part& part : parts) {
    Folders first = folders_with_ids(stage, part.extends);
    first.insert({part.folder, "common"});
    for (const std::string& folder : first) add_reachable(graph, folder, needed);
  }
  return needed;
}

Folders grader_folders(const StageFolder& stage, const std::vector<Part>& parts) {
  const fs::path root = stage.folder.parent_path();
  const std::string own = fmt::format("graders/{}/", stage.folder.filename().string());
  Graph graph;
  for (const auto& [name, text] : read_sources(root / own)) {
    add_included(root, own, text, graph[grader_folder(name)]);
  }
  if (are_my_tests(parts)) {
    for (const auto& [name, text] : read_sources(stage.folder / my_tests_folder)) {
      add_included(root, own, text, graph[my_tests_folder]);
    }
  }
  Folders needed;
  for (const Part& part : parts) add_reachable(graph, part.folder, needed);
  return needed;
}

std::string starter_digests(const StageFolder& stage) {
  const SolutionFiles files = read_sources(stage.folder / "starter");
  std::string text;
  for (const Part& part : stage.compiled_parts()) text += digest_line(part.folder, files);
  return text;
}

std::vector<Part> started_parts(const StageFolder& stage) {
  const SolutionFiles files = read_sources(stage.folder / "starter");
  const std::string given = try_read_file(stage.folder / "api/starter.digests").value_or("");
  const auto is_changed = [&](const std::string& folder) {
    return given.find(digest_line(folder, files)) == std::string::npos;
  };
  std::vector<Part> begun;
  for (const Part& part : stage.parts) {
    Folders folders = folders_with_ids(stage, part.extends);
    folders.insert(part.folder);
    if (std::ranges::any_of(folders, is_changed)) begun.push_back(part);
  }
  return begun;
}

}  // namespace octet::lab
