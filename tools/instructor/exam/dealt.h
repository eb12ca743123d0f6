#pragma once

#include <fmt/format.h>

#include <filesystem>
#include <string>

#include "runtime/random.h"
#include "runtime/read_file.h"
#include "tools/shared/project/project.h"
#include "tools/shared/project/sources.h"

namespace octet::exam {

/// Hashes the code in a bug's folder. An exam's key records the result, so that grading can
/// recognize a folder that is still as we dealt it.
inline std::string digest_of_bug(const std::filesystem::path& folder) {
  std::string all;
  for (const auto& [name, text] : lab::read_sources(folder)) {
    if (name.ends_with(".cc") || name.ends_with(".h")) all += name + '\0' + text + '\0';
  }
  return fmt::format("{:016x}", hash_of(all));
}

/// Hashes the incident report in a bug's folder, which students have no reason to edit. It lets
/// grading recognize a folder that belongs to another bug. Returns "" if there is no report.
inline std::string digest_of_incident(const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / lab::incident_file;
  if (!std::filesystem::is_regular_file(std::filesystem::symlink_status(file))) return {};
  return fmt::format("{:016x}", hash_of(read_file(file)));
}

}  // namespace octet::exam
