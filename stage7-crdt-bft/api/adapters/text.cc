#include "text/text.h"

#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt {
namespace {

class ErasedText final : public AnyText {
 public:
  explicit ErasedText(Text text) : text_(std::move(text)) {}
  void insert(std::size_t index, const std::string& text) override { text_.insert(index, text); }
  void erase(std::size_t index, std::size_t count) override { text_.erase(index, count); }
  std::string text() const override { return text_.text(); }
  Bytes take_changes() override { return text_.take_changes(); }
  void receive(const Bytes& changes) override { text_.receive(changes); }
  Bytes save() const override { return text_.save(); }

 private:
  Text text_;
};

}  // namespace

std::unique_ptr<AnyText> make_text(ReplicaId replica) {
  return std::make_unique<ErasedText>(Text(replica));
}

std::unique_ptr<AnyText> restore_text(ReplicaId replica, const Bytes& saved) {
  return std::make_unique<ErasedText>(Text(replica, saved));
}

}  // namespace octet::crdt
