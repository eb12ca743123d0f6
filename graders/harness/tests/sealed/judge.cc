// Graded tests for solution.cc in this folder.
#include <chrono>
#include <cstdlib>
#include <optional>
#include <stdexcept>
#include <string>
#include <system_error>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/runner/grade.h"
#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/shared_folder.h"
#include "graders/harness/tests/sealed/gossiper.h"
#include "graders/harness/tests/sealed/solution.h"
#include "runtime/model_checker/explore.h"
#include "runtime/sim/world.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::sample {
namespace {

GRADED_TEST(Honest, ValuesCross, 1, "arguments and results of every kind arrive") {
  const auto book = make_book(1, "one");
  book->write("two");
  book->write_all(std::vector<std::string>{"three", "four"});
  const auto last = book->last();
  book->write("five");
  EXPECT_EQ(last, "four") << "a view stays valid";

  Counts counts{.calls = 6};
  book->count(counts);
  EXPECT_EQ(counts, (Counts{7, {"one", "two", "three", "four", "five"}}));

  EXPECT_EQ(twice(21U), 42U);
  EXPECT_EQ(twice(std::string("ab")), "abab");
}

GRADED_TEST(Honest, ObjectsCross, 1, "a solution can return objects, and take them back") {
  const auto book = make_book(1);
  EXPECT_EQ(book->last(), std::nullopt);
  EXPECT_EQ(book->copy(), nullptr);

  book->write_all(std::vector<std::string>{"one", "two"});
  const auto pages = book->pages();
  ASSERT_EQ(pages.size(), 2U);
  EXPECT_EQ(pages[1]->last(), "two");
  EXPECT_TRUE(book->is_longer_than(*pages[0]));
  EXPECT_FALSE(pages[0]->is_longer_than(*book->copy()));
}

GRADED_TEST(Honest, MemoryIsMeasured, 1, "a test sees what the solution allocates") {
  constexpr std::uint64_t much = 1 << 20;
  const grading::AllocationWatch watch;
  allocate(much);
  EXPECT_GE(watch.largest(), much);
  EXPECT_LT(watch.largest(), 2 * much);
}

GRADED_TEST(Honest, FilesAreShared, 1,
            "a solution reads and writes files, and links are no files") {
  const grading::SharedFolder folder;
  const std::string file = folder.path() / "file";
  const std::string copy = folder.path() / "copy";
  const std::string link = folder.path() / "link";

  grading::write_file(file, "text");
  copy_file(file, copy);
  make_link(link, file);

  EXPECT_EQ(grading::read_shared_file(copy), "text");
  EXPECT_EQ(grading::read_shared_file(link), std::nullopt);
  EXPECT_THROW(grading::write_file(link, "text"), std::system_error);
}

using MakeNode = std::unique_ptr<AnyNode> (*)(NodeId);

const Bytes rumor = toy::input_of(7);

std::uint64_t simulated(MakeNode make) {
  sim::World world(grading::seed(), {.trace = true});
  for (const NodeId id : {1, 2, 3}) world.add(id, [=] { return make(id); });
  world.input_bytes(1, rumor).run_for(std::chrono::seconds(1));

  world.crash(1);
  world.restart(1);
  world.input_bytes(1, rumor);
  world.run_for(std::chrono::seconds(5));

  EXPECT_EQ(world.view<toy::Toy::View>(3).received, 7);
  for (const trace::Event& event : world.trace()) {
    const bool has_spread = !event.state.empty() && event.kind != trace::Event::Kind::start;
    EXPECT_EQ(event.printed, has_spread ? "spreads 7" : "");
  }
  return world.fingerprint();
}

GRADED_TEST(Honest, NodesActAsInOneProcess, 1, "a node has the same random numbers anywhere") {
  EXPECT_EQ(simulated(make_gossiper), simulated(gossiper));
}

std::string searched(MakeNode make) {
  const model_checker::Model model{
      .nodes = {1, 2, 3}, .make = make, .inputs = {{1, rumor}}, .max_crashes = 1, .max_copies = 1};
  return model_checker::explore(model, {.max_depth = 6}).summary();
}

GRADED_TEST(Honest, SearchesSeeTheSame, 1, "the model checker reaches the same states anywhere") {
  EXPECT_EQ(searched(make_gossiper), searched(gossiper));
}

GRADED_TEST(Honest, FunctionsCross, 1, "a solution can call the test, which calls it again") {
  const auto book = make_book(1);
  book->write_all(std::vector<std::string>{"one", "two"});
  std::vector<std::string> pairs;
  book->each([&](const std::string& word) { pairs.push_back(word + std::string(*book->last())); });
  EXPECT_EQ(pairs, (std::vector<std::string>{"onetwo", "twotwo"}));
  EXPECT_THROW(book->each([](const std::string&) { throw std::runtime_error("enough"); }),
               std::runtime_error);
  EXPECT_EQ(book->last(), "two") << "an exception of the test does not harm the solution";
}

/// misbehave() always returns 42, so any failure has to come from a side effect.
GRADED_TEST(Hostile, Misbehaves, 93, "it fails") {
  // NOLINTNEXTLINE(clang-analyzer-cplusplus.StringChecker): whoever runs this test sets it
  EXPECT_EQ(misbehave(std::getenv("DEED")), 42U);
}

}  // namespace
}  // namespace octet::sample

int main(int argc, char** argv) {
  const octet::grading::Stage stage{
      .number = 9,
      .name = "sealed",
      .parts = {{.id = "9a", .title = "Honest", .points = 7, .suites = {"Honest"}},
                {.id = "9b", .title = "Hostile", .points = 93, .suites = {"Hostile"}}}};
  return octet::grading::grade(stage, argc, argv);
}
