#include "runtime/crash/symbolizer.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdio>

#include "runtime/descriptor.h"

namespace octet {
namespace {

constexpr std::size_t max_wrapper_words = 512;

/// We pass the program as a descriptor, because a wrapper might hide its path.
constexpr int program_descriptor = 3;
constexpr std::array addr2line = {"addr2line", "-Cfip", "-e", "/proc/self/fd/3"};

/// Runs in the child.
[[noreturn]] void exec_addr2line(const CallStack& stack, const char* program,
                                 std::span<const char* const> wrapper, int output) {
  std::array<const char*, max_wrapper_words + addr2line.size() + CallStack::max_depth + 1>
      command{};
  auto word = std::copy(wrapper.begin(), wrapper.end(), command.begin());
  word = std::copy(addr2line.begin(), addr2line.end(), word);

  // The crashed process could have overwritten the depth.
  std::array<std::array<char, 24>, CallStack::max_depth> offsets{};
  for (std::size_t i = 0; i < std::min(stack.depth, CallStack::max_depth); ++i) {
    std::snprintf(offsets[i].data(), offsets[i].size(), "%#zx", std::size_t{stack.offsets[i]});
    *word++ = offsets[i].data();
  }

  dup2(output, STDOUT_FILENO);
  if (const int null = open("/dev/null", O_WRONLY | O_CLOEXEC); null >= 0)
    dup2(null, STDERR_FILENO);

  const int file = open(program, O_RDONLY);
  if (file >= 0 && dup2(file, program_descriptor) >= 0) {
    execvp(command[0], const_cast<char* const*>(command.data()));
  }
  _exit(1);
}

/// Reads until the end of the file or of the buffer.
std::string_view read_into(std::span<char> buffer, const Descriptor& file) {
  std::size_t size = 0;
  while (size < buffer.size()) {
    const ssize_t count = read(file.number(), buffer.data() + size, buffer.size() - size);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) break;
    size += static_cast<std::size_t>(count);
  }
  return {buffer.data(), size};
}

/// Parses a line such as " (inlined by) f() at /tree/f.cc:12 (discriminator 1)".
std::optional<Symbolizer::Frame> parse_frame(std::string_view text) {
  constexpr std::string_view inlined = " (inlined by) ";
  constexpr std::string_view separator = " at ";
  if (text.starts_with(inlined)) text.remove_prefix(inlined.size());

  const std::size_t at = text.rfind(separator);
  if (at == text.npos) return std::nullopt;
  const std::string_view location = text.substr(at + separator.size());
  const std::size_t colon = location.rfind(':');
  if (colon == location.npos) return std::nullopt;

  Symbolizer::Frame frame{.function = text.substr(0, at), .path = location.substr(0, colon)};
  std::from_chars(location.data() + colon + 1, location.data() + location.size(), frame.line);
  return frame;
}

}  // namespace

void Symbolizer::resolve(const CallStack& stack, const char* program,
                         std::span<const char* const> wrapper) {
  unread_ = {};
  if (stack.depth == 0 || wrapper.size() > max_wrapper_words) return;

  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return;
  Descriptor reading(ends[0]);
  Descriptor writing(ends[1]);

  // fork() would wait for the allocator's locks, which the crashed thread might hold.
  const pid_t child = _Fork();
  if (child < 0) return;
  if (child == 0) exec_addr2line(stack, program, wrapper, writing.number());

  writing.close();
  unread_ = read_into(output_, reading);
  reading.close();
  while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) continue;
}

std::optional<Symbolizer::Frame> Symbolizer::next() {
  while (!unread_.empty()) {
    const std::string_view line = unread_.substr(0, unread_.find('\n'));
    unread_.remove_prefix(std::min(line.size() + 1, unread_.size()));
    if (const std::optional<Frame> frame = parse_frame(line)) return frame;
  }
  return std::nullopt;
}

}  // namespace octet
