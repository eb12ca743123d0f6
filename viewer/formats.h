#pragma once

#include <array>
#include <ostream>
#include <string_view>

#include "runtime/trace/history.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/shiviz.h"
#include "runtime/trace/text.h"
#include "viewer/picture/picture.h"

namespace octet::view {

/// Export format offered by `./lab view --export` and by the viewer page.
struct Format {
  std::string_view name;
  std::string_view extension;
  void (*write)(std::ostream& out, const trace::Trace& trace);
};

constexpr std::array<Format, 5> formats = {{{"picture", "svg", write_picture},
                                            {"shiviz", "shiviz.log", trace::write_shiviz},
                                            {"history", "history", trace::write_history},
                                            {"jsonl", "jsonl", trace::write_json_lines},
                                            {"text", "txt", trace::write_text}}};

}  // namespace octet::view
