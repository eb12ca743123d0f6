#include "tools/student/watch/layout.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/files/files.h"
#include "tools/student/watch/fold.h"

namespace octet::watch {
namespace {

using Rows = std::vector<Row>;

constexpr std::size_t frame_rows = 3;       // the heading, the status and the keys
constexpr std::size_t min_task_rows = 3;    // for a step's first sentences, which state its goal
constexpr std::size_t min_report_rows = 3;  // for the sentence that says what has failed
constexpr std::size_t min_columns = 20;

Tone tone_of(const std::string& line, bool is_diff) {
  if (is_diff && (line.starts_with("--- ") || line.starts_with("+++ "))) return Tone::strong;
  if (is_diff && line.starts_with('+')) return Tone::good;
  if (is_diff && line.starts_with('-')) return Tone::bad;
  if (line.starts_with("FAILED ") || line.contains(": error: ")) return Tone::bad;
  return line.starts_with("#") && line.contains("# ") ? Tone::strong : Tone::normal;
}

Rows rows_of(const std::string& text, std::size_t columns) {
  constexpr std::size_t max_bytes = 200'000;  // a solution can print without end
  const bool is_diff = text.contains("\n@@ ");

  std::string safe = printable(text.substr(0, max_bytes));
  std::ranges::replace(safe, '\t', ' ');
  const std::vector<std::string> lines = lab::lines_of(safe);

  Rows rows;
  for (auto line = lines.begin(); line != lines.end(); ++line) {
    if (line->empty() && (rows.empty() || rows.back().text.empty())) continue;

    const Tone tone = tone_of(*line, is_diff);
    const bool has_caret = line + 1 != lines.end() && is_caret_line(line[1]);
    for (const std::string& row :
         has_caret ? fold_with_caret(*line, line[1], columns) : fold(*line, columns)) {
      rows.push_back({row, tone});
    }
    if (has_caret) ++line;
  }

  if (!rows.empty() && rows.back().text.empty()) rows.pop_back();
  return rows;
}

/// Puts texts at both ends of a row, and omits the right one if it doesn't fit.
std::string spread(const std::string& left, const std::string& right, char filler,
                   std::size_t columns) {
  const bool has_room = width_of(left) + width_of(right) + 2 <= columns;
  const std::string shown = has_room ? right : "";
  const std::size_t gap = columns - std::min(columns, width_of(left) + width_of(shown));
  return std::string(cut(left, columns)) + std::string(gap, filler) + shown;
}

/// Shows `height` of the rows, beginning at `scroll`, and notes how far they can be scrolled.
void add_scrolled(const Rows& rows, std::size_t height, std::size_t scroll, Layout& layout) {
  height = std::min(height, rows.size());
  layout.max_scroll = rows.size() - height;
  layout.page_rows = std::max<std::size_t>(height, 2) - 1;

  const auto first =
      rows.begin() + static_cast<std::ptrdiff_t>(std::min(scroll, layout.max_scroll));
  layout.rows.insert(layout.rows.end(), first, first + static_cast<std::ptrdiff_t>(height));
}

/// Shortens the task to make room for a report.
Rows shortened(Rows task, std::size_t height, std::size_t columns) {
  constexpr std::string_view mark = " ... (press t)";
  if (task.size() <= height) return task;

  task.resize(height);
  while (!task.empty() && task.back().text.empty()) task.pop_back();
  if (task.empty()) return task;

  task.back().text = fold(task.back().text, columns - mark.size()).front() + std::string(mark);
  return task;
}

std::size_t minus(std::size_t a, std::size_t b) {
  return a - std::min(a, b);
}

/// Adds the rows between the heading and the keys. Returns the index of the one for the status.
std::size_t add_body(const View& view, Screen room, std::size_t scroll, Layout& layout) {
  const auto add_status = [&] {
    layout.rows.emplace_back();
    return layout.rows.size() - 1;
  };

  if (view.sheet) {
    for (const std::string& row : fold(view.sheet->command, room.columns)) {
      layout.rows.push_back({row, Tone::strong});
    }
    add_scrolled(rows_of(view.sheet->text, room.columns), minus(room.rows + 1, layout.rows.size()),
                 scroll, layout);
    layout.rows.resize(room.rows + 1);
    return add_status();
  }

  const Rows task = rows_of(view.task, room.columns);
  const Rows pointers = rows_of(view.pointers, room.columns);
  const Rows report = rows_of(view.report, room.columns);
  const std::size_t free_rows = minus(room.rows, pointers.size());

  if (report.empty()) {
    add_scrolled(task, minus(free_rows, 1), scroll, layout);
    layout.rows.emplace_back();
  } else {
    const std::size_t for_report = view.is_task_new ? min_report_rows : report.size();
    const std::size_t for_task =
        std::max(minus(free_rows, for_report), std::min(min_task_rows, free_rows / 4));
    layout.rows.append_range(shortened(task, for_task, room.columns));
  }

  for (const Row& row : pointers) layout.rows.push_back({row.text, Tone::strong});
  layout.rows.resize(std::min(layout.rows.size(), room.rows + 1));

  const std::size_t status = add_status();
  if (!report.empty()) add_scrolled(report, minus(room.rows + 1, status), scroll, layout);
  return status;
}

}  // namespace

Layout lay_out(const View& view, Screen screen, std::size_t scroll) {
  screen = {std::max(screen.columns, min_columns), std::max(screen.rows, frame_rows + 1)};
  Layout layout;
  layout.rows.push_back({spread(view.heading, view.progress, ' ', screen.columns), Tone::strong});

  const std::size_t status =
      add_body(view, {screen.columns, screen.rows - frame_rows}, scroll, layout);
  const std::size_t below = minus(layout.max_scroll, scroll);
  const std::string left =
      fmt::format("-- {} {}", view.status, view.activity.empty() ? "" : "(" + view.activity + ") ");
  const std::string right = below > 0 ? " " + count_of(below, "more line") + ": Space --" : "";
  layout.rows[status] = {spread(left, right, '-', screen.columns), view.tone};

  layout.rows.resize(screen.rows - 1);
  layout.rows.push_back({spread(std::string(keys_of(view)), "", ' ', screen.columns)});
  return layout;
}

Screen room_for_report(Screen screen) {
  constexpr std::size_t other_rows = frame_rows + min_task_rows + 1;  // and the place to edit
  return {screen.columns, std::max<std::size_t>(minus(screen.rows, other_rows), 1)};
}

std::string_view keys_of(const View& view) {
  if (view.sheet)
    return "Esc back  h hint  v view  w why  r rule  c chapter  s solution  ? more  q quit";
  return "h hint  v view  w why  r rule  c chapter  s solution  n next  ? more  q quit";
}

}  // namespace octet::watch
