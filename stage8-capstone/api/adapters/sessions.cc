#include "sessions/sessions.h"

#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedSessions final : public AnySessions {
 public:
  explicit ErasedSessions(const SessionConfig& config) : sessions_(config) {}
  void set_hosts(const std::vector<Host>& hosts) override { sessions_.set_hosts(hosts); }
  std::optional<NodeId> host_of(std::string_view cookie) const override {
    return sessions_.host_of(cookie);
  }
  std::string cookie_for(NodeId host) const override { return sessions_.cookie_for(host); }

 private:
  Sessions sessions_;
};

}  // namespace

std::unique_ptr<AnySessions> make_sessions(const SessionConfig& config) {
  return std::make_unique<ErasedSessions>(config);
}

}  // namespace octet::service
