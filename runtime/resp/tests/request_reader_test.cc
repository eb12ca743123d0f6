#include "runtime/resp/request_reader.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace octet::resp {
namespace {

const std::string get_x = "*2\r\n$3\r\nGET\r\n$1\r\nx\r\n";

TEST(RequestReader, WordsAreAnyBytes) {
  const std::string word("\0\r\n$1\r\n\xff", 8);
  RequestReader reader;
  reader.feed("*2\r\n$8\r\n" + word + "\r\n$0\r\n\r\n");
  EXPECT_EQ(reader.next(), (Request{word, ""}));
}

TEST(RequestReader, AcceptsAnEmptyRequest) {
  RequestReader reader;
  reader.feed("*0\r\n" + get_x);
  EXPECT_EQ(reader.next(), Request());
  EXPECT_EQ(reader.next(), (Request{"GET", "x"}));
}

TEST(RequestReader, RejectsMalformedRequests) {
  for (const std::string bytes :
       {"GET \"x\r\n", "=x\r\n", "*1\r\n*1\r\n$1\r\nx\r\n", "*1\r\n:5\r\n", "*1\r\n+x\r\n",
        "*1\r\n$-1\r\n", "*-1\r\n", "*x\r\n", "$1\r\nx\r\n", "*1001\r\n", "*2000000000\r\n"}) {
    RequestReader reader;
    reader.feed(get_x + bytes);
    EXPECT_EQ(reader.next(), (Request{"GET", "x"})) << "before " << bytes;
    EXPECT_EQ(reader.next(), std::nullopt) << bytes;
    EXPECT_TRUE(reader.is_broken()) << bytes;
  }
}

/// The input includes empty lines because redis-cli --pipe sends one before its final ECHO.
TEST(RequestReader, ParsesInputSplitAtAnyOffset) {
  const std::string all = "get x\r\n" + get_x + "\r\n\nSET k \"a b\"\n" + get_x;
  const std::vector<Request> expected = {{"get", "x"}, {"GET", "x"},        {},
                                         {},           {"SET", "k", "a b"}, {"GET", "x"}};
  for (std::size_t cut = 0; cut <= all.size(); ++cut) {
    RequestReader reader;
    std::vector<Request> requests;
    for (const std::string& piece : {all.substr(0, cut), all.substr(cut)}) {
      reader.feed(piece);
      while (auto request = reader.next()) requests.push_back(*request);
    }
    EXPECT_EQ(requests, expected) << "cut at " << cut;
  }
}

TEST(RequestReader, ATypedLineHasALimit) {
  RequestReader reader;
  reader.feed("SET x " + std::string(RequestReader::max_line, 'x'));
  EXPECT_EQ(reader.next(), std::nullopt);
  EXPECT_TRUE(reader.is_broken());
}

TEST(RequestReader, LimitsTheTotalRequestSize) {
  RequestReader reader;
  reader.feed("*1000\r\n");
  const std::string word = "$1000000\r\n" + std::string(1'000'000, 'x') + "\r\n";

  for (int i = 0; i < 5; ++i) {
    EXPECT_FALSE(reader.is_broken()) << "after " << i << " words";
    reader.feed(word);
    EXPECT_FALSE(reader.next());
  }
  EXPECT_TRUE(reader.is_broken());
}

TEST(RequestReader, NamesTheLimitAsSoonAsARequestAnnouncesMore) {
  const auto problem_of = [](const std::string& bytes) {
    RequestReader reader;
    reader.feed(bytes);
    EXPECT_EQ(reader.next(), std::nullopt);
    return reader.problem();
  };

  const std::string too_large = "the request exceeds the limit of 4194304 bytes";
  EXPECT_EQ(problem_of("*2\r\n$3\r\nSET\r\n$4194301\r\n"), "");
  EXPECT_EQ(problem_of("*2\r\n$3\r\nSET\r\n$4194302\r\n"), too_large);
  EXPECT_EQ(problem_of("*2\r\n$3\r\nSET\r\n$9000000000000000000\r\n"), too_large);
  EXPECT_EQ(problem_of("*1001\r\n"), "the request exceeds the limit of 1000 words");
}

}  // namespace
}  // namespace octet::resp
