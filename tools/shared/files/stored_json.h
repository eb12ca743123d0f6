#pragma once

#include <cstddef>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>

#include "tools/shared/console/errors.h"

/// JSON objects that users keep from one release to the next, such as those in .lab/. Each has the
/// field "format_version", and a file without it has version 1. docs/formats.md lists them.
namespace octet::lab {

struct JsonFormat {
  int version = 1;  // the one that we write, and the newest that we read
  std::size_t max_bytes = 0;
};

/// The file comes from a later release or exceeds a limit, so we neither read nor replace it.
class RefusedFile : public UsageError {
 public:
  using UsageError::UsageError;
};

/// Returns nullopt if the file is missing or doesn't contain a JSON object. Throws RefusedFile.
std::optional<nlohmann::json> read_stored_json(const std::filesystem::path& file,
                                               const JsonFormat& format);

/// Replaces the file atomically, creating its folder if necessary. Throws RefusedFile, or
/// std::system_error if writing fails.
void write_stored_json(const std::filesystem::path& file, const JsonFormat& format,
                       nlohmann::json contents);

}  // namespace octet::lab
