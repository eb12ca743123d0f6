#include <gtest/gtest.h>

#include "graders/harness/sandbox/diagnostics/sanitizer_summary.h"
#include "graders/harness/sandbox/memory/poison.h"

namespace octet::grading {
namespace {

TEST(Poison, IsFoundWhateverTheTypeOfTheNumber) {
  for (const std::string number :
       {"12297829382473034410", "12297829382473034417", "-6148914691236517205", "2863311531",
        "-1431655766", "0xaaaaaaaa"}) {
    EXPECT_EQ(poison::find_in("{\"term\":" + number + "}", poison::uninitialized),
              "the number " + number);
  }
}

TEST(Poison, IsFoundInEscapedBytes) {
  EXPECT_NE(poison::find_in(R"(received "ab\x1d\x1d\x1d\x1d")", poison::freed), "");
  EXPECT_NE(poison::find_in(R"("\u001d\u001d\u001d\u001d")", poison::freed), "");
}

TEST(Poison, IsNotFoundInOrdinaryValues) {
  const char* const text = R"(-1 0 9223372036854775808 92863311530 2863311530x "\xa9\xaa\xab" -)";
  EXPECT_EQ(poison::find_in(text, poison::uninitialized), "");
}

TEST(SanitizerSummary, NamesTheSolutionsLineInEachStack) {
  const std::string text = R"(==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x50
READ of size 4 at 0x50 thread T0
    #0 0x1 in memcpy (/octet/grader+0x1)
    #1 0x2 in next() /octet/stage1-sockets/starter/echo/frame_codec.cc:60
    #2 0x3 in echo() /octet/stage1-sockets/starter/echo/echo_server.cc:19

freed by thread T0 here:
    #0 0x4 in release() /octet/stage1-sockets/starter/echo/frame_codec.cc:66

previously allocated by thread T0 here:
    #0 0x5 in malloc (/octet/grader+0x5)
)";
  EXPECT_EQ(summarize_sanitizer_report(text),
            "heap-use-after-free\n"
            "  used at stage1-sockets/starter/echo/frame_codec.cc:60\n"
            "  freed at stage1-sockets/starter/echo/frame_codec.cc:66");
}

TEST(SanitizerSummary, LeadsFromUndefinedBehaviorInTheLibraryToTheSolution) {
  const std::string text = R"(/usr/include/deque:431:34: runtime error: load of misaligned address
    #0 0x1 in std::deque<int>::erase() /usr/include/deque:431:34
    #1 0x2 in dispatch() /octet/stage8-capstone/starter/overload/queue.cc:40:12
)";
  EXPECT_EQ(summarize_sanitizer_report(text),
            "runtime error: load of misaligned address\n"
            "  used at stage8-capstone/starter/overload/queue.cc:40");
}

}  // namespace
}  // namespace octet::grading
