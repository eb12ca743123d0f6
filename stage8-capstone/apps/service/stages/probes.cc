#include "stage8-capstone/apps/service/stages/probes.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <system_error>
#include <variant>

#include "runtime/crash/channel.h"
#include "runtime/crash/reporter.h"
#include "stage8-capstone/api/box-office/solution.h"
#include "stage8-capstone/apps/service/stages/2-clocks/hybrid_clock.h"

namespace octet::service::app {

using namespace std::chrono_literals;

const Part clock_part{"2a", "log records have only wall-clock times", [] {
                        const Stamper stamp = make_stamper();
                        stamp(2, stamp(1, std::nullopt));
                      }};

const Part health_part{"8b", "balancers keep sending requests to failed servers", [] {
                         const auto health = make_health({});
                         health->set_hosts({{.id = 1}});
                         health->checked(1, 1, true, {});
                         health->responded(1, Outcome::success, {});
                         health->usable({});
                       }};

const Part proxy_part{"8d", "a simple proxy of ours routes requests with 8a and 8b", [] {
                        asio::io_context io;
                        make_proxy(io, {asio::ip::address_v4::loopback(), 0}, {});
                      }};

const Part box_office_part{"8k", "pages have no seat map", [] {
                             const box_office::Config config{.gateways = {1}, .servers = {2}};
                             make_gateway(config);
                             make_server(config);
                           }};

const Part deadline_part{"8c", "the next tier does not know how much time is left", [] {
                           call_time_left(Clock::time_point(1s), {});
                           call_deadline_of(std::nullopt, 1s, {});
                         }};

const Part sessions_part{"8e", "visitors have no sessions", [] {
                           const auto sessions = make_sessions({.secret = "secret"});
                           sessions->set_hosts({{.id = 1}});
                           sessions->host_of(sessions->cookie_for(1));
                         }};

const Part cache_part{"8f", "frontends have no cache of their own", [] {
                        const auto cache = make_cache({});
                        const Decision decision = cache->look_up({.target = "/"}, 1, {});
                        const auto* const fetch = std::get_if<Fetch>(&decision);
                        cache->fetched(fetch ? fetch->number : 0, std::nullopt, {});
                        cache->invalidate("/");
                      }};

const Part limiter_part{"8f", "frontends have no rate limit",
                        [] { make_rate_limiter({})->admits("client", {}); }};

const Part resolver_part{"8h", "frontends do not find the shared caches", [] {
                           const auto resolver = make_resolver(1s);
                           resolver->resolve("name", {});
                           resolver->answered("name",
                                              DnsAnswer{.addresses = {"address"}, .ttl = 1s}, {});
                         }};

const Part autoscaler_part{"8h", "you have to add and remove frontends by hand", [] {
                             make_autoscaler({})->servers({.running = 1, .busy_percent = {0}}, {});
                           }};

const Part histogram_part{"8i", "servers do not know how long their requests take", [] {
                            const auto histogram = make_histogram();
                            histogram->add(1ms);
                            histogram->percentile(50);
                          }};

const Part tracing_part{"8i", "requests leave no traces",
                        [] { call_traceparent(call_begin_span(std::nullopt, 1)); }};

namespace {

/// Runs a probe in a child process, and returns its crash if it fails.
std::optional<Crash> run_probe(const std::function<void()>& probe) {
  constexpr std::chrono::seconds max_probe_time(2);

  CrashChannel crashes;
  const pid_t child = fork();
  if (child < 0) throw std::system_error(errno, std::generic_category(), "cannot fork");
  if (child == 0) {
    if (const int null = open("/dev/null", O_WRONLY); null >= 0) dup2(null, STDERR_FILENO);
    crashes.attach();
    report_crashes();
    limit_processor_time(max_probe_time);
    [&]() noexcept { probe(); }();  // no caller of ours may catch an exception
    _exit(0);
  }

  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  if (status == 0) return std::nullopt;
  return crashes.receive().value_or(Crash());
}

// The parts of this stage.
const std::array path_parts = {&health_part, &box_office_part};
const std::array electives = {&proxy_part,      &deadline_part,  &sessions_part,
                              &cache_part,      &limiter_part,   &resolver_part,
                              &autoscaler_part, &histogram_part, &tracing_part};

bool is_crash(const std::optional<Crash>& failure) {
  return failure && !is_unwritten(failure);
}

void print_if_missing(const Part& part) {
  if (part.is_written()) return;

  fmt::print("without part {}, {}\n", part.id, part.degradation);
  if (is_crash(part.failure())) fmt::print("  because it {}\n", to_string(*part.failure()));
}

}  // namespace

bool Part::is_written() const {
  return !failure();
}

/// Probing once is enough, since the code can't change while we run.
const std::optional<Crash>& Part::failure() const {
  static std::map<const Part*, std::optional<Crash>> failures;
  if (!failures.contains(this)) failures[this] = run_probe(probe);
  return failures.at(this);
}

const std::optional<Crash>& failure_of(Algorithm algorithm) {
  static std::map<Algorithm, std::optional<Crash>> failures;
  if (failures.contains(algorithm)) return failures.at(algorithm);

  return failures[algorithm] = run_probe([algorithm] {
           const auto balancer = make_balancer(algorithm, {});
           balancer->set_hosts({{.id = 1}, {.id = 2}});
           if (const auto host = balancer->pick({"127.0.0.1"})) balancer->finished(*host);
         });
}

std::vector<Crash> probe_crashes() {
  std::vector<Crash> crashes;
  const auto add = [&](const std::optional<Crash>& failure) {
    if (is_crash(failure)) crashes.push_back(*failure);
  };

  add(clock_part.failure());
  add(failure_of(Algorithm::bounded_hash));
  for (const Part* const part : path_parts) add(part->failure());
  for (const Part* const part : electives) add(part->failure());
  return crashes;
}

void print_missing_parts() {
  for (const Part* const part : path_parts) print_if_missing(*part);

  const auto is_begun = [](const Part* part) {
    return part->is_written() || is_crash(part->failure());
  };
  if (std::ranges::none_of(electives, is_begun)) return;
  for (const Part* const part : electives) print_if_missing(*part);
}

}  // namespace octet::service::app
