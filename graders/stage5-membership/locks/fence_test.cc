#include <fmt/format.h>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "stage5-membership/api/solution.h"

namespace octet::locks::grader {
namespace {

enum class Verdict : std::uint8_t { accept, reject };

void expect_admits(AnyFence& fence, const std::string& lock, std::uint64_t token, Verdict verdict,
                   const std::string& why) {
  const bool admits = verdict == Verdict::accept;
  if (fence.admits(lock, token) == admits) return;
  grading::fail(fmt::format("{}, so the resource must {} a write with token {} of lock \"{}\"", why,
                            admits ? "accept" : "reject", token, lock) +
                cite("5f.9"));
}

GRADED_TEST(Fence, RefusesOldTokens, 2,
            "a resource rejects any token lower than the highest one it has seen" + cite("5f.9")) {
  const auto fence = make_fence();
  expect_admits(*fence, "a", 0, Verdict::reject, "no grant has token 0");
  expect_admits(*fence, "a", 33, Verdict::accept, "this is the first write");
  expect_admits(*fence, "a", 33, Verdict::accept, "the holder writes again");
  expect_admits(*fence, "a", 34, Verdict::accept, "this is the next holder");
  for (const std::uint64_t token : {33U, 1U, 33U, 0U}) {
    expect_admits(*fence, "a", token, Verdict::reject, "the resource has seen token 34");
  }
  expect_admits(*fence, "a", 34, Verdict::accept, "the resource has seen no higher token");
  expect_admits(*fence, "a", 1'000'000'000'000, Verdict::accept, "tokens may have gaps");
  expect_admits(*fence, "a", 999'999'999'999, Verdict::reject,
                "the resource has seen a higher token");
  expect_admits(*fence, "a", 34, Verdict::reject, "the resource has seen a higher token");
}

GRADED_TEST(Fence, EachLockHasItsOwnTokens, 2,
            "the tokens of different locks are independent" + cite("5f.9")) {
  const auto fence = make_fence();
  expect_admits(*fence, "a", 50, Verdict::accept, "this is the first write with lock \"a\"");
  expect_admits(*fence, "b", 3, Verdict::accept, "this is the first write with lock \"b\"");
  expect_admits(*fence, "b", 2, Verdict::reject, "the resource has seen token 3 of lock \"b\"");
  expect_admits(*fence, "a", 49, Verdict::reject, "the resource has seen token 50 of lock \"a\"");
  expect_admits(*fence, "", 1, Verdict::accept, "this is the first write with lock \"\"");
  for (int i = 0; i < grading::large_count; ++i)
    expect_admits(*fence, fmt::format("lock {}", i), 1, Verdict::accept,
                  "this is the first write with this lock");
  expect_admits(*fence, "a", 49, Verdict::reject,
                "the resource saw token 50 earlier, however many other locks it has seen since");
}

}  // namespace
}  // namespace octet::locks::grader
