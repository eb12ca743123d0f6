#include "graders/harness/further_seeds.h"

#include "graders/harness/sandbox/report.h"

namespace octet::grading {

void require_further_seeds(std::uint32_t count) {
  if (report() != nullptr) report()->further_seeds = count;
}

void give_up_search_for_harm() {
  require_further_seeds(0);
}

}  // namespace octet::grading
