#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "graders/harness/tests/evil_run.h"
#include "runtime/trace/json_lines.h"
#include "runtime/trace/text.h"

namespace octet::grading {
namespace {

using testing::IsSubstring;

const std::string every_way = R"(a1 1 1 Say{"number":2}1 1  2 Say{"number":3})";

nlohmann::json result_of_printing(const std::string& name, std::vector<std::string> options = {}) {
  const TemporaryFolder folder;
  options.insert(options.end(), {"--test", "Prints." + name, "--json", folder.file("json")});
  EvilRun(options, PRINTING_GRADER).wait();
  return tests_in(folder.file("json")).at("Prints." + name);
}

TEST(Prints, AppearBelowTheirEvent) {
  for (const std::string name : {"Fails", "ModelCheck"}) {
    const TemporaryFolder folder;
    const auto result = result_of_printing(name, {"--traces", folder.file("")});
    EXPECT_EQ(result["printed"], "") << "prints from the other runs should be discarded";

    std::ifstream file(folder.file(trace::file_name("Prints." + name, 1)));
    std::ostringstream replay;
    write_text(replay, trace::read_json_lines(file));
    for (const std::string& text : {result.value("output", ""), replay.str()}) {
      EXPECT_PRED_FORMAT2(IsSubstring, "| " + every_way + "\n", text);
      EXPECT_PRED_FORMAT2(IsSubstring, "| \\x1b call", text);
      EXPECT_LT(std::min(text.find("is asked Do"), text.find("gets input Do")),
                text.find(every_way));
      EXPECT_LT(text.rfind(every_way), text.find("gets Say"));
    }
  }
}

TEST(Prints, OfAPassingTestAppearOnlyOnRequest) {
  for (const auto& [name, line] : {std::pair("Passes", "2.000000 s  node 1: " + every_way),
                                   {"WithoutASimulator", "...\nthe end\n"}}) {
    const auto result = result_of_printing(name);
    EXPECT_EQ(result["passed"], true);
    EXPECT_EQ(result["printed"], "");
    EXPECT_PRED_FORMAT2(IsSubstring, line,
                        result_of_printing(name, {"--prints"}).value("printed", ""));
  }
}

TEST(Prints, OfAStudentsOwnTestSurroundThoseOfItsHandlers) {
  const TemporaryFolder folder;
  EvilRun({"--test", "My.Prints", "--prints", "--json", folder.file("json")}, PRINTING_GRADER)
      .wait();
  const std::string printed = tests_in(folder.file("json")).at("My.Prints").at("printed");
  EXPECT_TRUE(printed.starts_with("before\n") && printed.ends_with("after\n")) << printed;
  EXPECT_PRED_FORMAT2(IsSubstring, every_way, printed);
}

TEST(Prints, SurviveACrash) {
  const auto result = result_of_printing("Aborts");
  EXPECT_EQ(result["printed"], "last words\n");
  EXPECT_PRED_FORMAT2(IsSubstring, "the reason", result["messages"].dump());
}

TEST(Prints, AreBounded) {
  const std::string output = result_of_printing("Floods")["output"];
  EXPECT_PRED_FORMAT2(IsSubstring, "| line 10000\n", output);
  EXPECT_LT(output.size(), 2'000U);
}

TEST(ForgottenField, IsNamedWithItsLine) {
  const std::string own = "toy.h:7: add secret";
  const auto result = result_of_printing(
      "ForgottenField", {"--unlisted=ToyLog:add entries", "--unlisted=Toy:" + own});
  EXPECT_EQ(result["messages"][0].get<std::string>().substr(0, own.size()), own);
}

}  // namespace
}  // namespace octet::grading
