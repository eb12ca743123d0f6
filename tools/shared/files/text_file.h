#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>

namespace octet::lab {

/// The default limit of read_text(). A gradebook of 5,000 students has 3 MB.
inline constexpr std::size_t max_text_bytes = 16'000'000;

/// Reads a file that a person has saved from an editor or a spreadsheet, in Unicode or in
/// Windows-1252. The result is UTF-8 without a byte order mark, and its lines end in LF. Throws
/// Failure if the file is missing, too large, or not text.
std::string read_text(const std::filesystem::path& file, std::size_t max_bytes = max_text_bytes);

/// Like read_text() for a file's contents, but returns nullopt if they aren't text.
std::optional<std::string> decode_text(std::string bytes);

}  // namespace octet::lab
