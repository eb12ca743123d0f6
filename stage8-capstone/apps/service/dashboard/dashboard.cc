#include "stage8-capstone/apps/service/dashboard/dashboard.h"

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <chrono>
#include <cmath>
#include <csignal>
#include <nlohmann/json.hpp>
#include <ranges>
#include <sstream>
#include <vector>

#include "runtime/support/missing_code.h"
#include "runtime/tcp/spawn.h"
#include "stage3-partitioning/api/placement.h"
#include "stage8-capstone/apps/demo/algorithms.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/page.h"
#include "stage8-capstone/apps/service/stages/jobs.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/web/customer_cookie.h"
#include "stage8-capstone/apps/service/web/fields.h"
#include "stage8-capstone/apps/service/web/web_server.h"

namespace octet::service::app {
namespace {

/// Builds the name server's response for a tier, including paused servers because their processes
/// still exist:
///
///     {"addresses": {"cache-1": "127.0.0.1:18091"}, "ttl_s": 2}
http::Response addresses_of(const Fleet::Servers& tier) {
  nlohmann::json addresses = nlohmann::json::object();
  for (const auto& server : tier) {
    if (server->is_up()) addresses[server->name] = to_string(server->address());
  }
  return json_response({{"addresses", addresses}, {"ttl_s", 2}});
}

const char* condition_of(const Server& server) {
  if (!server.is_up()) return "down";
  return server.process.is_paused ? "paused" : "up";
}

/// Whether any problem in `state` comes from a function that the student has yet to write.
bool has_missing_code(const nlohmann::json& state) {
  std::vector<nlohmann::json> problems;
  problems.push_back(state.at("problem"));
  for (const nlohmann::json& stage : state.at("stages")) problems.push_back(stage.at("problem"));
  for (const nlohmann::json& server : state.at("servers")) {
    problems.push_back(server.at("problem"));

    const nlohmann::json& status = server.at("status");
    if (!status.contains("problems")) continue;
    for (const nlohmann::json& problem : status.at("problems")) problems.push_back(problem);
  }

  return std::ranges::any_of(problems, [](const nlohmann::json& problem) {
    return !missing_code_in(problem.get<std::string>()).empty();
  });
}

nlohmann::json placements_of(const Crowd& crowd) {
  constexpr int hash_bits = 64;

  nlohmann::json all = nlohmann::json::array();
  for (const auto& [key, frontend, before] : crowd.placements()) {
    const double position = std::ldexp(static_cast<double>(placement::good_hash(key)), -hash_bits);
    all.push_back({{"position", position}, {"frontend", frontend}, {"before", before}});
  }
  return all;
}

nlohmann::json tally_of(const VisitorProbe& probe) {
  const std::optional<VisitorProbe::Tally> tally = probe.tally();
  if (!tally) return nullptr;
  return {{"successes", tally->successes}, {"failures", tally->failures}};
}

http::Response svg_response(const std::optional<std::string>& picture) {
  if (!picture) return error_response("no job has finished yet", 404);
  return {.headers = {{"Content-Type", "image/svg+xml"}}, .body = *picture};
}

}  // namespace

Dashboard::Dashboard(asio::io_context& io, Fleet& fleet, const night::NightOptions& night_options)
    : io_(io),
      fleet_(fleet),
      night_(io, {fleet, scraper_, views_, crowd_, hall_, books_}, night_options) {
  if (fleet.config().is_sharded()) groups_.emplace(io, fleet, views_);
  asio::co_spawn(io, tick(), tcp::rethrow);
}

asio::awaitable<http::Response> Dashboard::answer(const http::Request& request) {
  if (request.method == "POST") {
    const unsigned status = apply(request.target) ? 200 : 404;
    co_await scraper_.push_settings();
    co_return http::Response{.status = status};
  }

  const std::optional<std::uint32_t> viewer = customer_in_cookie(request);
  if (viewer) latest_purchase_.add_viewer(*viewer);

  const std::string_view path = split_target(request.target).first;
  if (path == "/") co_return html_response(dashboard_page);
  if (path == "/state") probe_.keep_running();
  if (path == "/state" && !fleet_.has_seen_all()) co_return http::Response{.status = 503};
  if (path == "/state") co_return json_response(state(viewer));
  if (path == "/books/timeline.svg") co_return svg_response(books_.timeline());
  if (path == "/night/receipt.html" && !night_.receipt().empty()) {
    co_return html_response(night_.receipt());
  }
  if (path == "/names/caches") co_return addresses_of(fleet_.tier("caches"));
  if (path == "/metrics") co_return metrics_page(alert_evaluator_.metrics());
  co_return error_response("there is no such page", 404);
}

nlohmann::json Dashboard::state(std::optional<std::uint32_t> viewer) const {
  const FleetConfig& config = fleet_.config();
  nlohmann::json state = {{"port", config.listen.port},   {"startsServers", config.starts_servers},
                          {"stages", stages()},           {"alerts", alert_evaluator_.firing()},
                          {"isScaling", scaler_.is_on()}, {"problem", scaler_.problem()}};

  for (const auto& server : fleet_.servers()) state["servers"].push_back(state_of(*server));
  for (const std::string& name : std::views::keys(algorithms()))
    state["algorithms"].push_back(name);
  state["store"] = groups_ ? groups_->state() : nlohmann::json();

  state["hasTracing"] = tracing_part.is_written();
  state["hasAutoscaler"] = autoscaler_part.is_written();

  state["crowd"] = crowd_.size();
  state["isCrowdStarved"] = crowd_.is_starved();
  state["probe"] = tally_of(probe_);
  state["history"] = history_.samples();
  state["placements"] = placements_of(crowd_);
  state["latestAction"] = history_.latest_mark();

  state["hall"] = hall_.state();
  state["night"] = night_.state();
  state["purchase"] = latest_purchase_.state(viewer);
  state["books"] = books_.state();
  state["hasMissingCode"] = has_missing_code(state);
  return state;
}

nlohmann::json Dashboard::state_of(const Server& server) const {
  return {{"name", server.name},
          {"tier", server.tier},
          {"condition", condition_of(server)},
          {"isReplica", server.view != 0},
          {"role", views_.role_of(server.name)},
          {"log", views_.log_of(server.name)},
          {"problem", server.problem()},
          {"balances", server.upstream_tier},
          {"algorithm", server.algorithm},
          {"canSlow", server.control != 0 && !server.is_balancer()},
          {"canIsolate", fleet_.config().has_netns},
          {"isNew", server.is_new},
          {"isSilent", scraper_.is_silent(server) || views_.is_silent(server.name)},
          {"isIsolated", server.process.is_isolated},
          {"isPartitioned", server.is_partitioned},
          {"isSlow", server.is_slow},
          {"isDrained", server.is_drained},
          {"isIdle", server.is_idle},
          {"numbers", scraper_.traffic(server)},
          {"gauges", scraper_.gauges(server)},
          {"status", scraper_.status(server)}};
}

nlohmann::json Dashboard::stages() const {
  nlohmann::json stages = nlohmann::json::array();
  for (const StageJob& job : stage_jobs(fleet_.config())) {
    const bool has_shown_itself =
        job.origin == Origin::unknown && working_stages_.contains(job.stage);
    stages.push_back({{"number", job.stage},
                      {"topic", job.topic},
                      {"parts", job.parts},
                      {"job", job.job},
                      {"degradation", job.degradation},
                      {"origin", name_of(has_shown_itself ? Origin::yours : job.origin)},
                      {"problem", problem_in(job.stage)}});
  }
  return stages;
}

/// Describes a crash in a stage's code, whether in a probe, in the books or in a server.
std::string Dashboard::problem_in(int stage) const {
  for (const Crash& crash : probe_crashes()) {
    if (crash.stage == stage) return to_string(crash);
  }
  if (books_.crashed_stage() == stage) return books_.state().at("problem");
  return fleet_.crash_in(stage);
}

/// An unwritten part ends its program before that can do any of the following.
void Dashboard::note_working_stages() {
  for (const auto& server : fleet_.servers()) {
    const nlohmann::json status = scraper_.status(*server);
    if (server->tier == "collectors" && server->is_up()) working_stages_.insert(1);
    if (!views_.of(server->name).is_null()) working_stages_.insert(4);
    if (!status.value("members", nlohmann::json()).empty()) working_stages_.insert(5);
    if (status.value("/audience/views"_json_pointer, 0) > 0) working_stages_.insert(7);
  }
  if (books_.state().contains("report")) working_stages_.insert(6);
}

/// Executes /VERB/SUBJECT or /VERB/SUBJECT/VALUE, returning false if that is impossible.
bool Dashboard::apply(const std::string& target) {
  Action action;
  std::istringstream path(target.substr(1));
  for (std::string* const word : {&action.verb, &action.subject, &action.value}) {
    std::getline(path, *word, '/');
  }

  // Anyone may add to a night's faults, but it needs this process, the crowd, the hall and the
  // books.
  const bool is_reserved = action.verb == "crowd" || action.verb == "hall" ||
                           target == "/books/close" || target == "/kill/dashboard";
  if (is_reserved && night_.is_running()) return false;

  if (target == "/night/open") return night_.open();
  if (target == "/hall/new") return open_new_hall();
  if (target == "/books/close") return books_.close();
  if (target == "/books/kill-worker") return books_.kill_worker();
  if (target == "/kill/dashboard" && fleet_.config().starts_servers) raise(SIGKILL);
  if (action.verb == "scale") {
    scaler_.set_on(action.subject == "on");
    return true;
  }

  const bool is_done =
      action.verb == "crowd" ? crowd_.set_size(action.subject) : change_servers(action);
  if (!is_done) return false;

  if (action.verb == "add") {
    const Server& added = *fleet_.servers().back();
    action.subject = action.subject == "groups" ? added.tier : added.name;
  }
  history_.mark(action.verb + " " + (action.value.empty() ? action.subject : action.value));
  crowd_.remember_frontends();
  return true;
}

bool Dashboard::open_new_hall() {
  if (!hall_.can_open_new() || books_.is_running()) return false;

  hall_.open_new();
  books_.clear();
  night_.clear();
  history_.mark("new hall");
  crowd_.remember_frontends();
  return true;
}

bool Dashboard::change_servers(const Action& action) {
  if (groups_ && action.verb == "add" && action.subject == "groups") return groups_->add();
  if (groups_ && action.verb == "remove" && groups_->remove(action.subject)) return true;

  if (action.verb == "add") return fleet_.scale_up(action.subject);
  if (action.verb == "algorithm") return fleet_.set_algorithm(action.subject, action.value);
  return fleet_.apply_action(action.verb, action.subject);
}

asio::awaitable<void> Dashboard::tick() {
  for (;;) {
    history_.sample(crowd_, fleet_, scraper_);
    note_working_stages();
    if (const auto action = scaler_.next_action(fleet_, scraper_)) apply(*action);

    co_await wait_for(std::chrono::seconds(1));
  }
}

}  // namespace octet::service::app
