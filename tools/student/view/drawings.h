#pragma once

#include <filesystem>
#include <optional>

#include "runtime/trace/trace.h"
#include "tools/shared/project/project.h"
#include "viewer/picture/logs.h"

namespace octet::lab {

/// What C++ needs to know of a drawings.json, whose format is in docs/learn/viewer.md.
struct Drawings {
  std::optional<view::LogFields> log = {};  // the first log that it declares
};

/// Reads the folder's drawings.json, if present, throwing Failure if it is malformed.
Drawings read_drawings(const std::filesystem::path& folder);

/// Returns the folder with the drawings and cards for a run: the lesson of the part whose test
/// recorded it, or my-tests/. The result is empty if the run comes from elsewhere.
std::filesystem::path lesson_of(const Project& project, const trace::Trace& run);

}  // namespace octet::lab
