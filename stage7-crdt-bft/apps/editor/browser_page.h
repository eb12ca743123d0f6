#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "runtime/clock.h"
#include "stage7-crdt-bft/apps/editor/characters.h"
#include "stage7-crdt-bft/apps/editor/document.h"

namespace octet::editor {

/// What somebody has done in a page.
struct LocalEdit {
  std::size_t at = 0;      // in the text that the page shows
  std::size_t erased = 0;  // characters
  std::u32string inserted = {};
};

/// A page in a browser, which shows a text that may be older than the document's.
class BrowserPage {
 public:
  /// Updates for the page. If it accepts them, it shows the document's text.
  struct Offer {
    std::uint32_t number = 0;
    std::vector<Edit> updates;
  };
  Offer make_offer(const Document& document);

  /// The page shows what it got with this offer. Any earlier number means that it refused the
  /// latest one.
  void accept(std::uint32_t offer);

  /// Edits the document where the user has edited the page. `first` counts the page's earlier
  /// edits, so that those that come again are skipped. Throws std::runtime_error if they are not
  /// possible.
  void edit(std::uint32_t first, const std::vector<LocalEdit>& edits, Document& document);

  void move_cursor(std::size_t index, Document& document) const;

  Clock::time_point last_used;

 private:
  void edit(const LocalEdit& typed, Document& document);

  Characters shown_;
  Characters offered_;
  std::uint32_t offers_ = 0;
  std::uint32_t edits_ = 0;
};

}  // namespace octet::editor
