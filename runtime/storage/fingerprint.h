#pragma once

#include <filesystem>
#include <string>

/// Tells a node's folder from a copy of it, by properties of its files that no copy can preserve.
namespace octet {

/// Returns a text that survives writes to the log, crashes and a renamed folder. It changes if the
/// folder is copied, even over the original files. A snapshot of the whole disk goes unnoticed.
std::string fingerprint_of(const std::filesystem::path& folder);

/// Durably gives the folder a new fingerprint, and returns it.
std::string renew_fingerprint(const std::filesystem::path& folder);

}  // namespace octet
