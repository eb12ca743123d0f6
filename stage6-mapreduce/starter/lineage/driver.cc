#include "driver.h"

#include "runtime/check.h"

namespace octet::lineage {

void Driver::on(const Declare& dataset, Context& ctx) {
  YOUR_CODE_HERE;
}

void Driver::on(const Collect& request, Context& ctx) {
  YOUR_CODE_HERE;
}

void Driver::on(const Joined& event, Context& ctx) {
  YOUR_CODE_HERE;
}

void Driver::on(const Lost& event, Context& ctx) {
  YOUR_CODE_HERE;
}

void Driver::on(const Computed& result, Context& ctx) {
  YOUR_CODE_HERE;
}

void Driver::on(const Missing& result, Context& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::lineage
