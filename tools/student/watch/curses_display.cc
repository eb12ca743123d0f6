#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <csignal>
#include <cstdlib>
#include <string>

#include "runtime/descriptor.h"
#include "runtime/terminal/capabilities.h"
#include "tools/student/watch/display.h"
#include "tools/student/watch/layout.h"

#define NCURSES_NOMACROS  // they would replace move(), erase() and clear()
#include <curses.h>

namespace octet::watch {
namespace {

/// Keeps the terminal in curses mode for as long as it exists.
///
/// No destructor runs after a crash or SIGKILL, so a second process waits for our end of a pipe to
/// close, and then restores the terminal.
class CursesMode {
 public:
  CursesMode() {
    cbreak();
    noecho();
    keypad(stdscr, TRUE);
    set_escdelay(tick_ms);
    wtimeout(stdscr, tick_ms);
    curs_set(0);
    wrefresh(stdscr);

    std::array<int, 2> ends = {};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) return;
    guardian_ = fork();
    if (guardian_ == 0) guard(ends);

    close(ends[0]);
    lifeline_ = Descriptor(ends[1]);
  }

  ~CursesMode() {
    if (guardian_ > 0) {
      kill(guardian_, SIGKILL);
      waitpid(guardian_, nullptr, 0);
    }
    endwin();
  }

  CursesMode(const CursesMode&) = delete;
  CursesMode& operator=(const CursesMode&) = delete;

 private:
  [[noreturn]] static void guard(std::array<int, 2> ends) {
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, nullptr);
    setpgid(0, 0);  // survives a SIGKILL for the whole job

    close(ends[1]);
    char byte = 0;
    if (read(ends[0], &byte, 1) == 0) endwin();
    _exit(0);
  }

  pid_t guardian_ = -1;
  Descriptor lifeline_;
};

bool is_hung_up() {
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
  return poll(&input, 1, 0) > 0 && (input.revents & (POLLHUP | POLLERR | POLLNVAL)) != 0;
}

class CursesDisplay {
 public:
  explicit CursesDisplay(Session& session) : session_(session) {
    if (stdout_has_colors() && has_colors()) {
      start_color();
      use_default_colors();
      init_pair(green, COLOR_GREEN, -1);
      init_pair(red, COLOR_RED, -1);
    }
  }

  /// Returns false once the user has quit.
  bool tick() {
    session_.update(room_for_report(screen()));
    if (session_.view() != shown_) follow(session_.view());
    if (needs_drawing_) draw();

    const int key = wgetch(stdscr);
    if (key == ERR) return !is_hung_up();

    needs_drawing_ = true;
    if (!shown_.question.empty()) {
      type(key);
    } else if (key == 'q') {
      return false;
    } else if (!move_window(key) && key < KEY_MIN) {
      session_.press(static_cast<char>(key));
    }
    return true;
  }

 private:
  static constexpr short green = 1;
  static constexpr short red = 2;

  static Screen screen() {
    return {static_cast<std::size_t>(COLS), static_cast<std::size_t>(LINES)};
  }

  static int attributes_of(Tone tone) {
    switch (tone) {
      case Tone::normal:
        break;
      case Tone::strong:
        return A_BOLD;
      case Tone::good:
        return COLOR_PAIR(green);
      case Tone::bad:
        return COLOR_PAIR(red);
    }
    return A_NORMAL;
  }

  /// A new text begins at its top, but a save doesn't make her lose her place in an open one.
  void follow(const View& view) {
    const bool is_same_text =
        view.sheet == shown_.sheet &&
        (view.sheet || (view.report == shown_.report && view.task == shown_.task));
    if (!is_same_text) scroll_ = 0;
    if (view.question.empty()) answer_.clear();

    shown_ = view;
    needs_drawing_ = true;
  }

  void draw() {
    needs_drawing_ = false;
    layout_ = lay_out(shown_, screen(), scroll_);
    scroll_ = std::min(scroll_, layout_.max_scroll);

    const bool is_asking = !shown_.question.empty();
    if (is_asking) layout_.rows.back() = {shown_.question + ' ' + answer_};

    werase(stdscr);
    int number = 0;
    for (const Row& row : layout_.rows) {
      const bool is_key_bar = &row == &layout_.rows.back() && !is_asking;
      wattrset(stdscr, is_key_bar ? static_cast<int>(A_REVERSE) : attributes_of(row.tone));
      mvwaddstr(stdscr, number++, 0, row.text.c_str());
    }
    curs_set(is_asking ? 1 : 0);
    wrefresh(stdscr);
  }

  /// Returns whether the key is one that scrolls.
  bool move_window(int key) {
    const auto up = [&](std::size_t rows) { scroll_ -= std::min(scroll_, rows); };
    if (key == KEY_DOWN || key == 'j') {
      ++scroll_;
    } else if (key == KEY_UP || key == 'k') {
      up(1);
    } else if (key == KEY_NPAGE || key == ' ') {
      scroll_ += layout_.page_rows;
    } else if (key == KEY_PPAGE) {
      up(layout_.page_rows);
    } else if (key == KEY_HOME || key == KEY_END) {
      scroll_ = key == KEY_HOME ? 0 : layout_.max_scroll;
    } else {
      return false;
    }
    return true;
  }

  void type(int key) {
    constexpr int delete_key = 127;
    if (key == '\n') {
      session_.answer(answer_);
    } else if (key == escape_key) {
      session_.press(escape_key);
    } else if (key == KEY_BACKSPACE || key == delete_key || key == '\b') {
      if (!answer_.empty()) answer_.pop_back();
    } else if (key >= ' ' && key < delete_key) {
      answer_ += static_cast<char>(key);
    }
  }

  CursesMode mode_;
  Session& session_;

  View shown_;
  Layout layout_;
  bool needs_drawing_ = true;
  std::size_t scroll_ = 0;
  std::string answer_;
};

}  // namespace

bool show_on_screen(Session& session, const std::function<bool()>& is_stopped) {
  std::setlocale(LC_CTYPE, "C.UTF-8");

  // With these, curses would ignore the terminal's real size.
  unsetenv("COLUMNS");
  unsetenv("LINES");
  if (newterm(nullptr, stdout, stdin) == nullptr) return false;

  CursesDisplay display(session);
  while (!is_stopped() && display.tick()) continue;
  return true;
}

}  // namespace octet::watch
