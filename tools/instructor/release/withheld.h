#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>

/// Writes a released stage's withheld.json, from which CMake learns what the students' tree lacks
/// (cmake/part.cmake).
namespace octet::release {

/// The fields are "left_out" and "hidden_weight", the total weight of the part's hidden tests.
void record_withheld(const std::filesystem::path& stage, const std::string& part,
                     const nlohmann::json& fields);

}  // namespace octet::release
