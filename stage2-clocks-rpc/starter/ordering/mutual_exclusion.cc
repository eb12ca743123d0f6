#include "mutual_exclusion.h"

#include "runtime/check.h"

namespace octet::mutual_exclusion {

MutualExclusion::MutualExclusion(Config config) {
  YOUR_CODE_HERE;
}

void MutualExclusion::start(std::span<const Protocol::Record> recovered, Context& ctx) {
  YOUR_CODE_HERE;
}

void MutualExclusion::on(const Request& request, Context& ctx) {
  YOUR_CODE_HERE;
}

void MutualExclusion::on(const Release& release, Context& ctx) {
  YOUR_CODE_HERE;
}

void MutualExclusion::on(const LockRequest& message, NodeId from, Context& ctx) {
  YOUR_CODE_HERE;
}

void MutualExclusion::on(const Acknowledgment& message, NodeId from, Context& ctx) {
  YOUR_CODE_HERE;
}

void MutualExclusion::on(const LockRelease& message, NodeId from, Context& ctx) {
  YOUR_CODE_HERE;
}

MutualExclusion::View MutualExclusion::view() const {
  return {};
}

}  // namespace octet::mutual_exclusion
