#pragma once

#include <filesystem>
#include <string>

/// Writes a released stage's withheld.json, from which CMake learns what the students' tree lacks
/// (cmake/part.cmake).
namespace octet::release {

void record_left_out(const std::filesystem::path& stage, const std::string& part);

/// `weight` is the total weight of the part's hidden tests.
void record_hidden_weight(const std::filesystem::path& stage, const std::string& part, int weight);

}  // namespace octet::release
