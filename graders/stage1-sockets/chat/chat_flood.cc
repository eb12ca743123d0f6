#include "graders/stage1-sockets/chat/chat_flood.h"

#include <algorithm>
#include <cstdlib>

#include "graders/harness/graded_test.h"

namespace octet::sockets::grader {
namespace {

constexpr std::size_t max_text = 4000;
constexpr std::size_t max_bytes = 64 << 20;  // more than any kernel will buffer

/// Returns the text of line `number`. We vary the length to catch servers that limit lines instead
/// of bytes.
std::string line_text(int number) {
  std::string text = std::to_string(number) + ":";
  text.resize(max_text - static_cast<std::size_t>(number) * 37 % 500,
              static_cast<char>('a' + number % 26));
  return text;
}

}  // namespace

void Flood::send_round(std::initializer_list<ChatClient*> readers) {
  const std::size_t start = text_.size();
  std::string commands;
  for (int i = 0; i < lines_per_round; ++i) {
    const std::string text = line_text(lines_++);
    commands += "SAY den " + text + "\n";
    text_ += "MSG den " + sender_->name() + " " + text + "\n";
  }

  sender_->wire().send(commands);
  for (ChatClient* reader : readers) expect_round(*reader, std::string_view(text_).substr(start));
}

/// Receives one round, taking out and recording the LEFT lines that arrive in between.
void Flood::expect_round(ChatClient& reader, std::string_view expected) {
  std::string received;
  while (received.size() < expected.size()) {
    received += reader.wire().receive(expected.size() - received.size());
    for (std::size_t at = received.find("LEFT "); at != received.npos;
         at = received.find("LEFT ")) {
      while (received.find('\n', at) == received.npos) received += reader.wire().receive(1);
      const std::size_t end = received.find('\n', at);
      record_leave(reader, received.substr(at, end - at), text_.size() - expected.size() + at);
      received.erase(at, end + 1 - at);
    }
  }

  if (received == expected) return;
  fail("expected " + reader.name() + ", who reads all the time, to receive the lines of " +
       sender_->name() + " whole and in order; line " + std::to_string(lines_ - lines_per_round) +
       " or a later one is lost or damaged" + cite("1c.2"));
}

void Flood::record_leave(const ChatClient& reader, const std::string& line, std::size_t position) {
  leaves_.push_back(line);
  if (positions_.try_emplace(line, position).first->second == position) return;
  fail("all members must see \"" + line + "\" at the same position among the lines of " +
       sender_->name() + "; " + reader.name() + " sees it at another position" + cite("1c.2"));
}

std::size_t Flood::backlog_of(const ChatClient& slow) const {
  const std::size_t written = slow.wire().written_by_server();
  return text_.size() - std::min(text_.size(), written);
}

void Flood::build_backlog(ServerProcess& server, ChatClient& slow, std::size_t bytes,
                          std::initializer_list<ChatClient*> readers) {
  while (text_.size() < max_bytes) {
    send_round(readers);
    if (backlog_of(slow) <= bytes) continue;
    // Recheck after settling, since the kernel might still accept more.
    server.settle();
    if (backlog_of(slow) > bytes) return;
  }
  fail("the system's buffers never fill up, although " + slow.name() + " does not read");
}

std::vector<int> Flood::numbers_of(const ChatClient& user, std::string_view received) const {
  const std::string start = "MSG den " + sender_->name() + " ";
  constexpr int no_number = -1;  // below the number of any line
  std::vector<int> numbers;
  for (const std::string& line : lines_of(received)) {
    if (line.starts_with("LEFT den ")) continue;
    const int number = line.starts_with(start) ? std::atoi(line.c_str() + start.size()) : no_number;
    const bool is_next = number > (numbers.empty() ? no_number : numbers.back()) && number < lines_;
    if (!is_next || line != start + line_text(number)) {
      fail("expected whole lines in order, each once; " + user.name() + " received \"" +
           line.substr(0, 40) + "\" (" + std::to_string(line.size()) + " bytes)" +
           cite("1c.4", "1c.1"));
    }
    numbers.push_back(number);
  }
  return numbers;
}

}  // namespace octet::sockets::grader
