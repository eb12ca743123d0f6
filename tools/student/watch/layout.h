#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/terminal/screen.h"
#include "tools/student/watch/view.h"

/// Arranges a view on a screen: the heading, the task or a sheet, the status, the report and the
/// keys.
namespace octet::watch {

struct Row {
  std::string text;
  Tone tone = Tone::normal;
};

struct Layout {
  std::vector<Row> rows;  // exactly as many as the screen has
  std::size_t max_scroll = 0;
  std::size_t page_rows = 1;  // how far a page key should scroll
};

/// If the view doesn't fit, `scroll` skips rows of the sheet, the report or else the task.
Layout lay_out(const View& view, Screen screen, std::size_t scroll);

/// The size of a report that will fit without scrolling.
Screen room_for_report(Screen screen);

/// The most important keys.
std::string_view keys_of(const View& view);

}  // namespace octet::watch
