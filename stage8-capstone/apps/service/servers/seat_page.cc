#include "stage8-capstone/apps/service/servers/seat_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <string_view>

#include "runtime/contains.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/api/box_office.h"
#include "stage8-capstone/apps/service/stages/8-box-office/orders.h"

namespace octet::service::app {
namespace {

constexpr std::string_view head = R"(<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Box office</title><link rel="icon" href="data:,">
<style>
  :root { color-scheme: light dark; --ink: #16191d; --paper: #fff; --quiet: #555f69; --shade: #eef0f3; --seat: #1d4e89; --free: #e8f0fb; }
  @media (prefers-color-scheme: dark) {
    :root { --ink: #eef1f4; --paper: #14171a; --quiet: #a4aeb8; --shade: #282e34; --seat: #8dbbe8; --free: #1b2c3d; }
  }
  body { font: 16px/1.5 system-ui, sans-serif; max-width: 30rem; margin: 1.5rem auto; padding: 0 1rem; color: var(--ink); background: var(--paper); }
  h1 { margin: 0; font: 600 2rem/1.2 Georgia, serif; } a { color: var(--seat); }
  header p, #audience, .note, footer { margin: 0; color: var(--quiet); font-size: .9rem; }
  nav { display: flex; align-items: center; gap: .25rem; margin: 1rem 0 .4rem; }
  nav a { flex: 1; padding: .35rem 0; border-radius: .4rem; background: var(--shade); text-align: center; text-decoration: none; }
  nav [aria-current] { background: var(--seat); color: var(--paper); }
  [role=status] { font-weight: 600; }
  button { font: inherit; padding: .4rem; cursor: pointer; }
  #seats { display: grid; grid-template-columns: repeat(8, 1fr); gap: .35rem; }
  #seats::before {
    content: "stage"; grid-column: 1 / -1; margin-bottom: .6rem; padding: .3rem; border-radius: 0 0 50% 50% / 0 0 100% 100%;
    background: var(--shade); color: var(--quiet); text-align: center; letter-spacing: .3em;
  }
  #seats button { border: 1px solid var(--seat); border-radius: .2rem .2rem .8rem .8rem; background: var(--free); color: var(--ink); }
  #seats button:enabled:hover { background: var(--seat); color: var(--paper); }
  #seats :disabled { border-color: transparent; background: var(--shade); color: var(--quiet); text-decoration: line-through; cursor: default; }
  #seats .yours { background: #17693a; color: #fff; font-weight: bold; text-decoration: none; }
  #seats .unpaid { border-style: dashed; background: none; color: var(--quiet); }
  #seats .unfinished { border: 1px dashed var(--ink); background: #f3c968; color: #16191d; font-weight: bold; }
  .note { margin-top: .6rem; }
  footer { padding-top: .6rem; border-top: 1px solid var(--shade); }
</style>
<header><h1>Box office</h1><p>The Octet, in concert for one night only</p></header>
)";

std::string section_links(const SeatPage& page) {
  std::string links;
  for (std::uint32_t section = 0; section < box_office::sections; ++section) {
    links += fmt::format(R"( <a href="/?section={0}"{1}>{0}</a>)", section,
                         section == page.section ? R"( aria-current="page")" : "");
  }
  return links;
}

std::string night_notice(const SeatPage& page) {
  if (!page.is_night) return "";
  return "<p id=\"night\">This is the hall of opening night, whose seats last only for the night. "
         "Any that you have bought before will be back afterward.</p>\n";
}

std::string status_line(const SeatPage& page) {
  if (!page.purchase) return "Choose a seat to buy it.";

  const auto [seat, status] = *page.purchase;
  if (page.paid.own.contains(page.hall_seat(seat))) {
    return fmt::format("Seat {} is yours. Enjoy the concert!", seat);
  }
  if (status == 409) return fmt::format("Someone else has seat {}. You were not charged.", seat);
  return fmt::format(R"(We could not confirm seat {0}, but a retry won't charge you twice. )"
                     R"(<button name="seat" value="{0}">Try again</button>)",
                     seat);
}

/// Omits the order that the status line already offers to repeat.
std::string unfinished_orders(const SeatPage& page) {
  std::string html;
  for (const std::uint32_t seat : page.unfinished) {
    const bool is_latest = page.purchase && page.hall_seat(page.purchase->seat) == seat;
    if (is_latest || page.paid.all.contains(seat)) continue;

    html += fmt::format(
        R"(<p class="unfinished">We could not confirm seat {0} in section {1}. )"
        R"(<button name="seat" value="{0}" formaction="/?section={1}">Finish buying it</button></p>)",
        seat_of(seat), section_of(seat));
  }
  return html;
}

enum class SeatState : std::uint8_t { free, own, unfinished, unpaid, taken };

/// We let the ledger and the customer's own purchase override the seat map, which might be stale.
SeatState state_of(const SeatPage& page, std::uint32_t seat) {
  const std::uint32_t hall_seat = page.hall_seat(seat);
  const bool was_refused =
      page.purchase && page.purchase->seat == seat && page.purchase->status == 409;

  if (page.paid.own.contains(hall_seat)) return SeatState::own;
  if (page.paid.all.contains(hall_seat) || was_refused) return SeatState::taken;
  if (contains(page.unfinished, hall_seat)) return SeatState::unfinished;
  if (!page.taken->contains(seat)) return SeatState::free;

  // The seat might be held for her, since she gets no cookie if our response doesn't reach her.
  return page.ledger == SeatPage::Ledger::read ? SeatState::unpaid : SeatState::taken;
}

std::string seat_buttons(const SeatPage& page) {
  if (!page.taken) return "<p>The seat map is unavailable at the moment.</p>";

  const std::map<SeatState, std::string_view> attributes = {
      {SeatState::free, ""},
      {SeatState::own, R"( disabled class="yours" title="yours")"},
      {SeatState::unfinished, R"( class="unfinished" title="your unfinished purchase")"},
      {SeatState::unpaid, R"( class="unpaid" title="taken but unpaid")"},
      {SeatState::taken, " disabled"}};

  std::string buttons;
  std::string note;
  for (std::uint32_t seat = 0; seat < box_office::seats_per_section; ++seat) {
    const SeatState state = state_of(page, seat);
    buttons += fmt::format(R"(<button name="seat" value="{0}"{1}>{0}</button>)", seat,
                           attributes.at(state));
    if (state != SeatState::unpaid) continue;

    note =
        R"(<p class="note">A pale seat with a dashed border is taken but unpaid. If you ordered it, )"
        "choose it again to finish your purchase.</p>";
  }

  return R"(<div id="seats" role="group" aria-label="Seats">)" + buttons + "</div>" + note;
}

std::string own_seats_line(const SeatPage& page) {
  if (page.ledger == SeatPage::Ledger::unavailable) {
    return "We can't look up which seats are yours at the moment.";
  }

  std::map<std::uint32_t, std::vector<std::uint32_t>> by_section;
  for (const std::uint32_t seat : page.paid.own)
    by_section[section_of(seat)].push_back(seat_of(seat));

  std::vector<std::string> lists;
  lists.reserve(by_section.size());
  for (const auto& [section, seats] : by_section) {
    lists.push_back(fmt::format("{} in section {}", fmt::join(seats, ", "), section));
  }
  return lists.empty() ? "" : fmt::format("Your seats: {}", fmt::join(lists, "; "));
}

std::string audience_line(const SeatPage& page) {
  if (!page.audience) return "";
  return fmt::format("{} watching this section now, and {} so far", page.audience->watchers,
                     count_of(page.audience->views, "view"));
}

std::string session_line(const Visitor& visitor) {
  if (visitor.is_cache_unavailable) {
    return "Your recent sections are missing: " + visitor.cache + " does not respond.";
  }
  if (visitor.sections.empty()) return "";
  return fmt::format("Your recent sections, kept in {}: {}", visitor.cache,
                     fmt::join(visitor.sections, ", "));
}

}  // namespace

std::string to_html(const SeatPage& page) {
  const std::string trace_link =
      page.trace_url.empty() ? ""
                             : fmt::format(R"(<a href="{}">See its trace</a>)", page.trace_url);
  return fmt::format(R"({}<nav>Section{}</nav>
<p id="audience">{}</p>
{}<form method="post" action="/?section={}"><input type="hidden" name="customer" value="{}">
<p role="status">{}</p>
{}{}</form>
<p id="own-seats">{}</p>
<p>{}</p>
<footer>This page came through {}. {}</footer>
)",
                     head, section_links(page), audience_line(page), night_notice(page),
                     page.section, page.customer, status_line(page), unfinished_orders(page),
                     seat_buttons(page), own_seats_line(page),
                     xml_escaped(session_line(page.visitor)), xml_escaped(page.servers),
                     trace_link);
}

std::string bad_request_page(const std::string& reason) {
  return fmt::format(R"({}<p role="status">We can't show that page: {}.</p>
<p><a href="/">Choose a seat</a></p>
)",
                     head, xml_escaped(reason));
}

}  // namespace octet::service::app
