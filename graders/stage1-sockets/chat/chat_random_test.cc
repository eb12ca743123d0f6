#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <fmt/ranges.h>
#include "graders/harness/graded_test.h"
#include "graders/stage1-sockets/chat/chat_client.h"
#include "graders/stage1-sockets/servers.h"
#include "testing/random.h"

namespace octet::sockets::grader {
namespace {

using grading::Random;

// Some of these words are prefixes of others or look like commands. The names also sort differently
// by byte than alphabetically, numerically or by length.
const std::vector<std::string> all_names = {"a", "a10", "a9", "QUIT", std::string(32, '_')};
const std::vector<std::string> all_rooms = {"a", "A", "a-" + std::string(30, '0')};
const std::vector<std::string> all_texts = {"",   " ",  "QUIT ",   "a a ",
                                            "\t", "\r", "%s\\n{}", "\xc3"};

/// Drives a set of clients and predicts the lines that each should receive. We keep the order
/// deterministic by having all members read the result of one action before starting the next.
class ChatModel {
 public:
  explicit ChatModel(ServerProcess& server) : server_(&server) {}

  bool is_connected(const std::string& name) const { return users_.contains(name); }

  void connect(const std::string& name) {
    users_.emplace(name, std::make_unique<ChatClient>(*server_, name));
  }

  void join(const std::string& name, const std::string& room) {
    const bool is_new = rooms_[room].insert(name).second;
    act(name, room, "JOIN " + room, is_new ? "JOINED " + room + " " + name : "");
  }

  void say(const std::string& name, const std::string& room, const std::string& text) {
    const bool is_member = rooms_[room].contains(name);
    act(name, room, "SAY " + room + " " + text,
        is_member ? "MSG " + room + " " + name + " " + text : "");
  }

  void leave(const std::string& name, const std::string& room) {
    const bool is_member = rooms_[room].contains(name);
    act(name, room, "LEAVE " + room, is_member ? "LEFT " + room + " " + name : "");
    rooms_[room].erase(name);
  }

  /// Disconnects a user. We close or reset the connection only if another user will receive a LEFT,
  /// which tells us that the server has noticed. Otherwise we send QUIT and wait for BYE.
  void disconnect(const std::string& name, bool reset) {
    std::map<std::string, std::vector<std::string>> to_receive;
    for (auto& [room, members] : rooms_) {
      if (members.erase(name) == 0) continue;
      for (const std::string& member : members) {
        to_receive[member].push_back("LEFT " + room + " " + name);
      }
    }

    ChatClient& user = *users_.at(name);
    if (to_receive.empty()) {
      user.send_line("QUIT");
      user.wire().expect_close_after("BYE\n");
    } else if (reset) {
      user.wire().reset();
    } else {
      user.wire().close();
    }

    users_.erase(name);
    for (const auto& [member, lines] : to_receive) expect_in_any_order(*users_.at(member), lines);
  }

  /// Checks that no user has unexpected lines pending and that room membership matches the model.
  void check() {
    for (auto& [name, user] : users_) {
      for (const auto& [room, members] : rooms_) {
        user->expect_only(room, fmt::format("{}", fmt::join(members, " ")));
      }
    }
  }

 private:
  /// Sends `line` and expects all members to receive `broadcast` or, if that is empty, the sender
  /// to receive ERROR.
  void act(const std::string& name, const std::string& room, const std::string& line,
           const std::string& broadcast) {
    users_.at(name)->send_line(line);
    if (broadcast.empty()) {
      users_.at(name)->expect_error(line);
      return;
    }
    for (const std::string& member : rooms_[room]) users_.at(member)->expect(broadcast);
  }

  static void expect_in_any_order(ChatClient& user, const std::vector<std::string>& lines) {
    std::multiset<std::string> missing(lines.begin(), lines.end());
    while (!missing.empty()) {
      const std::string received = user.receive();
      if (missing.erase(received) > 0) continue;
      fail(user.name() + " expected \"" + *missing.begin() + "\" and received \"" + received +
           "\"" + cite("1c.5"));
    }
  }

  ServerProcess* server_;
  std::map<std::string, std::unique_ptr<ChatClient>> users_;
  std::map<std::string, std::set<std::string>> rooms_;
};

GRADED_TEST(Chat, RandomClientsFollowTheModel, 4,
            "in random runs, each member receives exactly the lines that it should" +
                cite("1c.2", "1c.5", "1c.6")) {
  Random random(grading::seed(), "party");
  // Some outgoing lines will exceed max_line, which applies only to input.
  ServerProcess server(chat_server({.max_line = 48, .max_rooms = all_rooms.size()}));
  ChatModel model(server);

  for (int step = 0; step < 400; ++step) {
    const std::string& name = all_names[random.below(all_names.size())];
    const std::string& room = all_rooms[random.below(all_rooms.size())];

    // Of 20 actions, 6 are joins, 9 are texts, 3 are leaves, 1 is a reset and 1 is a close.
    const std::uint64_t choice = random.below(20);
    if (!model.is_connected(name)) {
      model.connect(name);
    } else if (choice < 6) {
      model.join(name, room);
    } else if (choice < 15) {
      model.say(name, room, all_texts[random.below(all_texts.size())] + std::to_string(step));
    } else if (choice < 18) {
      model.leave(name, room);
    } else {
      model.disconnect(name, /*reset=*/choice == 18);
    }
    if (step % 50 == 49) model.check();
  }

  // Finally, put every user in every room, which exercises the order of the names in WHO.
  for (const std::string& name : all_names) {
    if (!model.is_connected(name)) model.connect(name);
    for (const std::string& room : all_rooms) model.join(name, room);
  }
  model.check();
}

}  // namespace
}  // namespace octet::sockets::grader
