#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace octet::selftest {

/// Dependency graph of targets and files, derived from build.ninja and #include lines without
/// building anything. When in doubt, we conservatively assume a dependency.
class InputGraph {
 public:
  /// A file, a target, or a pattern for files.
  struct Input {
    /// Hash of the name and the contents or commands; identical across clones.
    std::string digest = {};
    std::vector<const Input*> edges = {};
    std::string file = {};            // relative path, for source files only
    std::string missing_object = {};  // the name, for an object file that has yet to be compiled
  };
  using Inputs = std::vector<const Input*>;

  /// The tree must be configured in build/dev.
  explicit InputGraph(const std::filesystem::path& root);

  /// Returns the named inputs and everything they depend on, in a reproducible order. Each name is
  /// a target, a target prefix ("demo_4_%"), a path in the tree, or a path pattern in which * also
  /// matches slashes. Throws lab::Failure if a plain target or path doesn't exist.
  ///
  /// Append "#structure" to a path or pattern to ignore the prose paragraphs of Markdown files.
  /// Append "#product" to a pattern to omit READMEs and unit tests.
  Inputs closure(const std::vector<std::string>& names);

  /// False for a target that is declared on demand, until it has been requested.
  bool has_target(const std::string& name) const { return statements_.contains(name); }

  /// Whether one of these files has changed, or its folder has gained a file, since construction.
  bool has_changed(const Inputs& inputs) const;

  /// Replaces the absolute path of the tree with "." in `text`.
  std::string portable(const std::string& text) const;

 private:
  const Input* find(const std::string& name);
  std::vector<std::string> named_in(const std::string& statement) const;
  std::vector<std::string> included_by(const std::string& code) const;
  std::vector<std::string> targets_starting_with(const std::string& prefix) const;

  std::filesystem::path root_;
  std::map<std::string, std::string> statements_;  // build.ninja's statements, by output
  std::multimap<std::string, std::string> files_;  // paths in the tree, by file name
  std::map<std::string, std::filesystem::file_time_type> modified_;
  std::map<std::string, Input> inputs_;
};

}  // namespace octet::selftest
