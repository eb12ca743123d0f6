#include "bench/page.h"

#include <fmt/format.h>

#include <fstream>
#include <stdexcept>
#include <string_view>

#include "bench/process.h"
#include "runtime/html/templates.h"

namespace octet::bench {

extern const html::Templates templates;

namespace {

constexpr std::string_view page_prefix = "<!DOCTYPE html>\n<!-- by ./lab bench";

}  // namespace

std::string figure(const std::string& title, const std::string& caption, const std::string& svg) {
  return templates.render("figure.html", {{"title", title}, {"caption", caption}, {"svg", svg}});
}

std::string to_html(const Section& section) {
  return templates.render("section.html", {{"title", section.title},
                                           {"text", section.text},
                                           {"table", section.table},
                                           {"figures", section.figures}});
}

void write_picture(const std::filesystem::path& file, const std::string& svg) {
  write_file(file, svg);
  fmt::print("picture: {}\n", file.string());
}

void check_overwritable(const std::filesystem::path& file) {
  if (!std::filesystem::exists(file)) return;
  std::string found(page_prefix.size(), '\0');
  std::ifstream(file, std::ios::binary)
      .read(found.data(), static_cast<std::streamsize>(found.size()));
  if (found != page_prefix) {
    throw std::runtime_error(
        file.string() +
        " already exists and is not a benchmark page; choose another file with --page");
  }
}

void write_page(const std::filesystem::path& file, const std::string& title,
                const std::vector<std::string>& sections) {
  write_file(file, templates.render("page.html", {{"title", title}, {"sections", sections}}));
}

}  // namespace octet::bench
