#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <optional>
#include <string>

#include "runtime/text/untrusted_text.h"
#include "tools/student/watch/display.h"
#include "tools/student/watch/layout.h"

namespace octet::watch {
namespace {

/// Reads lines from stdin without ever blocking for longer than a tick.
class LineReader {
 public:
  std::optional<std::string> next() {
    if (!buffer_.contains('\n')) read_more();

    const std::size_t end = buffer_.find('\n');
    if (end == std::string::npos) return std::nullopt;

    std::string line = buffer_.substr(0, end);
    buffer_.erase(0, end + 1);
    return line;
  }

 private:
  /// After the end of the input, we only wait.
  void read_more() {
    pollfd input{.fd = has_ended_ ? -1 : STDIN_FILENO, .events = POLLIN, .revents = 0};
    if (poll(&input, 1, tick_ms) <= 0) return;

    std::array<char, 256> bytes = {};
    const ssize_t size = read(STDIN_FILENO, bytes.data(), bytes.size());
    has_ended_ = size <= 0;
    if (size > 0) buffer_.append(bytes.data(), size);
  }

  std::string buffer_;
  bool has_ended_ = false;
};

std::string describe_changes(const View& before, const View& now) {
  std::string text;
  if (now.heading != before.heading) text += fmt::format("\n{}\n\n{}\n", now.heading, now.task);

  const bool has_new_status = now.status != before.status || now.heading != before.heading;
  const bool is_verdict = now.tone != Tone::normal;
  if (has_new_status) text += fmt::format("{}\n{}", now.status, now.report);
  if (has_new_status && (is_verdict || now.heading != before.heading)) text += now.pointers;
  if (has_new_status && is_verdict) {
    text += "Save a file, or type a key and Enter; Ctrl-C stops\n";
    text += fmt::format("{}\n", keys_of({}));
  }

  if (now.sheet && now.sheet != before.sheet) {
    text += fmt::format("\n{}\n{}", now.sheet->command, now.sheet->text);
  }
  if (!now.question.empty() && before.question.empty()) text += now.question + '\n';
  return printable(text);
}

}  // namespace

void show_as_lines(Session& session, const std::function<bool()>& is_stopped) {
  LineReader input;
  for (View shown; !is_stopped();) {
    session.update(Screen());
    fmt::print("{}", describe_changes(shown, session.view()));
    std::fflush(stdout);
    shown = session.view();

    const std::optional<std::string> line = input.next();
    if (!line) continue;
    if (!shown.question.empty()) {
      session.answer(*line);
      continue;
    }
    if (*line == "q") return;

    // No sheet stays open among plain lines, so the same key prints its text again.
    session.press(escape_key);
    shown.sheet.reset();
    session.press(line->empty() ? '\n' : line->front());
  }
}

}  // namespace octet::watch
