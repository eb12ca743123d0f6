#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "runtime/trace/trace.h"
#include "tools/shared/project/project.h"

namespace octet::view {

/// The names of the fields that make up a log, at any depth of a view. An empty name means that the
/// view has no such field.
struct LogFields {
  std::string entries = {};
  std::string term = {};       // in each entry
  std::string first = {};      // the index of the first entry, which is 1 by default
  std::string committed = {};  // the index of the last committed entry
};

/// How a part wants its nodes drawn, as declared in a drawings.json. docs/learn/viewer.md has the
/// format.
struct Drawings {
  std::string json = "{}";            // the whole declaration, which is safe inside a <script>
  std::optional<LogFields> log = {};  // the first log that it declares
};

/// Reads the folder's drawings.json, if present, throwing lab::Failure if it is malformed.
Drawings read_drawings(const std::filesystem::path& folder);

/// Returns the drawings for the part (or my-tests/) whose test recorded this run, if any.
Drawings drawings_of(const lab::Project& project, const trace::Trace& run);

}  // namespace octet::view
