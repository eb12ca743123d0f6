#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::bench {

/// Wraps an SVG in an HTML figure with a title and a caption.
std::string figure(const std::string& title, const std::string& caption, const std::string& svg);

struct Section {
  std::string title;
  std::string text = {};
  std::string table = {};  // in plain text
  std::string figures;     // from figure(), shown side by side
};

std::string to_html(const Section& section);

/// Saves an SVG and prints the path, or throws std::runtime_error if the write fails.
void write_picture(const std::filesystem::path& file, const std::string& svg);

/// Protects unrelated files by throwing std::runtime_error if `file` exists but wasn't created by
/// write_page().
void check_overwritable(const std::filesystem::path& file);

/// Writes a self-contained page from sections or figures in HTML. Throws std::runtime_error with
/// the file name if the write fails.
void write_page(const std::filesystem::path& file, const std::string& title,
                const std::vector<std::string>& sections);

}  // namespace octet::bench
