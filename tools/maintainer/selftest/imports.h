#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

/// Which files of the tree depend on which. All paths are relative to the tree.
namespace octet::selftest {

/// Maps each file to the files that it imports.
using ImportGraph = std::map<std::string, std::set<std::string>>;

/// Whether the types that JSDoc comments import count. They load nothing, so their cycles are
/// harmless.
enum class TypeImports { included, ignored };

/// Finds the imports among `files`, which maps paths to contents. An import is an #include in C++,
/// an import in JavaScript, or a link in HTML or CSS.
ImportGraph imports_among(const std::map<std::string, std::string>& files, TypeImports types);

/// Returns at least one cycle from every group of files that depend on each other. A cycle starts
/// and ends with the same file.
std::vector<std::vector<std::string>> cycles_in(const ImportGraph& graph);

}  // namespace octet::selftest
