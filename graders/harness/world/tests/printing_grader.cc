// A grader whose solutions print.
#include <cstdio>
#include <iostream>

#include "graders/harness/graded_test.h"
#include "graders/harness/runner/grade.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/simulate.h"
#include "runtime/check.h"
#include "runtime/print.h"
#include "runtime/strong_number.h"
#include "runtime/tests/toy.h"

namespace octet::grading {

enum class Round : std::uint64_t {};

namespace {

void print_in_every_way(toy::Toy&, int number, toy::Context& ctx) {
  static int calls = 0;
  Round round{};
  std::ios::sync_with_stdio(false);
  std::printf("a%d ", number);
  std::cerr << ctx.id() << ' ' << ++round << ' ';
  std::cout << toy::Say{2} << std::optional(round++);
  fmt::print(" {}{:>3} {}\n", ctx.id(), round, toy::Say{3});
  std::fprintf(stderr, "\x1b call %d", ++calls);  // differs from run to run
  ctx.send(2, toy::Say{number});
}

void play(const toy::Toy::Script& script, bool passes) {
  simulate({.runs = 3}, [&](sim::World& world) {
    toy::add_toys(world, script);
    world.run_for(std::chrono::seconds(2));
    world.input(1, toy::Protocol::Input(toy::Do{1})).run_for(std::chrono::seconds(1));
    if (!passes) fail("it fails");
  });
}

GRADED_TEST(Prints, Passes, 40, "prints change no run") {
  play({.on_do = print_in_every_way}, /*passes=*/true);
}

GRADED_TEST(Prints, Fails, 10, "prints belong to their event") {
  play({.on_do = print_in_every_way}, /*passes=*/false);
}

GRADED_TEST(Prints, ModelCheck, 10, "even in the model checker") {
  model_checker::Model model = toy::toys({.on_do = print_in_every_way});
  model.invariant("toy 2 receives nothing", [](const model_checker::Snapshot& at) {
    return at.view<toy::Toy::View>(2)->received == 0 ? "" : "toy 2 received it";
  });
  model_check(model);
}

GRADED_TEST(Prints, Aborts, 10, "a crash loses nothing") {
  const auto abort = [](toy::Toy&, int number, toy::Context&) {
    std::cout << "last words\n";
    OCTET_CHECK(number == 0, "the reason");
  };
  play({.on_do = abort}, /*passes=*/true);
}

GRADED_TEST(Prints, Floods, 10, "a report keeps the end") {
  const auto flood = [](toy::Toy&, int, toy::Context&) {
    for (int line = 1; line <= 10'000; ++line) std::printf("line %d\n", line);
  };
  play({.on_do = flood}, /*passes=*/false);
}

GRADED_TEST(Prints, WithoutASimulator, 10, "any amount is allowed") {
  const std::string megabyte(1 << 20, 'x');
  for (int i = 0; i < 70; ++i) std::cerr << megabyte << '\n';
  std::printf("the end");
}

GRADED_TEST(Prints, ForgottenField, 10, "a report names the member") {
  const auto keep = [](toy::Toy& toy, int number, toy::Context&) { toy.secret = number; };
  model_check(toy::toys({.on_do = keep}));
}

GRADED_TEST(My, Prints, 10, "handlers don't erase what the test has printed") {
  std::puts("before");
  play({.on_do = print_in_every_way}, /*passes=*/true);
  std::puts("after");
}

}  // namespace
}  // namespace octet::grading

int main(int argc, char** argv) {
  const octet::grading::Stage stage{
      .number = 9,
      .name = "prints",
      .parts = {{.id = "9a", .title = "Prints", .points = 100, .suites = {"Prints", "My"}}}};
  return grade(stage, argc, argv);
}
