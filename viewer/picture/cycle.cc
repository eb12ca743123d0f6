#include "viewer/picture/cycle.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "checker/transactions/proof.h"
#include "runtime/text/untrusted_text.h"
#include "viewer/picture/glyphs.h"
#include "viewer/picture/typeset.h"

namespace octet::view {
namespace {

/// Stacks the transactions vertically, with the arrow that closes the cycle running up the left
/// side.
class AnomalyPicture {
 public:
  AnomalyPicture(const checker::Transactions& history, const checker::Isolation& found)
      : history_(history), found_(found), marked_(found.steps.begin(), found.steps.end()) {
    for (const checker::Dependency& edge : found.cycle) {
      if (edge.kind != Kind::real_time) marked_.insert({edge.from, edge.to});
    }
  }

  std::string draw(const std::string& title) {
    write(20, title, "font-size='17' font-weight='bold'");
    if (found_.proof.size() != found_.cycle.size()) paragraph(20, found_.proof.front());
    y_ += line;
    if (found_.cycle.empty()) {
      draw_steps();
    } else {
      draw_cycle();
    }

    return fmt::format(
        "<svg xmlns='http://www.w3.org/2000/svg' role='img' viewBox='0 0 {0} {1}' width='{0}' "
        "height='{1}' font-family='system-ui, sans-serif' font-size='{2}' fill='{3}'>\n"
        "<title>{4}</title>\n<rect width='100%' height='100%' rx='10' fill='{5}'/>\n{6}</svg>\n",
        width, y_ + line, size, color("ink"), xml_escaped(title), color("paper"), svg_);
  }

 private:
  using Kind = checker::Dependency::Kind;
  static constexpr double width = 720;
  static constexpr double size = 13;  // font size
  static constexpr double line = 20;
  static constexpr double box_left = 56;
  static constexpr double box_width = 380;
  static constexpr double arrow_x = box_left + 40;
  static constexpr std::size_t max_steps = 12;  // longer transactions show just marked steps

  void write(double x, const std::string& text, const std::string& style = "") {
    svg_ += fmt::format("<text x='{}' y='{}' {}>{}</text>\n", x, y_ += line, style,
                        xml_escaped(printable(text)));
  }

  void paragraph(double x, const std::string& text) {
    for (const std::string& part : wrapped(text, width - x - 20, size, 6)) write(x, part);
  }

  void draw_steps() {
    std::vector<std::uint32_t> drawn;
    for (const checker::StepId step_id : found_.steps) {
      if (std::ranges::contains(drawn, step_id.transaction)) continue;
      if (!drawn.empty()) y_ += line;
      draw_box(drawn.emplace_back(step_id.transaction));
    }
  }

  void draw_cycle() {
    const double top = y_ + line;
    for (const checker::Dependency& edge : found_.cycle) {
      draw_box(edge.from.transaction);
      const std::string start = fmt::format("M{} {}", arrow_x, y_);

      constexpr const char* names[] = {"write-write", "write-read", "read-write", "real time"};
      constexpr const char* inks[] = {"blue", "green", "red", "purple"};
      const std::string_view ink = color(inks[static_cast<int>(edge.kind)]);
      y_ += 6;
      write(arrow_x + 14, names[static_cast<int>(edge.kind)],
            fmt::format("font-weight='bold' fill='{}'", ink));
      paragraph(arrow_x + 14, checker::sentence_of(history_, edge));
      y_ += line;

      const bool is_last = &edge == &found_.cycle.back();
      const std::string path = is_last ? fmt::format("V{}H20V{}H{}", y_ - 8, top, box_left - 10)
                                       : fmt::format("V{}", y_ - 10);
      svg_ += fmt::format(
          "<path d='{}{}' fill='none' stroke='{}' stroke-width='2' stroke-linejoin='round'{}/>\n",
          start, path, ink, edge.is_assumed ? " stroke-dasharray='6 4'" : "");
      svg_ += is_last ? fmt::format("<path d='M{} {}l-11-5v10Z' fill='{}'/>\n", box_left, top, ink)
                      : fmt::format("<path d='M{} {}l-5-11h10Z' fill='{}'/>\n", arrow_x, y_, ink);
    }
  }

  void draw_box(std::uint32_t index) {
    constexpr const char* outcomes[] = {"committed", "aborted", "outcome unknown"};
    const checker::Transaction& transaction = history_[index];
    const double top = y_;
    const std::size_t behind_texts = svg_.size();
    write(box_left + 12,
          fmt::format("T{} of client {}, {}", transaction.number, transaction.client,
                      outcomes[static_cast<int>(transaction.outcome)]),
          "font-weight='bold'");

    std::size_t left_out = 0;
    for (checker::StepId step_id{index}; step_id.step < transaction.steps.size(); ++step_id.step) {
      const bool is_marked = marked_.contains(step_id);
      if (!is_marked && transaction.steps.size() > max_steps) {
        ++left_out;
        continue;
      }
      write(box_left + 24, ellipsize(checker::to_string(history_, step_id), box_width - 60, size),
            fmt::format("font-weight='{}' fill='{}'", is_marked ? 600 : 400,
                        color(is_marked ? "orange" : "faint")));
    }
    if (left_out > 0) write(box_left + 24, fmt::format("\u2026 {} left out", left_out));

    y_ += 12;
    svg_.insert(
        behind_texts,
        fmt::format("<rect x='{}' y='{}' width='{}' height='{}' rx='6' fill='{}' stroke='{}'/>\n",
                    box_left, top, box_width, y_ - top, color("shade"), color("line")));
  }

  const checker::Transactions& history_;
  const checker::Isolation& found_;
  std::set<checker::StepId> marked_;  // the steps that prove the anomaly
  std::string svg_;
  double y_ = 14;  // current vertical position
};

}  // namespace

std::string picture_of_anomaly(const checker::Transactions& history,
                               const checker::Isolation& found, const std::string& title) {
  return AnomalyPicture(history, found).draw(title);
}

}  // namespace octet::view
