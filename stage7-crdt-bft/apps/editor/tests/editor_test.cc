#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <asio/io_context.hpp>
#include <cstddef>
#include <exception>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <tuple>
#include <vector>

#include "runtime/codec/bytes.h"
#include "stage7-crdt-bft/apps/editor/server.h"

namespace octet::editor {
namespace {

using nlohmann::json;

/// Imitates the editor's JavaScript, which `./lab test editor` tests separately in a browser.
class FakePage {
 public:
  explicit FakePage(Server& server) : server_(server) {}

  void type(char32_t character) {
    edits_.emplace_back(cursor_, 0, utf8({&character, 1}));
    text_.insert(cursor_++, 1, character);
  }

  /// Sends pending edits and applies the updates, running `meanwhile` while the response is in
  /// flight.
  void exchange(const std::function<void()>& meanwhile = [] {}) {
    const std::size_t sent = edits_.size();
    state_ = ask("/exchange", {{"page", "typing"},
                               {"offer", offer_},
                               {"first", confirmed_},
                               {"edits", edits_},
                               {"cursor", cursor_}});
    meanwhile();

    edits_.erase(edits_.begin(), edits_.begin() + static_cast<std::ptrdiff_t>(sent));
    confirmed_ += sent;
    if (!edits_.empty()) return;

    offer_ = state_.at("offer");
    for (const json& edit : state_.at("updates")) apply(edit);
  }

  json ask(const std::string& target, const json& body) {
    return json::parse(
        server_.answer({.method = "POST", .target = target, .body = body.dump()}).body);
  }

  /// Returns the server's response to the latest exchange().
  const json& state() const { return state_; }
  const std::u32string& text() const { return text_; }
  std::u32string before_cursor() const { return text_.substr(0, cursor_); }

 private:
  void apply(const json& edit) {
    const std::size_t at = edit.at(0);
    const std::size_t erased = edit.at(1);
    std::u32string inserted;
    for (const auto& run : edit.at(2)) inserted += code_points(run.at(1).get<std::string>());
    text_.replace(at, erased, inserted);
    if (cursor_ <= at) return;
    cursor_ = cursor_ < at + erased ? at : cursor_ + inserted.size() - erased;
  }

  Server& server_;
  json state_;
  std::u32string text_;
  std::size_t cursor_ = 0;
  std::vector<std::tuple<std::size_t, std::size_t, std::string>> edits_;  // unacknowledged
  std::size_t confirmed_ = 0;
  std::uint32_t offer_ = 0;
};

struct Editors {
  asio::io_context io{1};
  Servers servers{io};
  std::vector<FakePage> pages{servers.all.begin(), servers.all.end()};

  /// Types a word into each page concurrently, with every second keystroke arriving while the page
  /// awaits a response.
  void type(const std::array<std::u32string_view, 3>& words) {
    for (std::size_t i = 0; i < words[0].size(); ++i) {
      for (std::size_t who = 0; who < words.size(); ++who) {
        const std::u32string_view typed = words[who].substr(0, i + 1);
        const auto type_last = [&] { pages[who].type(typed.back()); };
        if (i % 2 == 0) type_last();
        pages[who].exchange(i % 2 == 0 ? std::function<void()>([] {}) : type_last);
        EXPECT_TRUE(pages[who].before_cursor().ends_with(typed))
            << "the text before the cursor is " << utf8(pages[who].before_cursor());
      }
      io.poll();
    }
  }

  /// Exchanges updates until `is_done` holds for every page.
  void wait_until(const std::function<bool(const FakePage&)>& is_done) {
    while (!std::ranges::all_of(pages, is_done)) {
      io.run_one();
      for (FakePage& page : pages) page.exchange();
    }
  }
  void wait_for(std::size_t length) {
    wait_until([&](const FakePage& page) { return page.text().size() == length; });
  }

  void expect_one_text_with(const std::vector<std::u32string_view>& words) const {
    for (const FakePage& page : pages) EXPECT_EQ(utf8(page.text()), utf8(pages[0].text()));
    for (const auto word : words) {
      EXPECT_NE(pages[0].text().find(word), std::u32string::npos)
          << utf8(word) << " does not appear contiguously in " << utf8(pages[0].text());
    }
  }
};

TEST(Editor, ThreePagesAgreeAfterAPartition) {
  Editors editors;
  editors.type({U"Hello ", U"Hello ", U"Grüße "});
  editors.wait_for(/*length=*/18);
  editors.expect_one_text_with({U"Hello ", U"Grüße "});

  editors.pages[0].ask("/cut", true);
  editors.type({U"alone🙂", U"others", U"שלום42"});
  // The isolated page has gained only its own six characters.
  EXPECT_EQ(editors.pages[0].text().size(), 24u);
  editors.pages[0].ask("/cut", false);
  editors.wait_for(/*length=*/36);
  editors.expect_one_text_with({U"Hello alone🙂", U"Hello others", U"Grüße שלום42"});
}

TEST(Editor, AMergeShowsWhatBothSidesDid) {
  Editors editors;

  editors.pages[0].ask("/cut", true);
  editors.type({U"tea", U"ale", U"rum"});
  editors.wait_until([](const FakePage& page) { return !page.state().at("waiting").empty(); });

  editors.pages[0].ask("/cut", false);
  editors.wait_for(/*length=*/9);

  const auto merge = editors.pages[0].ask("/merges/0", {});
  const json& texts = merge.at("texts");
  EXPECT_EQ(texts[0].dump(), R"(["before",[]])");
  EXPECT_EQ(texts[1].dump(), R"(["Ann",[[0,"tea"]]])");
  EXPECT_NE(texts[2].dump(), texts[1].dump());
  EXPECT_GT(texts[3][1].size(), 1u);
  const std::string order = merge.at("order");
  EXPECT_NE(order.find("“tea”"), order.npos) << order;
}

TEST(Editor, ARetransmittedEditIsAppliedOnce) {
  Editors editors;
  const json request = {{"page", "lost"},
                        {"offer", 0},
                        {"first", 0},
                        {"edits", json::array({json::array({0, 0, "a"})})},
                        {"cursor", nullptr}};

  editors.pages[0].ask("/exchange", request);
  editors.pages[0].ask("/exchange", request);

  editors.pages[0].exchange();
  EXPECT_EQ(editors.pages[0].text(), U"a");
}

TEST(Editor, AGarbledMessageDoesNoHarm) {
  Document ann(0);
  ann.insert(0, U"ab");
  ann.insert(1, U"c");
  ann.erase(ann.text());
  ann.insert(0, U"d");
  const Bytes message = encode(Message{.from = 0, .changes = ann.changes(), .cursor = {}});

  std::size_t refused = 0;
  for (std::size_t i = 0; i < message.size(); ++i) {
    for (const int flipped : {1, 128, 255}) {
      Document bob(1);
      Bytes garbled = message;
      garbled[i] = static_cast<char>(garbled[i] ^ flipped);

      Message received;
      try {
        decode(garbled, received);
        bob.receive(received);
      } catch (const std::exception&) {
        ++refused;
      }

      const Characters inserted = bob.insert(0, U"b");
      EXPECT_EQ(bob.text().front(), inserted.front()) << "byte " << i << " xor " << flipped;
    }
  }

  EXPECT_GT(refused, 0u);
}

}  // namespace
}  // namespace octet::editor
