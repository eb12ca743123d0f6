// Runs both primitives with a failure at every write, flush and rename, and with a power failure at
// every point of each such run.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <optional>
#include <system_error>

#include "runtime/read_file.h"
#include "runtime/storage/append_log.h"
#include "runtime/storage/tests/faulty_folder.h"

namespace octet {
namespace {

/// Runs `scenario` without faults, and then with 1 to 3 failures in a row at each of its calls.
void with_every_fault(const std::function<void(FaultyFolder&)>& scenario) {
  const auto run = [&](FaultyFolder::Faults faults) {
    SCOPED_TRACE(testing::Message() << faults.count << " failures from call " << faults.first);
    FaultyFolder folder(faults);
    scenario(folder);
    return folder.calls();
  };

  const std::size_t calls = run({});
  ASSERT_GE(calls, 4U) << "the calls should go through FaultyFolder";
  for (std::size_t first = 0; first < calls && !testing::Test::HasFailure(); ++first) {
    for (std::size_t count = 1; count <= 3; ++count) run({.first = first, .count = count});
  }
}

bool succeeds(const std::function<void()>& action) try {
  action();
  return true;
} catch (const std::system_error&) {
  return false;
}

TEST(Faults, AReplacedFileIsOldOrNewAndThenStaysNew) {
  with_every_fault([](FaultyFolder& folder) {
    FolderImage before;
    for (const std::string& contents : {std::string("first"), std::string(2000, '2')}) {
      const FolderImage after = {{"file", contents}};
      while (!succeeds([&] { replace_file(folder.path() / "file", contents); })) continue;

      for (const FolderImage& image : folder.take_images()) {
        EXPECT_TRUE(image == before || image == after);
      }
      EXPECT_EQ(folder.take_images(), std::set{after});
      EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.path()), {}), 1)
          << "no draft should remain";
      before = after;
    }
  });
}

TEST(Faults, ACreatedFileIsMissingOrComplete) {
  with_every_fault([](FaultyFolder& folder) {
    const FolderImage after = {{"file", std::string(2000, 'x')}};
    const bool is_created =
        succeeds([&] { EXPECT_TRUE(create_file(folder.path() / "file", after.at("file"))); });

    for (const FolderImage& image : folder.take_images())
      EXPECT_TRUE(image.empty() || image == after);
    if (is_created) EXPECT_EQ(folder.take_images(), std::set{after});
  });
}

/// A log in a FaultyFolder, whose user repeats each call until it succeeds.
class RetriedLog {
 public:
  using Records = AppendLog::Records;

  /// `old_record` is the contents of an unversioned file that exists at first.
  RetriedLog(FaultyFolder& folder, const std::string& old_record) : folder_(folder) {
    if (old_record.empty()) return;
    while (!succeeds([&] { replace_file(folder.path() / "log", old_record); })) continue;
    folder.take_images();
    acknowledged_ = {old_record};
  }

  void open() {
    step({acknowledged_}, [&] { log_.emplace(folder_.path() / "log", options()); });
  }

  void append(const Records& records) {
    std::vector<Records> states = {acknowledged_};
    for (const std::string& record : records) {
      states.push_back(states.back());
      states.back().push_back(record);
    }
    step(states, [&] { log_->append(records); });
  }

  void replace(const Records& records) {
    step({acknowledged_, records}, [&] { log_->replace(records); });
  }

 private:
  static AppendLog::Options options() {
    const auto migrate = [](std::string_view old) {
      return old.empty() ? Records() : Records{std::string(old)};
    };
    return {.format = {"test", 1}, .migrate = migrate};
  }

  static Records recover(const FolderImage& image) {
    const TemporaryFolder copy;
    for (const auto& [name, contents] : image) std::ofstream(copy.path() / name) << contents;

    FaultyFolder* const faulty = std::exchange(FaultyFolder::current, nullptr);
    Records records = AppendLog(copy.path() / "log", options()).read();
    FaultyFolder::current = faulty;
    return records;
  }

  /// A crash during `action` may leave any of the `states`, but afterward only the last.
  void step(const std::vector<Records>& states, const std::function<void()>& action) {
    while (!succeeds(action)) EXPECT_TRUE(!log_ || std::ranges::contains(states, log_->read()));
    for (const FolderImage& image : folder_.take_images())
      EXPECT_TRUE(std::ranges::contains(states, recover(image)));

    acknowledged_ = states.back();
    EXPECT_EQ(log_->read(), acknowledged_);
    for (const FolderImage& image : folder_.take_images()) EXPECT_EQ(recover(image), acknowledged_);
  }

  FaultyFolder& folder_;
  std::optional<AppendLog> log_;
  Records acknowledged_;
};

TEST(Faults, ALogKeepsExactlyWhatItAcknowledged) {
  with_every_fault([](FaultyFolder& folder) {
    RetriedLog log(folder, /*old_record=*/"");
    log.open();
    log.append({"one"});
    log.append({"two", std::string(5000, '3'), "four"});
    log.replace({"five"});
    log.append({"six"});
    log.open();
    log.append({"seven"});
  });
}

TEST(Faults, AMigrationLosesNothing) {
  with_every_fault([](FaultyFolder& folder) {
    RetriedLog log(folder, /*old_record=*/std::string(1000, 'o'));
    log.open();
    log.append({"new"});
  });
}

}  // namespace
}  // namespace octet
