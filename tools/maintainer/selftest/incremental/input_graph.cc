#include "tools/maintainer/selftest/incremental/input_graph.h"

#include <fnmatch.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <iterator>
#include <sstream>
#include <unordered_set>

#include "runtime/keys/digest.h"
#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/lessons/page.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Prefix for file names, which distinguishes ./lab from the target `lab`.
constexpr std::string_view in_tree = "./";
constexpr std::string_view in_build = "./build/dev/";
constexpr std::string_view only_structure = "#structure";
constexpr std::string_view only_product = "#product";

/// We ignore the digits in this header, because nearly every program includes it and a new version
/// number would otherwise rerun almost every test. The number matters only to the checks that
/// compare it with the documentation, and those rerun anyway because a release also edits the
/// changelog.
constexpr std::string_view version_header = "./runtime/version.h";

/// Every program of a stage contains this list of all the stage's tests, but a task only uses the
/// entries for the tests that it links. Following the list would make each part depend on all
/// others.
constexpr std::string_view list_of_tests = "graded_tests.inc";

/// Suffix of a demo that links the starter with our solutions to earlier stages. CMake declares
/// such a target only once a command asks for it, so matching it would invalidate recorded passes.
/// The starter's and the reference's own demos already depend on its sources.
constexpr std::string_view borrows_reference = "_on_reference";

bool is_product(const std::string& file) {
  const bool is_code = file.ends_with(".cc") || file.ends_with(".h");
  const bool is_unit_test = is_code && file.find("/tests/") != file.npos;
  return !is_unit_test && !file.ends_with("/README.md");
}

/// Replaces each occurrence of `old` with `by`, unless `keeps` returns true for the character that
/// follows it.
std::string replaced(const std::string& text, std::string_view old, std::string_view by,
                     bool (*keeps)(unsigned char) = nullptr) {
  std::string result;
  std::size_t from = 0;
  for (std::size_t at = 0; (at = text.find(old, from)) != text.npos; from = at + old.size()) {
    result.append(text, from, at - from).append(keeps && keeps(text[at + old.size()]) ? old : by);
  }
  return result.append(text, from);
}

/// Splits paths and commands into words, making paths inside the build folder relative to that
/// folder.
std::vector<std::string> words_in(std::string text) {
  const auto separates = [](char c) {
    return std::string_view("\\\"=|;").find(c) != std::string_view::npos;
  };
  std::ranges::replace_if(text, separates, ' ');
  std::istringstream words(replaced(text, in_build, ""));
  return {std::istream_iterator<std::string>(words), {}};
}

/// Reads build.ninja without the names of MSVC's debug files. No command uses them, and CMake 3.25
/// changes them when it configures a folder for the second time.
std::string read_ninja_file(const fs::path& file) {
  std::istringstream lines(replaced(read_file(file), "$ ", " "));
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("  TARGET_PDB =") || line.starts_with("  TARGET_COMPILE_PDB =")) continue;
    text += line + '\n';
  }
  return text;
}

/// Returns the paragraphs of a page that our tools might interpret: those with code, a heading, a
/// list, a table, a block quote, a release directive, or a step's list of tests.
std::string structure_of(const std::string& markdown) {
  const lab::Page page(markdown + "\n\n");
  std::string structure;
  std::string paragraph;
  bool is_prose = true;
  for (const auto& [text, fence, is_fence] : page.lines()) {
    paragraph += text + '\n';
    is_prose &= fence.empty() && text.find_first_of(" #-|><") != 0 && !text.ends_with("-->") &&
                !text.starts_with("**Tests:**");
    if (!text.empty()) continue;
    if (!is_prose) structure += paragraph;
    paragraph.clear();
    is_prose = true;
  }
  return structure;
}

}  // namespace

InputGraph::InputGraph(const fs::path& root) : root_(root) {
  for (const fs::path& file : lab::tree_files(root, {})) {
    files_.emplace(file.filename(), "." / file.lexically_relative(root));
    for (const fs::path& path : {file, file.parent_path()}) modified_[path] = last_write_time(path);
  }

  const std::string ninja = portable(read_ninja_file(root / in_build / "build.ninja"));
  constexpr std::string_view keyword = "\nbuild ";
  for (std::size_t at = 0; (at = ninja.find(keyword, at)) != ninja.npos;) {
    at += keyword.size();
    const std::size_t colon = ninja.find(": ", at);
    const std::string statement = ninja.substr(colon, ninja.find("\n\n", colon) - colon);
    // An empty phony rule merely tells Ninja that some ordinary files might be missing.
    if (statement == ": phony") continue;
    for (const auto& name : words_in(ninja.substr(at, colon - at))) statements_[name] = statement;
  }
}

std::string InputGraph::portable(const std::string& text) const {
  const auto continues_name = [](unsigned char c) {
    return std::isalnum(c) || c == '_' || c == '.' || c == '-';
  };
  return replaced(text, root_.string(), ".", continues_name);
}

/// Returns a build statement's inputs and any files mentioned in the commands. We assume that
/// programs compiled with OCTET_ROOT can read the entire tree.
std::vector<std::string> InputGraph::named_in(const std::string& statement) const {
  std::vector<std::string> names = words_in(statement.substr(0, statement.find('\n')));
  for (const std::string& word : words_in(statement)) {
    if (word.starts_with(in_tree))
      names.push_back("./" + fs::path(word).lexically_normal().string());
    if (word == "-DOCTET_ROOT") names.emplace_back("./*");
  }
  return names;
}

/// Returns the files that `code` might include, namely those whose paths end with the path in an
/// #include. Includes inside string literals count too.
std::vector<std::string> InputGraph::included_by(const std::string& code) const {
  std::vector<std::string> names;
  for (std::size_t at = 0; (at = code.find("#include ", at)) != code.npos; ++at) {
    const std::vector<std::string> words = words_in(code.substr(at, code.find('\n', at) - at));
    if (words.size() < 2) continue;
    const fs::path path = ("/" / fs::path(words[1])).lexically_normal();
    for (auto [file, end] = files_.equal_range(path.filename()); file != end; ++file) {
      if (file->second.ends_with(path.string())) names.push_back(file->second);
    }
    // The header might also be a generated file in the build folder.
    if (!words[1].starts_with(in_tree)) names.push_back(words[1]);
  }
  return names;
}

std::vector<std::string> InputGraph::targets_starting_with(const std::string& prefix) const {
  std::vector<std::string> names;
  for (const auto& [target, statement] : statements_) {
    if (target.starts_with(prefix) && !target.ends_with(borrows_reference)) names.push_back(target);
  }
  return names;
}

const InputGraph::Input* InputGraph::find(const std::string& name) {
  const auto [entry, is_new] = inputs_.try_emplace(name);
  Input& input = entry->second;
  if (!is_new) return &input;

  const std::string filter(name.ends_with(only_structure) ? only_structure : "");
  const std::string bare = name.substr(0, name.size() - filter.size());
  const fs::path path = name.starts_with(in_tree) ? root_ / bare : root_ / in_build / bare;

  std::string contents;
  std::vector<std::string> next;

  // A name refers to a target, a prefix of targets, a filtered pattern, a pattern or a file.
  if (name.ends_with(list_of_tests)) {
    contents = list_of_tests;
  } else if (statements_.contains(name)) {
    contents = statements_.at(name);
    next = named_in(contents);
    if (name.ends_with(".o") && !exists(path)) input.missing_object = name;
  } else if (name.ends_with('%')) {
    next = targets_starting_with(name.substr(0, name.size() - 1));
  } else if (name.ends_with(only_product)) {
    for (const Input* match : find(name.substr(0, name.size() - only_product.size()))->edges) {
      if (is_product(match->file)) input.edges.push_back(match);
    }
  } else if (name.find('*') != name.npos) {
    for (const auto& [last, file] : files_) {
      if (fnmatch(bare.c_str(), file.c_str(), 0) == 0) next.push_back(file + filter);
    }
  } else if (std::error_code no_path;
             !name.starts_with("/usr/") && is_regular_file(path, no_path)) {
    contents = portable(read_file(path));
    if (!filter.empty() && path.extension() == ".md") contents = structure_of(contents);
    if (bare == version_header)
      std::erase_if(contents, [](char c) { return c >= '0' && c <= '9'; });
    contents.insert(0, access(path.c_str(), X_OK) == 0 ? "x" : "-");

    if (name.starts_with(in_tree)) input.file = bare.substr(in_tree.size());
    next = included_by(contents);
  }

  input.digest = digest_of_text(name + '\n' + contents).bytes;
  for (const std::string& other : next) input.edges.push_back(find(other));
  return &input;
}

InputGraph::Inputs InputGraph::closure(const std::vector<std::string>& names) {
  Inputs all;
  for (const std::string& name : names) {
    const bool is_target = statements_.contains(name) || name.ends_with('%');
    all.push_back(find(is_target || name.starts_with(in_tree) ? name : "./" + name));
    if (is_target || !all.back()->file.empty() || name.find('*') != name.npos) continue;
    throw lab::Failure("a test reads " + name + ", which is neither a target nor a file");
  }

  std::unordered_set<const Input*> seen(all.begin(), all.end());
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const Input* next : all[i]->edges) {
      if (seen.insert(next).second) all.push_back(next);
    }
  }
  return all;
}

bool InputGraph::has_changed(const Inputs& inputs) const {
  const auto differs = [&](const fs::path& path) {
    std::error_code is_gone;
    return modified_.contains(path) && modified_.at(path) != last_write_time(path, is_gone);
  };
  const auto has_new_file = [&](const fs::path& folder) {
    const auto is_new = [&](const fs::path& file) { return !modified_.contains(file); };
    return differs(folder) && std::ranges::any_of(lab::tree_files(folder, {}), is_new);
  };
  return std::ranges::any_of(inputs, [&](const Input* input) {
    const fs::path path = root_ / input->file;
    return !input->file.empty() && (differs(path) || has_new_file(path.parent_path()));
  });
}

}  // namespace octet::selftest
