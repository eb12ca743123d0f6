#include "generals/general.h"

#include "stage7-crdt-bft/api/solution.h"

namespace octet::generals {
namespace {

class ErasedGeneral final : public AnyGeneral {
 public:
  explicit ErasedGeneral(General general) : general_(std::move(general)) {}
  std::vector<Message> command(Order order) override { return general_.command(order); }
  std::vector<Message> receive(const std::vector<Message>& messages) override {
    return general_.receive(messages);
  }
  Order decide() const override { return general_.decide(); }

 private:
  General general_;
};

}  // namespace

std::unique_ptr<AnyGeneral> make_general(const Config& config, GeneralId id) {
  return std::make_unique<ErasedGeneral>(General(config, id));
}

}  // namespace octet::generals
