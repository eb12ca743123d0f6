#pragma once

#include <cstdint>
#include <optional>
#include <string>

/// ./lab watch is a thin view over the other commands. A Session runs them and keeps a View up to
/// date, which a display then shows on the whole terminal or as plain lines.
namespace octet::watch {

enum class Tone : std::uint8_t { normal, strong, good, bad };

/// A text that a key has opened, such as a hint. It covers the task and the report.
struct Sheet {
  std::string command;  // what the key stands for
  std::string text;

  bool operator==(const Sheet&) const = default;
};

/// Everything that is on the screen, whatever its size.
struct View {
  std::string heading = {};   // "4a, step 2 of 6: Vote once"
  std::string progress = {};  // "part 8 of 20"
  std::string task = {};      // the lesson's text for this step
  std::string pointers = {};  // what to edit and to read, a line each
  bool is_task_new = false;   // she has yet to work on it, so it matters more than a report

  std::string status = {};    // "Step 2 passes"
  std::string activity = {};  // follows the status, and changes often
  Tone tone = Tone::normal;
  std::string report = {};  // of the latest run, once it has finished

  std::optional<Sheet> sheet = {};
  std::string question = {};  // if set, we are waiting for Session::answer()

  bool operator==(const View&) const = default;
};

inline constexpr char escape_key = '\x1b';

}  // namespace octet::watch
