#include "database/monitor.h"
#include "database/pooler.h"
#include "database/router.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service {
namespace {

class ErasedRouter final : public AnyRouter {
 public:
  explicit ErasedRouter(const Roles& roles) : router_(roles) {}
  void set_roles(const Roles& roles) override { router_.set_roles(roles); }
  void reported(NodeId server, Position position) override { router_.reported(server, position); }
  std::optional<NodeId> route(SessionId session, Statement statement) override {
    return router_.route(session, statement);
  }
  void written(SessionId session, Position position) override {
    router_.written(session, position);
  }
  void left(SessionId session) override { router_.left(session); }

 private:
  Router router_;
};

class ErasedMonitor final : public AnyMonitor {
 public:
  explicit ErasedMonitor(const MonitorConfig& config) : monitor_(config) {}
  void on_heartbeat(NodeId server, Position position, Clock::time_point now) override {
    monitor_.on_heartbeat(server, position, now);
  }
  std::vector<Lease> tick(Clock::time_point now) override { return monitor_.tick(now); }
  Position acknowledged() const override { return monitor_.acknowledged(); }

 private:
  Monitor monitor_;
};

class ErasedPooler final : public AnyPooler {
 public:
  explicit ErasedPooler(std::size_t max_connections) : pooler_(max_connections) {}
  bool acquire(SessionId session) override { return pooler_.acquire(session); }
  std::optional<SessionId> release(SessionId session) override { return pooler_.release(session); }

 private:
  Pooler pooler_;
};

}  // namespace

std::unique_ptr<AnyRouter> make_router(const Roles& roles) {
  return std::make_unique<ErasedRouter>(roles);
}

std::unique_ptr<AnyMonitor> make_monitor(const MonitorConfig& config) {
  return std::make_unique<ErasedMonitor>(config);
}

std::unique_ptr<AnyPooler> make_pooler(std::size_t max_connections) {
  return std::make_unique<ErasedPooler>(max_connections);
}

}  // namespace octet::service
