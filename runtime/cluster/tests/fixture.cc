#include "runtime/cluster/tests/fixture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace octet::cluster {

Fixture::Fixture(Setup setup, hosts::Network* network) : setup_(std::move(setup)) {
  setup_.data = folder_.path();
  choose_ports(setup_);
  if (network != nullptr) spread_over_hosts(setup_);
  cluster_ = std::make_unique<Cluster>(
      io_, setup_, [this](const std::string& line) { lines_.push_back(line); }, network);
  cluster_->start();
}

bool Fixture::wait_for_line(const std::string& line) {
  return wait_for([&](const std::string& said) { return said == line; });
}

bool Fixture::wait_for_text(const std::string& words) {
  return wait_for([&](const std::string& said) { return said.find(words) != std::string::npos; });
}

void Fixture::restart(const std::string& who) {
  lines_.clear();
  type("restart " + who);
  ASSERT_TRUE(wait_for_text("is ready"));
}

bool Fixture::wait_for(const std::function<bool(const std::string&)>& matches) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (std::chrono::steady_clock::now() < end) {
    const auto found = std::ranges::find_if(lines_, matches);
    if (found != lines_.end()) {
      lines_.erase(lines_.begin(), found + 1);
      return true;
    }
    io_.run_one_for(std::chrono::milliseconds(100));
    if (io_.stopped()) io_.restart();
  }
  return false;
}

}  // namespace octet::cluster
