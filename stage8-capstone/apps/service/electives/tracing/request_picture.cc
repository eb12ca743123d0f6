#include "stage8-capstone/apps/service/electives/tracing/request_picture.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include "runtime/text/untrusted_text.h"

namespace octet::service::app {
namespace {

using Time = std::chrono::system_clock::time_point;

constexpr double left_margin = 130;        // x coordinate of the first server
constexpr double column_width = 150;       // distance between servers
constexpr double top = 110;                // y coordinate of the first timestamp
constexpr double row_height = 17;          // minimum gap between timestamps, to fit their labels
constexpr double time_scale_height = 220;  // extra height, distributed by elapsed time
constexpr double half_bar = 6;

constexpr std::string_view success_color = "#0067a6";
constexpr std::string_view failure_color = "#c22f00";

std::string milliseconds(std::chrono::nanoseconds duration) {
  return fmt::format("{:.2f} ms", std::chrono::duration<double, std::milli>(duration).count());
}

bool is_child(const SpanRecord& child, const SpanRecord& parent) {
  return child.span.parent_id == parent.span.span_id;
}

class Drawing {
 public:
  explicit Drawing(std::vector<SpanRecord> trace) : spans_(std::move(trace)) {
    std::ranges::stable_sort(spans_, {}, &SpanRecord::begin);
    for (const SpanRecord& span : spans_) {
      timestamps_.insert({span.begin, span.end});
      add_server(span.server);
      if (has_untraced_callee(span)) add_server(span.callee);
    }
  }

  std::string svg() {
    draw_frame();
    for (const SpanRecord& span : spans_) {
      draw_bar(span);
      draw_arrows(span);
      if (has_untraced_callee(span)) draw_untraced_callee(span);
    }

    const double width = left_margin + column_width * static_cast<double>(servers_.size());
    const double height = y_of(*timestamps_.rbegin()) + 50;
    return fmt::format(
        R"(<svg xmlns="http://www.w3.org/2000/svg" role="img" width="{0}" height="{1:.0f}" viewBox="0 0 {0} {1:.0f}" )"
        R"(font-family="system-ui, sans-serif" font-size="12"><rect width="100%" height="100%" fill="#fff"/>)"
        "\n{2}</svg>\n",
        width, height, out_);
  }

 private:
  /// Whether the callee recorded no span, because it either failed or is not instrumented.
  bool has_untraced_callee(const SpanRecord& span) const {
    return !span.callee.empty() && std::ranges::none_of(spans_, [&](const SpanRecord& other) {
      return is_child(other, span);
    });
  }

  void add_server(const std::string& server) {
    if (std::ranges::find(servers_, server) == servers_.end()) servers_.push_back(server);
  }

  double x_of(const std::string& server) const {
    return left_margin + column_width * static_cast<double>(std::ranges::find(servers_, server) -
                                                            servers_.begin());
  }

  double y_of(Time time) const {
    const std::chrono::duration<double> all = *timestamps_.rbegin() - *timestamps_.begin();
    const std::chrono::duration<double> since = time - *timestamps_.begin();
    const auto number = std::distance(timestamps_.begin(), timestamps_.find(time));
    return top + row_height * static_cast<double>(number) +
           time_scale_height * since.count() / std::max(all.count(), 1e-9);
  }

  template <class... Values>
  void add(std::string_view form, const Values&... values) {
    fmt::format_to(std::back_inserter(out_), fmt::runtime(form), values...);
    out_ += '\n';
  }

  void draw_frame() {
    const RequestSummary summary = summary_of(spans_);
    add(R"(<title>{0}: {1}</title><text x="16" y="28" font-size="16" font-weight="bold">{0}: {1}</text>)",
        xml_escaped(summary.name), milliseconds(summary.duration));
    add(R"(<text x="16" y="48" fill="#66707b">trace {}. Dark: the server works. )"
        R"(Light: it waits for another one.</text>)",
        xml_escaped(spans_.front().span.trace_id));

    const double bottom = y_of(*timestamps_.rbegin()) + 20;
    for (const std::string& server : servers_) {
      add(R"(<text x="{0}" y="82" text-anchor="middle" font-weight="bold">{1}</text>)"
          R"(<line x1="{0}" x2="{0}" y1="90" y2="{2:.1f}" stroke="#98a2ad"/>)",
          x_of(server), xml_escaped(server), bottom);
    }

    for (const Time moment : timestamps_) {
      add(R"(<text x="76" y="{:.1f}" text-anchor="end" fill="#66707b" font-size="11">{}</text>)",
          y_of(moment) + 4, milliseconds(moment - *timestamps_.begin()));
    }
  }

  void draw_bar(const SpanRecord& span) {
    const double x = x_of(span.server);
    const double from = y_of(span.begin);
    const double to = y_of(span.end);
    const std::string_view color = span.has_failed ? failure_color : success_color;
    const std::string_view light = span.has_failed ? "#f8d9cf" : "#c7e0f0";

    add(R"(<rect x="{}" y="{:.1f}" width="{}" height="{:.1f}" fill="{}" stroke="{}">)"
        R"(<title>{}: {}</title></rect>)",
        x - half_bar, from, 2 * half_bar, to - from, span.callee.empty() ? color : light, color,
        xml_escaped(span.name), milliseconds(span.duration()));

    const bool is_within = std::ranges::any_of(spans_, [&](const SpanRecord& other) {
      return is_child(span, other) && other.server == span.server && other.end >= span.end;
    });
    if (!is_within) label(x, (from + to) / 2, span);
  }

  void label(double x, double y, const SpanRecord& span) {
    add(R"(<text x="{}" y="{:.1f}" fill="{}" font-size="11">{}</text>)", x + half_bar + 5, y + 4,
        span.has_failed ? failure_color : "#16191d", milliseconds(span.duration()));
  }

  void arrow(double from_x, double from_y, double to_x, double to_y, std::string_view color) {
    const double side = to_x > from_x ? 1 : -1;
    const double end = to_x - side * half_bar;
    add(R"(<path d="M{:.1f} {:.1f}L{:.1f} {:.1f}m{:.1f} -4l{:.1f} 4l{:.1f} 4" fill="none" )"
        R"(stroke="{}"/>)",
        from_x + side * half_bar, from_y, end, to_y, -side * 7, side * 7, -side * 7, color);
  }

  /// Draws the request that caused `span` and the response. If a server made several attempts, the
  /// request points to the first and the response leaves from the last.
  void draw_arrows(const SpanRecord& span) {
    const auto parent = std::ranges::find_if(
        spans_, [&](const SpanRecord& other) { return is_child(span, other); });
    if (parent == spans_.end() || parent->server == span.server) return;

    const auto is_sibling = [&](const SpanRecord& other) {
      return is_child(other, *parent) && other.server == span.server;
    };
    const SpanRecord& first = *std::ranges::find_if(spans_, is_sibling);
    const SpanRecord& last = *std::find_if(spans_.rbegin(), spans_.rend(), is_sibling);

    const double here = x_of(span.server);
    const double there = x_of(parent->server);
    if (&span == &first) arrow(there, y_of(parent->begin), here, y_of(span.begin), success_color);
    if (&span == &last) {
      arrow(here, y_of(span.end), there, y_of(parent->end),
            span.has_failed ? failure_color : success_color);
    }
  }

  /// Draws a placeholder for a callee without a span, using the caller's timestamps.
  void draw_untraced_callee(const SpanRecord& span) {
    const double here = x_of(span.server);
    const double there = x_of(span.callee);
    const double from = y_of(span.begin);
    const double to = y_of(span.end);
    const std::string_view color = span.has_failed ? failure_color : success_color;

    arrow(here, from, there, from, color);
    add(R"(<rect x="{}" y="{:.1f}" width="{}" height="{:.1f}" fill="#fff" stroke="{}" )"
        R"(stroke-dasharray="3"/>)",
        there - half_bar, from, 2 * half_bar, to - from, color);

    if (span.has_failed) {
      add(R"(<path d="M{} {:.1f}l10 10m0 -10l-10 10" stroke="{}" stroke-width="3"/>)", there - 5,
          to - 5, color);
    } else {
      arrow(there, to, here, to, color);
      label(there, (from + to) / 2, span);
    }
  }

  std::vector<SpanRecord> spans_;     // sorted by start time
  std::vector<std::string> servers_;  // in the order in which the request reached them
  std::set<Time> timestamps_;
  std::string out_;
};

}  // namespace

RequestSummary summary_of(const std::vector<SpanRecord>& trace) {
  const auto first = std::ranges::min_element(trace, {}, &SpanRecord::begin);
  const auto last = std::ranges::max_element(trace, {}, &SpanRecord::end);
  RequestSummary summary{.name = first->name, .duration = last->end - first->begin};

  Time earliest = Time::max();
  for (const SpanRecord& span : trace) {
    if (span.callee.empty() && span.name != root_span_name && span.begin < earliest) {
      summary.name = span.name;
      earliest = span.begin;
    }

    const bool is_cause = span.has_failed && std::ranges::none_of(trace, [&](const auto& other) {
                            return other.has_failed && is_child(other, span);
                          });
    if (is_cause) ++summary.failures;
  }

  return summary;
}

std::string request_picture(std::vector<SpanRecord> trace) {
  return Drawing(std::move(trace)).svg();
}

}  // namespace octet::service::app
