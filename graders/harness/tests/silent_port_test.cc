#include "graders/harness/sandbox/machine/silent_port.h"

#include <gtest/gtest.h>
#include <linux/filter.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "runtime/descriptor.h"

namespace octet::grading {
namespace {

using namespace std::chrono_literals;

std::uint16_t bind_to_any_port(const Descriptor& socket) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  EXPECT_EQ(bind(socket.number(), reinterpret_cast<sockaddr*>(&address), size), 0);
  EXPECT_EQ(getsockname(socket.number(), reinterpret_cast<sockaddr*>(&address), &size), 0);
  return ntohs(address.sin_port);
}

TEST(SilentPort, IsOneThatNeitherRefusesNorAccepts) {
  const Descriptor server(socket(AF_INET, SOCK_STREAM, 0));
  const std::uint16_t port = bind_to_any_port(server);
  EXPECT_FALSE(is_silent(port, 1min));

  if (server.number() < 0) FAIL() << "cannot open a socket";
  ASSERT_EQ(listen(server.number(), 8), 0);
  EXPECT_FALSE(is_silent(port, 1min));

  sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
  const sock_fprog filter{.len = 1, .filter = &drop};
  ASSERT_EQ(setsockopt(server.number(), SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter), 0);
  EXPECT_TRUE(is_silent(port, 10ms));
}

}  // namespace
}  // namespace octet::grading
