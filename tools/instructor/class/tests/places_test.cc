#include <fmt/format.h>
#include <gtest/gtest.h>

#include <set>

#include "runtime/random.h"
#include "tools/instructor/class/tests/fixture.h"

namespace octet::classroom {
namespace {

constexpr auto untouched = "// starter\n";

Attempt read_anns_folder(const Fixture& fixture) {
  return read_folder(fixture.stage(), fixture.path("class/ann"));
}

TEST(Places, ABackupAddsNoFilesToTheSolution) {
  const Fixture fixture;
  fixture.hand_in("ann/stage1-x/starter/echo/codec.cc", "int now;");
  fixture.hand_in("ann/backup/starter/echo/codec.cc", "int before;");
  fixture.hand_in("ann/backup/starter/echo/deleted.cc", "int now;");

  const Attempt attempt = read_anns_folder(fixture);
  EXPECT_EQ(attempt.files, (lab::SolutionFiles{{source, "int now;"}}));
  EXPECT_HAS(attempt.remarks, "backup/starter/ is not used, because stage1-x/starter/ is");
}

TEST(Places, OurReleasedSolutionIsNotHerWork) {
  const Fixture fixture;
  fixture.hand_in("ann/stage1-x/starter/echo/codec.cc", untouched);
  fixture.hand_in("ann/stage1-x/reference/echo/codec.cc", "int ours;");
  EXPECT_EQ(read_anns_folder(fixture).problem, "all files of this stage are as in the starter");
}

/// Scatters copies of the starter, some of them edited, around one documented place.
void try_random_layout(Random& random) {
  const fs::path documented_places[] = {"stage1-x/starter", "starter", ""};
  const fs::path elsewhere[] = {"a/starter", "backup/starter", "old/stage1-x/starter",
                                "zz/deep/er/starter"};
  const Fixture fixture;
  const fs::path top = random.below(2) == 0 ? "ann" : "ann/octet-main";
  const fs::path documented = top / documented_places[random.below(std::size(documented_places))];

  const bool has_work = random.below(2) == 0;
  fixture.hand_in(documented / source, has_work ? "int documented;" : "// only a comment");

  std::set<std::string> other_work;
  const auto maybe_copy = [&](const fs::path& place) {
    const auto version = random.below(6);
    if (version > 2) return;
    const std::string text = version == 0 ? untouched : fmt::format("int version{};", version);
    fixture.hand_in(place / source, text);
    if (version > 0) other_work.insert(text);
  };
  for (const fs::path& place : elsewhere) maybe_copy(top / place);
  if (documented.filename() == "starter") maybe_copy(documented / "copy");

  const Attempt attempt = read_anns_folder(fixture);
  if (has_work) {
    EXPECT_EQ(attempt.files.at(source), "int documented;");
  } else if (other_work.size() == 1) {
    EXPECT_EQ(attempt.files.at(source), *other_work.begin());
  }
  const bool asks_the_staff = !has_work && other_work.size() > 1;
  EXPECT_EQ(attempt.files.empty(), asks_the_staff) << attempt.problem;
}

TEST(Places, RandomLayoutsAgreeWithTheGuide) {
  for (std::uint64_t seed = 1; seed <= 300 && !HasFailure(); ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    Random random(seed, "places");
    try_random_layout(random);
  }
}

}  // namespace
}  // namespace octet::classroom
