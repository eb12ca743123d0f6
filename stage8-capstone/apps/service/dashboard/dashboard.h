#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "runtime/http/message.h"
#include "stage8-capstone/apps/service/dashboard/alert_evaluator.h"
#include "stage8-capstone/apps/service/dashboard/crowd.h"
#include "stage8-capstone/apps/service/dashboard/history.h"
#include "stage8-capstone/apps/service/dashboard/latest_purchase.h"
#include "stage8-capstone/apps/service/dashboard/scraper.h"
#include "stage8-capstone/apps/service/dashboard/visitor_probe.h"
#include "stage8-capstone/apps/service/electives/autoscaling/scaler.h"
#include "stage8-capstone/apps/service/electives/shards/groups.h"
#include "stage8-capstone/apps/service/hall/hall.h"
#include "stage8-capstone/apps/service/opening-night/night.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/books.h"

namespace octet::service::app {

/// The page on which a person watches the servers and breaks them. This class routes requests to
/// the components that do the work, and assembles their states.
///
///     GET /                                     the page
///     GET /state                                what the page shows
///     GET /books/timeline.svg                   the attempts of the latest MapReduce job
///     GET /night/receipt.html                   the receipt of the latest opening night
///     GET /names/caches                         where frontends find the caches
///     GET /metrics                              which servers run, for Prometheus
///     POST /kill/server-2                       and all other actions of Fleet::apply_action()
///     POST /kill/dashboard
///     POST /add/frontends                       starts one more
///     POST /add/groups                          lets a group join the sharded store
///     POST /remove/group-2                      lets it leave
///     POST /algorithm/balancer-1/two-choices
///     POST /crowd/steady                        sends in simulated users
///     POST /scale/on                            lets part 8h decide how many frontends there are
///     POST /books/close                         starts the MapReduce job
///     POST /books/kill-worker
///     POST /hall/new                            erases all sales, and restarts the service
///     POST /night/open                          starts an opening night
class Dashboard {
 public:
  Dashboard(asio::io_context& io, Fleet& fleet, const night::NightOptions& night_options);

  night::Night& night() { return night_; }

  asio::awaitable<http::Response> answer(const http::Request& request);

 private:
  struct Action {
    std::string verb;     // "algorithm"
    std::string subject;  // "balancer-1"
    std::string value;    // "two-choices", or empty
  };

  nlohmann::json state(std::optional<std::uint32_t> viewer) const;
  nlohmann::json state_of(const Server& server) const;
  nlohmann::json stages() const;
  std::string problem_in(int stage) const;
  void note_working_stages();

  bool apply(const std::string& target);
  bool open_new_hall();
  bool change_servers(const Action& action);

  asio::awaitable<void> tick();

  asio::io_context& io_;
  Fleet& fleet_;

  Scraper scraper_{io_, fleet_};
  StoreViews views_{io_, fleet_};
  std::optional<Groups> groups_;  // only with the sharded store
  Scaler scaler_;

  Crowd crowd_{io_, fleet_.entrances()};
  VisitorProbe probe_{io_, fleet_.entrances()};
  History history_;
  AlertEvaluator alert_evaluator_{io_, fleet_, history_};

  LatestPurchase latest_purchase_{io_, fleet_};
  Books books_{io_, fleet_, scraper_, crowd_};

  Hall hall_{io_, fleet_, scraper_, crowd_};
  night::Night night_;

  std::set<int> working_stages_;  // whose programs we have seen at work
};

}  // namespace octet::service::app
