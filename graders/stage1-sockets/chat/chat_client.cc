#include "graders/stage1-sockets/chat/chat_client.h"

#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/bytes.h"

namespace octet::sockets::grader {

using grading::show;

ChatClient::ChatClient(ServerProcess& server, std::string name, Wire::Options options, SkipLogin)
    : name_(name),
      wire_(server, {.name = std::move(name), .receive_buffer = options.receive_buffer}) {}

ChatClient::ChatClient(ServerProcess& server, std::string name, Wire::Options options)
    : ChatClient(server, std::move(name), std::move(options), SkipLogin{}) {
  send_line("NAME " + name_);
  expect("WELCOME " + name_);
}

ChatClient ChatClient::without_name(ServerProcess& server, std::string name) {
  return ChatClient(server, std::move(name), {}, SkipLogin{});
}

void ChatClient::send_line(std::string_view line) {
  wire_.send(std::string(line) + '\n');
}

std::string ChatClient::receive() {
  std::string line = wire_.receive_until("\n");
  line.pop_back();
  return line;
}

void ChatClient::expect(std::string_view line) {
  const std::string received = receive();
  if (received == line) return;
  grading::fail_claim(name_ + " expected the line " + show(line) + " and received " +
                      show(received));
}

void ChatClient::expect(std::initializer_list<std::string_view> lines) {
  for (const std::string_view line : lines) expect(line);
}

void ChatClient::expect_error(std::string_view about) {
  const std::string received = receive();
  constexpr std::string_view prefix = "ERROR ";
  if (received.size() > prefix.size() && received.starts_with(prefix)) return;
  grading::fail_claim(name_ + " expected \"ERROR <reason>\" for " + show(about) + " and received " +
                      show(received));
}

void ChatClient::join(const std::string& room, const std::vector<ChatClient*>& members) {
  send_line("JOIN " + room);
  expect("JOINED " + room + " " + name_);
  for (ChatClient* member : members) member->expect("JOINED " + room + " " + name_);
}

std::vector<std::string> ChatClient::receive_pending(const std::string& room,
                                                     const std::string& members) {
  const std::string answer = "MEMBERS " + room + (members.empty() ? "" : " " + members);
  send_line("WHO " + room);
  std::vector<std::string> received;
  for (;;) {
    const std::string line = receive();
    if (line == answer) return received;
    if (line.starts_with("MEMBERS ")) {
      fail(name_ + " expected " + show(answer) + " and received " + show(line));
    }
    received.push_back(line);
  }
}

void ChatClient::expect_only(const std::string& room, const std::string& members) {
  const std::vector<std::string> received = receive_pending(room, members);
  if (!received.empty())
    grading::fail_claim(name_ + " expected no line and received " + show(received.front()));
}

ChatClient& add_member(ChatClients& users, ServerProcess& server, const std::string& name,
                       Wire::Options options) {
  auto user = std::make_unique<ChatClient>(server, name, std::move(options));
  user->join("den");
  for (const auto& earlier : users) earlier->expect("JOINED den " + name);
  return *users.emplace_back(std::move(user));
}

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    if (end == text.npos)
      fail("expected whole lines; this one has no ending: " + show(text) + cite("1c.4"));
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  return lines;
}

}  // namespace octet::sockets::grader
