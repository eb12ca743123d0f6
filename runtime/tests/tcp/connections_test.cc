#include "runtime/tcp/connections.h"

#include <gtest/gtest.h>

#include <list>
#include <string>

namespace octet::tcp {
namespace {

TEST(Connections, StrangersGoFirstThenIdleOnesAndNeverBusyOnes) {
  const Connections connections(4);
  std::list<Connections::Entry> entries;
  std::string ended;
  const auto connect = [&](char name) -> Connections::Entry& {
    return entries.emplace_back(connections, [&ended, name] { ended += name; });
  };

  connect('a').set_busy();
  connect('b').set_idle();
  connect('c').set_idle();
  connect('d');

  connect('e').set_busy();
  EXPECT_EQ(ended, "d");

  connect('f').set_busy();
  connect('g').set_busy();
  EXPECT_EQ(ended, "dbc");

  connect('h').set_busy();
  EXPECT_EQ(ended, "dbch") << "h itself should be evicted, since all others are busy";

  entries.pop_front();
  connect('i');
  EXPECT_EQ(ended, "dbch") << "closing connection a should have made room for i";
}

}  // namespace
}  // namespace octet::tcp
