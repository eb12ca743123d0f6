#include "stage7-crdt-bft/apps/editor/browser_page.h"

#include <algorithm>
#include <stdexcept>

namespace octet::editor {

BrowserPage::Offer BrowserPage::make_offer(const Document& document) {
  offered_ = document.text();
  return {++offers_, difference(shown_, offered_)};
}

void BrowserPage::accept(std::uint32_t offer) {
  if (offer > offers_) throw std::runtime_error("the editor was started again; reload this page");
  if (offer == offers_) shown_ = offered_;
}

void BrowserPage::edit(std::uint32_t first, const std::vector<LocalEdit>& edits,
                       Document& document) {
  if (first > edits_) throw std::runtime_error("the editor was started again; reload this page");
  for (std::size_t i = edits_ - first; i < edits.size(); ++i) {
    ++edits_;
    edit(edits[i], document);
  }
}

/// Because the page and the document use the same character ids, we can locate an edit despite
/// concurrent remote changes.
void BrowserPage::edit(const LocalEdit& typed, Document& document) {
  if (typed.at > shown_.size() || typed.erased > shown_.size() - typed.at) {
    throw std::runtime_error("an edit is outside of the text");
  }

  const auto begin = shown_.begin() + static_cast<std::ptrdiff_t>(typed.at);
  const auto end = begin + static_cast<std::ptrdiff_t>(typed.erased);
  document.erase({begin, end});

  const std::size_t index = map_position(typed.at, shown_, document.text());
  const Characters inserted = document.insert(index, typed.inserted);
  shown_.insert(shown_.erase(begin, end), inserted.begin(), inserted.end());
}

void BrowserPage::move_cursor(std::size_t index, Document& document) const {
  document.set_own_cursor(map_position(std::min(index, shown_.size()), shown_, document.text()));
}

}  // namespace octet::editor
