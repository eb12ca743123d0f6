#include "tools/shared/files/files.h"

#include <cerrno>
#include <fstream>
#include <sstream>

#include "tools/shared/console/errors.h"

namespace octet::lab {

void write_file(const std::filesystem::path& file, const std::string& text) {
  std::ofstream out(file, std::ios::binary);
  out << text;
  out.close();
  if (out) return;

  const std::error_code error(errno, std::generic_category());
  const std::string problem = "cannot write " + file.string() + ": ";
  if (exit_status::is_machine_fault(error)) throw NoResult(problem + error.message());
  throw Failure(problem + "does its folder exist, and may you write there?");
}

void write_with_folders(const std::filesystem::path& file, const std::string& text) {
  std::filesystem::create_directories(file.parent_path());
  write_file(file, text);
}

void make_private_folder(const std::filesystem::path& folder) {
  std::filesystem::create_directories(folder);
  std::filesystem::permissions(folder, std::filesystem::perms::owner_all);
  write_file(folder / ".gitignore", "*\n");
  std::filesystem::permissions(folder / ".gitignore", std::filesystem::perms::owner_read |
                                                          std::filesystem::perms::owner_write);
}

std::vector<std::string> lines_of(const std::string& text) {
  std::istringstream in(text);
  std::vector<std::string> lines;
  for (std::string line; std::getline(in, line);) {
    if (line.ends_with('\r')) line.pop_back();
    lines.push_back(line);
  }
  return lines;
}

}  // namespace octet::lab
