#pragma once

#include <octet/node.h>

#include <cstdint>
#include <span>
#include <variant>

/// Two ticket offices that keep selling while the link between them is down, yet never oversell.
/// Each starts with a share of the tickets, and asks the other for more when it has none left.
namespace festival {

/// Set this to true to see a failure: an office will then give tickets away before it has recorded
/// that they are gone.
inline constexpr bool has_planted_bug = false;

// Both messages carry the total that the sender has ever given away, of which the receiver keeps
// the maximum. A duplicate is therefore harmless, and any later message makes up for a lost one.

struct Request {
  std::uint32_t given = 0;
};

struct Transfer {
  std::uint32_t given = 0;
};

struct Buy {};
struct Ticket {};
struct TryAgain {};

/// An office's running totals, none of which ever decreases.
struct Totals {
  std::uint32_t sold = 0;
  std::uint32_t given = 0;
  std::uint32_t received = 0;
  bool operator==(const Totals&) const = default;
};

struct Protocol : octet::ProtocolDefaults {
  using Message = std::variant<Request, Transfer>;
  using Input = std::variant<Buy>;
  using Output = std::variant<Ticket, TryAgain>;
  using Record = std::variant<Totals>;
};
using Context = octet::Context<Protocol>;

struct Config {
  octet::NodeId other_office;
  std::uint32_t share = 0;  // the tickets that this office starts with
  bool operator==(const Config&) const = default;
};

class Office {
 public:
  using Protocol = festival::Protocol;

  struct View {
    std::uint32_t sold = 0;
    std::uint32_t held = 0;
  };

  explicit Office(Config config) : config_(config) {}

  void start(std::span<const Protocol::Record> recovered, Context& ctx);
  void on(const Buy&, Context& ctx);
  void on(const Request& request, octet::NodeId from, Context& ctx);
  void on(const Transfer& transfer, octet::NodeId from, Context& ctx);

  View view() const { return {.sold = totals_.sold, .held = held()}; }
  bool operator==(const Office&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(totals_);
  }

 private:
  std::uint32_t held() const;
  void receive(std::uint32_t total, Context& ctx);

  Config config_;
  Totals totals_;
};

}  // namespace festival
