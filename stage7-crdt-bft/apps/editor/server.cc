#include "stage7-crdt-bft/apps/editor/server.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string_view>

#include "runtime/codec/bytes.h"
#include "runtime/http/json.h"
#include "runtime/parse.h"
#include "stage7-crdt-bft/apps/editor/page.h"

namespace octet::editor {
namespace {

using nlohmann::json;

constexpr std::size_t max_pages = 100;

std::size_t parse_number(std::string_view text) {
  if (const auto number = to_integer<std::size_t>(text)) return *number;
  throw std::runtime_error("the URL must end in a number");
}

/// Encodes characters for the page, without their ids: [[author, "what they wrote"], ...]
json runs_of(const Characters& characters) {
  json runs = json::array();
  for (auto begin = characters.begin(); begin != characters.end();) {
    const Author author = author_of(begin->stamp);
    std::u32string codes;
    for (; begin != characters.end() && author_of(begin->stamp) == author; ++begin) {
      codes += begin->code;
    }
    runs.push_back(json::array({author, utf8(codes)}));
  }
  return runs;
}

/// Encodes edits for the page as [[index, number of erased characters, inserted runs], ...].
json json_of(const std::vector<Edit>& edits) {
  json list = json::array();
  for (const Edit& edit : edits) {
    list.push_back(json::array({edit.at, edit.erased, runs_of(edit.inserted)}));
  }
  return list;
}

}  // namespace

Server::Server(asio::io_context& io, Author self, const asio::ip::tcp::endpoint& at)
    : io_(io),
      document_(self),
      listener_(io, at, [this](const http::Request& request) -> asio::awaitable<http::Response> {
        co_return answer(request);
      }) {}

void Server::connect(std::span<const Server> all, const asio::ip::address& host) {
  for (const Server& peer : all) {
    if (&peer == this) continue;
    const asio::ip::tcp::endpoint endpoint(host, peer.port());
    links_.try_emplace(peer.document_.self(), io_, document_, endpoint);
  }
}

/// Exceptions become responses with status 500, whose message the page will display.
http::Response Server::answer(const http::Request& request) {
  const std::string_view target = request.target;
  const std::string_view argument = target.substr(target.rfind('/') + 1);
  json result;

  if (target == "/") return html(editor_page);
  if (request.method == "POST" && target == "/changes") {
    if (is_cut_) return http::Response{.status = 503, .body = "this server is cut off\n"};
    Message message;
    decode(request.body, message);
    document_.receive(message);
  } else if (request.method == "POST" && target == "/exchange") {
    result = exchange(http::parse_untrusted_json(request.body));
  } else if (request.method == "POST" && target == "/cut") {
    is_cut_ = request.body == "true";
    for (auto& [author, link] : links_) link.cut(is_cut_);
  } else if (target.starts_with("/history/")) {
    result = history(parse_number(argument));
  } else if (target.starts_with("/merges/")) {
    result = merge(parse_number(argument));
  } else {
    return http::Response{.status = 404, .body = "this address does not exist\n"};
  }
  return {.headers = {{"Content-Type", "application/json"}}, .body = result.dump()};
}

json Server::exchange(const json& request) {
  BrowserPage& page = this->page(request.at("page"));
  page.accept(request.at("offer"));

  std::vector<LocalEdit> edits;
  for (const json& edit : request.at("edits")) {
    edits.push_back({edit.at(0), edit.at(1), code_points(edit.at(2).get<std::string>())});
  }
  page.edit(request.at("first"), edits, document_);
  if (request.at("cursor").is_number()) page.move_cursor(request.at("cursor"), document_);
  for (auto& [author, link] : links_) link.wake();

  const BrowserPage::Offer offer = page.make_offer(document_);
  json reply = state();
  reply["offer"] = offer.number;
  reply["updates"] = json_of(offer.updates);
  return reply;
}

json Server::state() const {
  json cursors = json::array();
  for (Author author = 0; author < authors.size(); ++author) {
    const auto& cursor = document_.cursors()[author];
    if (cursor && author != document_.self()) cursors.push_back(json::array({author, *cursor}));
  }

  json waiting = json::array();
  std::string problem;
  for (const auto& [author, link] : links_) {
    if (link.waiting() > 0) waiting.push_back(json::array({author, link.waiting()}));
    if (!link.refusal().empty()) {
      problem = authors[author] + (" refuses a change: " + link.refusal());
    }
  }

  json merges = json::array();
  for (const Merge& merge : document_.merges()) merges.push_back(merge.from);

  return {{"self", document_.self()},
          {"people", authors},
          {"cursors", cursors},
          {"isCut", is_cut_},
          {"waiting", waiting},
          {"unsent", unsent_characters()},
          {"steps", document_.history().size()},
          {"merges", merges},
          {"problem", problem}};
}

/// Returns the ranges [[begin, end], ...] of local characters that a disconnected peer has yet to
/// receive.
json Server::unsent_characters() const {
  std::uint32_t received = max_characters;  // how many of our characters all peers have
  for (const auto& [author, link] : links_) {
    if (link.waiting() > 0) received = std::min(received, link.characters());
  }

  const auto is_unsent = [&](const Character& character) {
    return author_of(character.stamp) == document_.self() && number_of(character.stamp) >= received;
  };

  json ranges = json::array();
  const Characters& text = document_.text();
  for (auto end = text.begin(); end != text.end();) {
    const auto begin = std::find_if(end, text.end(), is_unsent);
    end = std::find_if_not(begin, text.end(), is_unsent);
    if (begin != end) ranges.push_back(json::array({begin - text.begin(), end - text.begin()}));
  }
  return ranges;
}

json Server::history(std::size_t first) const {
  json steps = json::array();
  for (std::size_t i = first; i < document_.history().size(); ++i) {
    const Step& step = document_.history()[i];
    steps.push_back(json::array({step.author, json_of(step.edits)}));
  }
  return steps;
}

json Server::merge(std::size_t number) {
  if (number >= document_.merges().size()) throw std::runtime_error("this merge does not exist");
  const Merge& merge = document_.merges()[number];
  const MergeTexts texts = document_.explain(merge);
  const json rows = json::array({json::array({"before", runs_of(texts.before)}),
                                 json::array({authors[document_.self()], runs_of(texts.ours)}),
                                 json::array({authors[merge.from], runs_of(texts.theirs)}),
                                 json::array({"merged", runs_of(texts.merged)})});
  return {{"texts", rows}, {"order", describe_order(texts)}};
}

/// Finds or creates the state for page `name`, evicting the least recently used page if there are
/// too many.
BrowserPage& Server::page(const std::string& name) {
  BrowserPage& page = pages_[name];
  page.last_used = Clock::now();
  if (pages_.size() > max_pages) {
    pages_.erase(std::ranges::min_element(pages_, {},
                                          [](const auto& each) { return each.second.last_used; }));
  }
  return page;
}

Servers::Servers(asio::io_context& io, const std::array<std::uint16_t, authors.size()>& ports,
                 const asio::ip::address& host)
    : all{Server(io, 0, {host, ports[0]}), Server(io, 1, {host, ports[1]}),
          Server(io, 2, {host, ports[2]})} {
  const asio::ip::address own = host.is_unspecified() ? asio::ip::address_v4::loopback() : host;
  for (Server& server : all) server.connect(all, own);
}

http::Response html(std::string_view page) {
  return {.headers = {{"Content-Type", "text/html; charset=utf-8"}}, .body = std::string(page)};
}

}  // namespace octet::editor
