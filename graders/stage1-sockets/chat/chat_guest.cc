#include "graders/stage1-sockets/chat/chat_guest.h"

#include <utility>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/net/bytes.h"

namespace octet::sockets::trial {

using grading::show;

Guest::Guest(ServerProcess& server, std::string name, Wire::Options options, Nameless)
    : name_(name),
      wire_(server, {.name = std::move(name), .receive_buffer = options.receive_buffer}) {}

Guest::Guest(ServerProcess& server, std::string name, Wire::Options options)
    : Guest(server, std::move(name), std::move(options), Nameless{}) {
  say("NAME " + name_);
  expect("WELCOME " + name_);
}

Guest Guest::without_name(ServerProcess& server, std::string name) {
  return Guest(server, std::move(name), {}, Nameless{});
}

void Guest::say(std::string_view line) {
  wire_.send(std::string(line) + '\n');
}

std::string Guest::hear() {
  std::string line = wire_.receive_until("\n");
  line.pop_back();
  return line;
}

void Guest::expect(std::string_view line) {
  const std::string heard = hear();
  if (heard == line) return;
  fail(name_ + " expected the line " + show(line) + " and received " + show(heard));
}

void Guest::expect(std::initializer_list<std::string_view> lines) {
  for (const std::string_view line : lines) expect(line);
}

void Guest::expect_error(std::string_view about) {
  const std::string heard = hear();
  if (heard.size() > 6 && heard.starts_with("ERROR ")) return;
  fail(name_ + " expected \"ERROR <reason>\" for " + show(about) + " and received " + show(heard));
}

void Guest::join(const std::string& room, const std::vector<Guest*>& members) {
  say("JOIN " + room);
  expect("JOINED " + room + " " + name_);
  for (Guest* member : members) member->expect("JOINED " + room + " " + name_);
}

std::vector<std::string> Guest::hear_until_now(const std::string& room,
                                               const std::string& members) {
  const std::string answer = "MEMBERS " + room + (members.empty() ? "" : " " + members);
  say("WHO " + room);
  std::vector<std::string> heard;
  for (;;) {
    const std::string line = hear();
    if (line == answer) return heard;
    if (line.starts_with("MEMBERS ")) {
      fail(name_ + " expected " + show(answer) + " and received " + show(line));
    }
    heard.push_back(line);
  }
}

void Guest::expect_only(const std::string& room, const std::string& members) {
  const std::vector<std::string> heard = hear_until_now(room, members);
  if (!heard.empty()) fail(name_ + " expected no line and received " + show(heard.front()));
}

Guest& add_to_the_den(Guests& guests, ServerProcess& server, const std::string& name,
                      Wire::Options options) {
  auto guest = std::make_unique<Guest>(server, name, std::move(options));
  guest->join("den");
  for (const auto& earlier : guests) earlier->expect("JOINED den " + name);
  return *guests.emplace_back(std::move(guest));
}

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    if (end == text.npos) fail("expected whole lines; this one has no ending: " + show(text));
    lines.emplace_back(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  return lines;
}

}  // namespace octet::sockets::trial
