#include <gtest/gtest.h>

#include <memory>

#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt {
namespace {

/// Ann and Bob have each typed a letter before Cem's period, and Ann is about to continue.
class TextTyping : public testing::Test {
 protected:
  TextTyping() {
    cem_->insert(0, ".");
    const Bytes period = cem_->take_changes();
    ann_->receive(period);
    bob_->receive(period);
    ann_->insert(0, "t");
    bob_->insert(0, "B");
  }

  std::unique_ptr<AnyText> ann_ = make_text(1);
  std::unique_ptr<AnyText> bob_ = make_text(2);
  std::unique_ptr<AnyText> cem_ = make_text(3);
};

TEST_F(TextTyping, AWordStaysWholeWhenAnErasureArrives) {
  cem_->erase(0, 1);
  ann_->receive(cem_->take_changes());
  ann_->insert(1, "ea");
  ann_->receive(bob_->take_changes());
  EXPECT_EQ(ann_->text(), "teaB");
}

TEST_F(TextTyping, AWordStaysWholeWhenAnInsertionArrives) {
  cem_->insert(0, "C");
  ann_->receive(cem_->take_changes());
  ann_->insert(1, "ea");
  ann_->receive(bob_->take_changes());
  EXPECT_EQ(ann_->text(), "teaBC.");
}

}  // namespace
}  // namespace octet::crdt
