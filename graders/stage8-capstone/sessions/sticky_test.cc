// Part 8e: sticky sessions, tested first with honest clients and then with clients that tamper with
// their cookies.

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/random.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {
namespace {

// Rule 8e.3 states both limits, in characters.
constexpr std::size_t max_cookie_size = 1'000;
constexpr std::size_t min_cookie_difference = 6;

SessionConfig config() {
  return {.secret = fmt::format("the balancers of this tier know {}", mix(grading::seed()))};
}

NodeId random_host() {
  return static_cast<std::uint32_t>(1'000 + mix(grading::seed(), "host") % 1'000'000);
}

/// Returns hosts with the ids from `first` to `last`, inclusive.
std::vector<Host> hosts(std::uint32_t first, std::uint32_t last) {
  std::vector<Host> hosts;
  for (std::uint32_t id = first; id <= last; ++id) hosts.push_back({.id = id});
  return hosts;
}

std::string to_string(std::optional<NodeId> host) {
  return host ? fmt::format("host {}", host->value) : "no host";
}

void expect_host(const AnySessions& sessions, const std::string& cookie, std::optional<NodeId> host,
                 const std::string& when, const Citation& rule) {
  const auto found = sessions.host_of(cookie);
  require(found == host, rule, "{}, the session's cookie must lead to {}, but it leads to {}", when,
          to_string(host), to_string(found));
}

GRADED_TEST(Sticky, SessionsStay, 1,
            "at every balancer, a session stays with its host while other hosts come and go" +
                cite("8e.1")) {
  const auto one = make_sessions(config());
  one->set_hosts(hosts(3, 6));
  const std::string cookie = one->cookie_for(5);
  expect_host(*one, cookie, NodeId(5), "right after it is issued", cite("8e.1"));

  one->set_hosts(hosts(1, 40));
  expect_host(*one, cookie, NodeId(5), "after 36 hosts have joined", cite("8e.1"));
  one->set_hosts({{.id = 5, .weight = 0}, {.id = 9}});
  expect_host(*one, cookie, NodeId(5), "while its host gets no new clients", cite("8e.1"));

  const std::vector<Host> similar = {{.id = 0},   {.id = 5, .weight = 0}, {.id = 55},
                                     {.id = 261}, {.id = random_host()},  {.id = 4'000'000'005}};
  const auto fresh = make_sessions(config());
  one->set_hosts({similar.rbegin(), similar.rend()});
  fresh->set_hosts(similar);
  expect_host(*fresh, cookie, NodeId(5), "at a new balancer, while its host has no weight",
              cite("8e.1"));
  for (const Host& host : similar) {
    expect_host(*fresh, one->cookie_for(host.id), host.id, "when several hosts have similar ids",
                cite("8e.1"));
  }
}

GRADED_TEST(Sticky, ASessionMovesOnce, 1,
            "when its host is gone, a session moves to another host and stays there" +
                cite("8e.2")) {
  const auto sessions = make_sessions(config());
  sessions->set_hosts(hosts(3, 6));
  const std::string old = sessions->cookie_for(5);
  expect_host(*sessions, old, NodeId(5), "while host 5 is there", cite("8e.1"));

  sessions->set_hosts({{.id = 3}, {.id = 4}, {.id = random_host()}});
  expect_host(*sessions, old, std::nullopt, "after host 5 has gone", cite("8e.2"));
  const std::string moved = sessions->cookie_for(random_host());
  expect_host(*sessions, moved, random_host(), "after the session has moved", cite("8e.2"));

  sessions->set_hosts({{.id = 3}, {.id = 4}, {.id = 5}, {.id = random_host()}});
  expect_host(*sessions, moved, random_host(), "after host 5 has come back", cite("8e.2"));

  for (const std::vector<Host>& others : {hosts(7, 10), hosts(7, 30), std::vector<Host>()}) {
    sessions->set_hosts(hosts(3, 6));
    const std::string cookie = sessions->cookie_for(6);
    sessions->set_hosts(others);
    expect_host(*sessions, cookie, std::nullopt,
                fmt::format("after all hosts were replaced by {} new ones", others.size()),
                cite("8e.2"));
  }
}

GRADED_TEST(Sticky, ForgedCookies, 4,
            "a cookie that was not issued by a balancer leads to no host" + cite("8e.3")) {
  const auto sessions = make_sessions(config());
  sessions->set_hosts(hosts(1, 9));
  const std::string cookie = sessions->cookie_for(5);
  expect_host(*sessions, cookie, NodeId(5), "when unmodified", cite("8e.1"));

  const bool is_text = std::ranges::all_of(cookie, [](char c) {
    return c > ' ' && c < 127 && c != '"' && c != ',' && c != ';' && c != '\\';
  });
  require(is_text && !cookie.empty() && cookie.size() <= max_cookie_size, cite("8e.3"),
          "a cookie must have 1 to 1,000 printable ASCII characters, with no spaces, quotes, "
          "commas, semicolons or backslashes");

  const auto expect_rejected = [&](const std::string& forged, const std::string& what) {
    expect_host(*sessions, forged, std::nullopt, what, cite("8e.3"));
  };

  // Every edit of a single position must invalidate the cookie.
  for (std::size_t i = 0; i < cookie.size(); ++i) {
    const char next = static_cast<char>(cookie[i] + 1);
    const char in_other_case = static_cast<char>(cookie[i] ^ ' ');
    for (const char other : {'0', '1', '5', '6', 'a', 'z', '.', next, in_other_case}) {
      if (cookie[i] == other) continue;
      std::string changed = cookie;
      changed[i] = other;
      expect_rejected(changed, fmt::format("when somebody has changed character {}", i + 1));
    }

    expect_rejected(cookie.substr(0, i), fmt::format("when only {} characters are left", i));
    expect_rejected(std::string(cookie).erase(i, 1), fmt::format("without character {}", i + 1));
    for (const char* const more : {"0", "+", " ", "99999999999999999999"}) {
      expect_rejected(std::string(cookie).insert(i, more),
                      fmt::format("when somebody has put \"{}\" before character {}", more, i + 1));
    }
  }

  for (const char more : {'0', '.', ':', '-', '|', ' ', '=', '\n', '\0'}) {
    expect_rejected(cookie + more, "when somebody has added a character");
    expect_rejected(cookie + more + cookie, "when somebody has added a second cookie");
  }
  for (const char* const guess : {"5", "6", "host=5", "127.0.0.1:8080", "5."}) {
    expect_rejected(guess, fmt::format("when somebody sends \"{}\"", guess));
  }

  // Every byte of a long, binary secret must matter.
  const std::string secret = std::string("\xff;\0", 3) + std::string(97, 's');
  const auto own = make_sessions({.secret = secret});
  own->set_hosts(hosts(1, 9));
  for (std::size_t i = 0; i < secret.size(); ++i) {
    const auto similar = make_sessions({.secret = std::string(secret).replace(i, 1, "S")});
    similar->set_hosts(hosts(1, 9));
    expect_host(*own, similar->cookie_for(5), std::nullopt,
                fmt::format("when issued under a secret that differs in byte {} of 100", i + 1),
                cite("8e.3"));
  }

  own->set_hosts({{.id = 5}, {.id = random_host()}});
  expect_host(*own, own->cookie_for(random_host()), random_host(), "when unmodified", cite("8e.1"));
}

/// The attacker knows the code, so she can see how the host affects a cookie under her own secret.
GRADED_TEST(Sticky, OneCookieRevealsNoOther, 2,
            "a client cannot derive the cookie for another host from its own" + cite("8e.3")) {
  const auto sessions = make_sessions(config());
  const auto attacker = make_sessions({.secret = std::string(config().secret.size(), 'x')});
  sessions->set_hosts(hosts(1, 9));
  attacker->set_hosts(hosts(1, 9));
  const std::string own = sessions->cookie_for(1);
  const std::string sample = attacker->cookie_for(1);

  std::size_t most_changes = 0;
  for (const Host& host : hosts(2, 9)) {
    const std::string real = sessions->cookie_for(host.id);
    std::string forged = attacker->cookie_for(host.id);
    std::size_t changes = 0;
    // Wherever the host made no difference under her secret, she copies from her real cookie.
    for (std::size_t i = 0; i < own.size(); ++i) {
      if (i < std::min(sample.size(), forged.size()) && forged[i] == sample[i]) forged[i] = own[i];
      if (i >= real.size() || real[i] != own[i]) ++changes;
    }

    require(sessions->host_of(forged) != host.id, cite("8e.3"),
            "a client edits its cookie {:?} into {:?} without knowing the secret; this must lead "
            "to no host, but it leads to host {}",
            own, forged, host.id.value);
    most_changes = std::max(most_changes, changes);
  }

  require(most_changes >= min_cookie_difference, cite("8e.3"),
          "to be hard to guess, the cookies of different hosts must differ in at least 6 "
          "characters, but they differ in at most {}",
          most_changes);
}

GRADED_TEST(Sticky, TheSecretStaysSecret, 1,
            "a cookie depends on the secret without containing it" + cite("8e.3")) {
  std::string secret;
  while (secret.size() < 2'000) secret += static_cast<char>(mix(grading::seed() + secret.size()));

  const auto sessions = make_sessions({.secret = secret});
  const auto other = make_sessions(config());
  sessions->set_hosts(hosts(1, 9));
  other->set_hosts(hosts(1, 9));

  const std::string cookie = sessions->cookie_for(5);
  require(cookie.size() <= max_cookie_size, cite("8e.3"),
          "a cookie may have 1,000 characters, but it has {} with a secret of 2,000 bytes; does it "
          "contain the secret?",
          cookie.size());

  expect_host(*sessions, cookie, NodeId(5), "when unmodified", cite("8e.1"));
  expect_host(*other, cookie, std::nullopt, "at a balancer with another secret", cite("8e.3"));
}

}  // namespace
}  // namespace octet::service::grader
