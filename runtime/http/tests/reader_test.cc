#include "runtime/http/reader.h"

#include <gtest/gtest.h>

namespace octet::http {
namespace {

/// Feeds `piece` bytes at a time until the message is complete, and returns the number consumed.
std::size_t feed(Reader& reader, std::string_view bytes, std::size_t piece) {
  std::size_t taken = 0;
  while (taken < bytes.size() && !reader.is_complete() && !reader.is_broken()) {
    taken += reader.feed(bytes.substr(taken, piece));
  }
  return taken;
}

TEST(HttpReader, FindsMessagesHoweverTheyAreCut) {
  const std::string first =
      "POST /notes?q=1 HTTP/1.1\r\nHost: a\r\nEmpty:\r\nContent-Length: 5\r\n\r\nhello";
  const std::string second =
      "PUT / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\nTrailer: "
      "x\r\n\r\n";
  const std::string third = "GET /next HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
  const std::string all = first + second + third;

  for (std::size_t piece = 1; piece <= all.size(); ++piece) {
    Reader reader(Kind::requests);
    ASSERT_EQ(feed(reader, all, piece), first.size()) << piece;
    EXPECT_EQ(reader.head().method, "POST");
    EXPECT_EQ(reader.head().target, "/notes?q=1");
    ASSERT_EQ(reader.head().headers.size(), 3u);
    EXPECT_EQ(*reader.head().find("host"), "a");
    EXPECT_EQ(*reader.head().find("EMPTY"), "");
    EXPECT_TRUE(reader.head().keeps_alive);

    reader.next();
    const std::string_view rest = std::string_view(all).substr(first.size());
    ASSERT_EQ(feed(reader, rest, piece), second.size()) << piece;
    EXPECT_EQ(reader.head().headers.size(), 2u);

    reader.next();
    ASSERT_EQ(feed(reader, rest.substr(second.size()), piece), third.size()) << piece;
    EXPECT_FALSE(reader.head().keeps_alive);
  }
}

TEST(HttpReader, DecodesChunkedBodies) {
  const std::string message =
      "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n"
      "3;x=y\r\nabc\r\n2\r\n\r\n\r\n0\r\nTrailer: x\r\n\r\n";
  for (std::size_t piece = 1; piece <= message.size(); ++piece) {
    Reader reader(Kind::requests);
    std::string content;
    for (std::size_t taken = 0; !reader.is_complete();) {
      taken += reader.feed(std::string_view(message).substr(taken, piece), &content);
      ASSERT_FALSE(reader.is_broken());
    }
    EXPECT_EQ(content, "abc\r\n") << piece;
  }
}

TEST(HttpReader, PausesAfterTheHead) {
  Reader reader(Kind::responses);
  const std::string head = "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n";
  EXPECT_EQ(reader.feed(head + "abc"), head.size());
  EXPECT_TRUE(reader.has_head());
  EXPECT_FALSE(reader.is_complete());
  EXPECT_EQ(reader.feed("abcHTTP"), 3u);
  EXPECT_TRUE(reader.is_complete());
}

TEST(HttpReader, KnowsResponsesWithoutBodyOrLength) {
  Reader reader(Kind::responses);
  reader.next(/*has_no_body=*/true);
  reader.feed("HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n");
  EXPECT_TRUE(reader.is_complete());

  reader.next();
  reader.feed("HTTP/1.1 204 No Content\r\n\r\n");
  EXPECT_TRUE(reader.is_complete());

  reader.next();
  reader.feed("HTTP/1.1 304 Not Modified\r\nContent-Length: 100\r\n\r\n");  // no body follows
  EXPECT_TRUE(reader.is_complete());

  reader.next();
  reader.feed("HTTP/1.1 200 OK\r\n\r\n");
  EXPECT_FALSE(reader.is_complete());
  EXPECT_TRUE(reader.head().ends_with_connection);
  reader.feed("to the end");
  reader.end();
  EXPECT_TRUE(reader.is_complete());
}

/// Whether a reader rejects these bytes. Also checks that every piece size gives the same result.
bool is_refused(std::string_view bytes, Kind kind = Kind::requests) {
  std::size_t refusals = 0;
  for (std::size_t piece = 1; piece <= bytes.size(); ++piece) {
    Reader reader(kind);
    feed(reader, bytes, piece);
    refusals += reader.is_broken();
  }
  EXPECT_TRUE(refusals == 0 || refusals == bytes.size())
      << "the result depends on the piece size: " << bytes;
  return refusals > 0;
}

bool refuses_head(const std::string& lines) {
  return is_refused("POST / HTTP/1.1\r\nHost: a\r\n" + lines + "\r\n");
}

bool refuses_chunks(const std::string& body) {
  return is_refused("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n" + body);
}

TEST(HttpReader, RefusesUnclearLengths) {
  EXPECT_TRUE(refuses_head("Content-Length: 3\r\nContent-Length: 4\r\n"));
  EXPECT_TRUE(refuses_head("Content-Length: 3\r\nTransfer-Encoding: chunked\r\n"));
  EXPECT_TRUE(refuses_head("Transfer-Encoding: chunked\r\nContent-Length: 3\r\n"));
  EXPECT_TRUE(refuses_head("Transfer-Encoding: chunked, identity\r\n"));
  EXPECT_TRUE(refuses_head("Transfer-Encoding: xchunked\r\n"));
  EXPECT_FALSE(refuses_head("Transfer-Encoding: gzip, chunked\r\n"));
  for (const char* const length : {"-5", "+5", "5 5", "5, 6", "0x5", "", "18446744073709551616"}) {
    EXPECT_TRUE(refuses_head("Content-Length: " + std::string(length) + "\r\n")) << length;
  }
  EXPECT_TRUE(is_refused("POST / HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"));
}

TEST(HttpReader, RejectsAmbiguousHeaderLines) {
  EXPECT_TRUE(refuses_head("Content-Length : 3\r\n"));
  EXPECT_TRUE(refuses_head("A: 1\r\n Content-Length: 3\r\n"));
  EXPECT_TRUE(refuses_head("A: 1\nB: 2\r\n"));
  EXPECT_TRUE(refuses_head("A: 1\rB: 2\r\n"));
  EXPECT_TRUE(is_refused("GET / HTTP/1.1\r\n Host: a\r\n\r\n"));
  EXPECT_TRUE(is_refused("HTTP/1.1 200 OK\r\nA: 1\r\n 2\r\n\r\n", Kind::responses));
  EXPECT_FALSE(refuses_head("A: 1 2\r\n"));
}

TEST(HttpReader, RefusesUnclearChunks) {
  EXPECT_FALSE(refuses_chunks("3;name=value\r\nabc\r\n0\r\n\r\n"));
  EXPECT_FALSE(refuses_chunks("3\r\n \r\n\r\n0\r\n\r\n"));
  EXPECT_TRUE(refuses_chunks("3;name\nvalue\r\nabc\r\n0\r\n\r\n"));
  EXPECT_TRUE(refuses_chunks("3\r\nabcXX0\r\n\r\n"));
  EXPECT_TRUE(refuses_chunks("-3\r\nabc\r\n0\r\n\r\n"));
  EXPECT_TRUE(refuses_chunks("10000000000000003\r\nabc\r\n0\r\n\r\n"));
}

TEST(HttpReader, RejectsMalformedAndUnsupportedRequests) {
  EXPECT_TRUE(is_refused("no request\r\n\r\n"));
  EXPECT_TRUE(is_refused("GET / HTTP/2.0\r\nHost: a\r\n\r\n"));
  EXPECT_TRUE(is_refused("GET / HTTP/1.1\r\n\r\n"));
  EXPECT_TRUE(refuses_head("Host: b\r\n"));
  EXPECT_TRUE(is_refused("CONNECT a:443 HTTP/1.1\r\nHost: a:443\r\n\r\n"));
  EXPECT_FALSE(is_refused("GET / HTTP/1.0\r\n\r\n"));
}

TEST(HttpReader, TrimsValues) {
  Reader reader(Kind::requests);
  reader.feed("GET / HTTP/1.1\r\nHost: \t a b \t\r\nBlank:  \r\n\r\n");
  EXPECT_EQ(*reader.head().find("Host"), "a b");
  EXPECT_EQ(*reader.head().find("Blank"), "");
}

TEST(HttpReader, SplitsAnAbsoluteTarget) {
  const auto host_and_target = [](const std::string& target) {
    Reader reader(Kind::requests);
    reader.feed("GET " + target + " HTTP/1.1\r\nHost: given\r\n\r\n");
    if (reader.is_broken()) return std::string("refused");
    return std::string(*reader.head().find("Host")) + " " + std::string(reader.head().target);
  };

  EXPECT_EQ(host_and_target("http://shop:80/a?b"), "shop:80 /a?b");
  EXPECT_EQ(host_and_target("HTTPS://shop"), "shop /");
  EXPECT_EQ(host_and_target("http://shop?b=/"), "shop /?b=/");
  EXPECT_EQ(host_and_target("/a?from=http://shop/"), "given /a?from=http://shop/");
  EXPECT_EQ(host_and_target("http://ann@shop/"), "refused");
  EXPECT_EQ(host_and_target("http:///a"), "refused");
}

TEST(HttpReader, LimitsTheHead) {
  const std::string head = "GET / HTTP/1.1\r\nHost: a\r\nA: " + std::string(68, 'x') + "\r\n\r\n";
  ASSERT_EQ(head.size(), 100u);
  for (const std::size_t piece : {1, 7, 100}) {
    Reader enough(Kind::requests, 100);
    feed(enough, head, piece);
    EXPECT_TRUE(enough.is_complete());

    Reader less(Kind::requests, 99);
    feed(less, head, piece);
    EXPECT_TRUE(less.is_broken());
    EXPECT_TRUE(less.is_head_too_long());
  }
}

}  // namespace
}  // namespace octet::http
