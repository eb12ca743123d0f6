// The service with a host for each server. The tests wait for progress, and judge no time.
#include <fmt/format.h>
#include <sys/mount.h>

#include <optional>

#include "runtime/hosts/tests/fixture.h"
#include "stage8-capstone/apps/service/tests/compose.h"

namespace octet::service::demo {
namespace {

using hosts::eventually;

/// The first line of the response, or nothing after an error. With a body, the request is a POST.
std::optional<std::string> fetch(const std::string& url, const std::string& body = "") {
  Fleet::Command command = {"curl", "--fail", "--silent", "--max-time", "20", url};
  if (!body.empty()) command.insert(command.end(), {"--data", body});
  ChildProcess curl({command, Launch::Output::pipe});
  const std::string line = curl.read_line().value_or("");
  return curl.wait() == ExitStatus{} ? std::optional(line) : std::nullopt;
}

/// Adds notes, and remembers those that the service has acknowledged.
class Author {
 public:
  explicit Author(const std::string& address) : url_(address + "/notes") {}

  bool adds_notes() {
    const std::size_t goal = acknowledged_.size() + 3;
    return eventually([&] {
      const std::string text = fmt::format("note{}x", ++attempts_);
      if (fetch(url_, text)) acknowledged_.push_back(text);
      return acknowledged_.size() == goal;
    });
  }

  void expect_each_note() const {
    for (const std::string& text : acknowledged_) {
      std::optional<std::string> found;
      ASSERT_TRUE(
          eventually([&] { return (found = fetch(url_ + "?search=" + text)).has_value(); }));
      EXPECT_NE(found->find(text), std::string::npos) << text << " was acknowledged: " << *found;
    }
  }

 private:
  std::string url_;
  int attempts_ = 0;
  std::vector<std::string> acknowledged_;
};

TEST(ServiceOnHosts, TheComposeFileLosesHostsAndNoAcknowledgedNote) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  setenv("no_proxy", "*", 1);
  Compose compose(*network, OCTET_COMPOSE_FILE,
                  {{"octet_service", OCTET_SERVICE},
                   {"octet_certificates", OCTET_CERTIFICATES},
                   {"kv_server", OCTET_KV_SERVER},
                   {"kv_node", OCTET_KV_NODE},
                   {"kv_gateway", OCTET_KV_GATEWAY}});
  ASSERT_TRUE(eventually([&] { return compose.unhealthy().empty(); })) << compose.unhealthy();
  network->add("browser");
  network->enter("browser");
  Author author("balancer-1:8080");
  ASSERT_TRUE(author.adds_notes());
  for (const char* const host :
       {"database-1", "database-2", "database-3", "gateway-1", "backend-1", "balancer-2"}) {
    network->isolate(host);  // so nobody sees a connection end
    compose.kill(host);
    if (host != std::string("balancer-2")) {
      ASSERT_TRUE(author.adds_notes()) << "without " << host;
    }
    network->move(host);
    compose.start(host);
  }
  ASSERT_TRUE(author.adds_notes());
  author.expect_each_note();
}

TEST(ServiceOnHosts, TheDashboardIsolatesHosts) {
  const auto network = hosts::network_or_skip();
  if (!network) return;
  setenv("no_proxy", "*", 1);
  network->add("machine");  // where the fixed ports of the service are free
  network->enter("machine");
  umount2("/etc/hosts", MNT_DETACH);  // makes room for the names of the service's own network
  const TemporaryFolder data;
  Fleet service;
  service.start("the service", {OCTET_SERVICE, "--netns", "--data", data.path(), "--kv-node",
                                OCTET_KV_NODE, "--kv-gateway", OCTET_KV_GATEWAY});
  service.wait_for(8080);
  Author author("127.0.0.1:8080");
  ASSERT_TRUE(author.adds_notes());
  ASSERT_TRUE(fetch("127.0.0.1:8081/isolate/database-1", "now"));
  ASSERT_TRUE(fetch("127.0.0.1:8081/isolate/database-2", "now"));
  EXPECT_FALSE(fetch("127.0.0.1:8080/notes", "without a majority"));
  ASSERT_TRUE(fetch("127.0.0.1:8081/reconnect/database-1", "now"));
  ASSERT_TRUE(author.adds_notes());
  author.expect_each_note();
}

}  // namespace
}  // namespace octet::service::demo
