#include <fmt/format.h>

#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_fixture.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/http/reader.h"

/// Tests how a proxy handles message framing, headers and invalid requests.
namespace octet::service::grader {
namespace {

/// A request method and the upstream's response, whose body is sent in pieces.
struct Exchange {
  std::string method;
  std::string head;  // response head, without the HTTP version
  std::vector<std::string> body = {};
};

/// Checks that each piece reaches the client before sending the next.
void expect_to_pass(ProxyProcess& proxy, Wire& client, const Exchange& exchange, bool is_last) {
  client.send(fmt::format("{} /a%20b?c=D HTTP/1.1\r\nHost: notes\r\n{}\r\n", exchange.method,
                          is_last ? "connection: X-Hop, Close\r\n" : ""));
  const Request request = proxy.expect_request("/a%20b?c=D");
  EXPECT_TRUE(request.head.starts_with(exchange.method))
      << "the method must reach the upstream unchanged" << cite("8d.5");
  EXPECT_EQ(request.header("Host"), "notes")
      << "the Host header must reach the upstream unchanged" << cite("8d.5");

  std::string head;
  for (const std::string& each : {std::string("103 Hints\r\n"), exchange.head}) {
    request.send("HTTP/1.1 " + each + "\r\n");
    head = client.receive_until("\r\n\r\n");
    constexpr std::size_t status_digits = 3;
    EXPECT_EQ(head.substr(std::string_view("HTTP/1.1 ").size(), status_digits),
              each.substr(0, status_digits))
        << "the status must reach the client unchanged" << cite("8d.5");
  }
  EXPECT_EQ(head.find(": 1000\r\n") != head.npos, exchange.head.find(": 1000\r\n") != head.npos)
      << "a response without a body keeps its Content-Length" << cite("8d.5");

  // Each piece is either the last chunk or contains a marker such as "x1".
  for (const std::string& piece : exchange.body) {
    request.send(piece);
    client.receive_until(piece.starts_with("0") ? "\r\n\r\n" : piece.substr(piece.find('x'), 2));
  }

  if (is_last) {
    client.expect_close();
    return;
  }
  proxy.expect_no_request("the only request has already been answered" + cite("8d.1"));
  require(exchange.method == "POST" || !request.is_closed(), cite("8d.2"),
          "the proxy must keep the upstream connection open for reuse after a complete response, "
          "but it closed the connection");
}

GRADED_TEST(
    Proxy, LengthsFollowTheRules, 3,
    "responses pass through intact, whether they have a length, are chunked, or have no body" +
        cite("8d.5")) {
  ProxyWith<OneUpstream> proxy;
  const std::string chunked = "Transfer-Encoding: chunked\r\n";
  Wire client(proxy);
  for (const Exchange& exchange : std::vector<Exchange>{
           {"HEAD", "200 OK\r\nContent-Length: 1000\r\n"},
           {"HEAD", "404 Not Found\r\n" + chunked},
           {"DELETE", "204 No Content\r\n"},
           {"GET", "304 Not Modified\r\nContent-Length: 1000\r\n"},
           {"GET", "404 Not Found\r\nContent-Length: 4\r\n", {"x1", "x2"}},
           {"POST", "503 Busy\r\nContent-Length: 2\r\n", {"x1"}},
           {"GET", "201 Created\r\n" + chunked, {"4\r\nx1", "x2\r\n", "0\r\n\r\n"}}}) {
    Wire last(proxy, {.name = "a client that wants one response"});
    expect_to_pass(proxy, last, exchange, /*is_last=*/true);
    expect_to_pass(proxy, client, exchange, /*is_last=*/false);
  }

  proxy.expect_served(client, "/next");
}

/// We send the same headers in both directions, with values indicating whether the proxy must
/// remove ("stops") or forward ("stays") each one.
GRADED_TEST(Proxy, HopByHopHeadersAreRemoved, 1,
            "hop-by-hop headers are removed in both directions, while all others pass through" +
                cite("8d.5")) {
  ProxyWith<OneUpstream> proxy;
  const std::string lines =
      "X-First: stops\r\nConnection: x-listed , X-First, \tX-Token-Id\t,keep-alive\r\n"
      "connection: X-Secret\r\nX-Secret: stops\r\nX-Listed: stops\r\nX-Listed: stops\r\n"
      "X-Token-Id: stops\r\nte: stops\r\nUPGRADE: stops\r\nX-Token: stays-0\r\nTest: stays-1\r\n"
      "X-Secrets: stays-2\r\nUpgrade-Insecure-Requests: stays-3\r\nX-Names: X-Token, stays-4\r\n"
      "Set-Cookie: stays-5\r\nSet-Cookie: stays-6\r\ntraceparent: stays-7\r\nId: stays-8\r\n";

  const auto expect = [](const std::string& head, const char* who, int end_to_end_count) {
    for (const char* const gone : {"stops", "x-listed ,", ": X-Secret"}) {
      require(head.find(gone) == head.npos, cite("8d.5"), "{} receives a hop-by-hop header:\n{}",
              who, head);
    }
    for (int i = 0; i < end_to_end_count; ++i) {
      require(
          head.find(fmt::format("stays-{}", i)) != head.npos, cite("8d.5"),
          "{} must receive the end-to-end header containing \"stays-{}\", but it is missing:\n{}",
          who, i, head);
    }
  };

  Wire client(proxy);
  for (const auto& [sent, end_to_end_count] :
       {std::pair(lines, 9), {"X-Secret: stays-0\r\nKeep-Alive: stops\r\n", 1}}) {
    const Request request = proxy.forward_get(client, "/", sent);
    expect(request.head, "the upstream", end_to_end_count);
    for (const char* const status : {"103 Early Hints", "204 No Content"}) {
      request.send(fmt::format("HTTP/1.1 {}\r\n{}\r\n", status, sent));
      expect(client.receive_until("\r\n\r\n"), "the client", end_to_end_count);
    }
  }
}

/// Attempts request smuggling by declaring the framing header hop-by-hop, since without that header
/// the upstream would parse the body as another request. Rejecting the request with 400 is also
/// acceptable.
GRADED_TEST(
    Proxy, LengthHeadersCannotBeHidden, 1,
    "naming Content-Length or Transfer-Encoding in Connection does not strip it from a message" +
        cite("8d.5")) {
  ProxyWith<OneUpstream> proxy;
  for (const std::string name :
       {"Content-Length", "Transfer-Encoding", "content-length", "TRANSFER-ENCODING"}) {
    const bool is_chunked = name.starts_with('T');
    Wire client(proxy, {.name = "a client that hides " + name});

    const std::string rest =
        fmt::format("Connection: {0}\r\n{0}: {1}", name,
                    is_chunked ? "chunked\r\n\r\n4\r\nbody\r\n0\r\n\r\n" : "4\r\n\r\nbody");
    client.send("POST /open HTTP/1.1\r\nHost: notes\r\n" + rest);

    const std::vector<Request> requests = proxy.requests();
    if (requests.empty()) {
      expect_response(client, 400);
      continue;
    }
    require(requests[0].header("Content-Length") || requests[0].header("Transfer-Encoding"),
            cite("8d.5"),
            "the client's Connection header names {}, but the upstream must still be told where "
            "the body ends",
            name);

    requests[0].body().clear();
    requests[0].send(fmt::format("HTTP/1.1 200 OK\r\n{}", rest));
    EXPECT_NE(expect_response(client, 200).find("body"), std::string::npos)
        << "the client must get the body of the response" << cite("8d.5");
  }
}

GRADED_TEST(Proxy, InterimResponsesPassThrough, 1,
            "100 Continue and 103 Early Hints reach the client ahead of the final response" +
                cite("8d.5")) {
  ProxyWith<OneUpstream> proxy;
  Wire client(proxy);
  client.send(
      "POST /upload HTTP/1.1\r\nHost: notes\r\nContent-Length: 4\r\nExpect: 100-continue\r\n\r\n");
  const Request request = proxy.expect_request("/upload");

  request.send("HTTP/1.1 100 Continue\r\n\r\n");
  client.receive_until("\r\n\r\n");
  client.send("body");
  proxy.requests();
  EXPECT_EQ(request.body(), "body")
      << "the upstream must get the body after 100 Continue" << cite("8d.5");

  request.send("HTTP/1.1 103 Early Hints\r\n\r\n");
  client.receive_until("\r\n\r\n");
  proxy.requests();  // lets a proxy that took this for the final response finish reacting
  expect_reply(request, client, "thanks");
}

GRADED_TEST(Proxy, ClientConnectionsCloseWhenTheyMust, 1,
            "the client's connection closes after an HTTP/1.0 request or a response that is "
            "delimited by a close" +
                cite("8d.5")) {
  ProxyWith<OneUpstream> proxy;
  for (const char* const line : {"", "Connection: keep-alive\r\n"}) {
    Wire old(proxy, {.name = "an HTTP/1.0 client"});
    old.send(fmt::format("GET / HTTP/1.0\r\nHost: notes\r\n{}\r\n", line));
    for (const Request& request : proxy.requests(1)) request.reply("done");

    http::Reader reader(http::Kind::responses);
    reader.feed(old.receive_until("done"));
    const std::string_view* const connection = reader.head().find("Connection");
    if (*line == '\0' || connection == nullptr || !http::is_same(*connection, "keep-alive")) {
      old.expect_close();
    }
  }

  Wire client(proxy);
  const Request close_delimited = proxy.forward_get(client, "/endless");
  close_delimited.send("HTTP/1.1 200 OK\r\n\r\nall of it");
  proxy.settle();
  close_delimited.close();
  client.receive_until("\r\n\r\n");
  client.expect_close_after("all of it");
}

/// The upstream announces that it will close the connection, but has not done so yet.
GRADED_TEST(Proxy, AClosingConnectionIsNotReused, 1,
            "an upstream connection is not reused after a response with Connection: close" +
                cite("8d.2")) {
  ProxyWith<OneUpstream> proxy;
  for (const char* const close_header : {"Connection: close", "connection: X-Hop, Close"}) {
    Wire client(proxy);
    const Request last = proxy.forward_get(client, "/last");
    last.send(fmt::format("HTTP/1.1 200 OK\r\n{}\r\nContent-Length: 4\r\n\r\ndone", close_header));
    EXPECT_EQ(expect_response(client, 200), "done")
        << "the client must get the whole body before a connection closes" << cite("8d.5");
    Wire next(proxy);
    require(proxy.expect_served(next, "/next").connection != last.connection, cite("8d.2"),
            "the upstream has said \"{}\", but the proxy sends the next request on that connection",
            close_header);
  }
}

GRADED_TEST(Proxy, InvalidRequestsAreRejected, 2,
            "a request with an invalid head gets 400, reaches no upstream, and does not affect "
            "other requests" +
                cite("8d.11")) {
  ProxyWith<OneUpstream> proxy;
  Wire honest(proxy, {.name = "an honest client"});
  for (const std::string lines :
       {"Content-Length: 4\r\nTransfer-Encoding: chunked\r\n",
        "Content-Length: 4\r\nContent-Length: 5\r\n", "Transfer-Encoding: chunked, identity\r\n",
        "Content-Length: -4\r\n", "Content-Length : 4\r\n", "Host: another\r\n"}) {
    Wire client(proxy, {.name = "a client that sends " + lines.substr(0, lines.find('\r'))});
    client.send("POST /hidden HTTP/1.1\r\nHost: notes\r\n" + lines + "\r\n0\r\n\r\n" +
                get("/behind"));
    expect_response(client, 400);
    proxy.expect_no_request("an invalid request must not reach an upstream" + cite("8d.11"));
    proxy.expect_served(honest, "/other");
  }

  honest.send(get("/valid") + "no request\r\n\r\n");
  expect_reply(proxy.expect_request("/valid"), honest);
  expect_response(honest, 400);
}

GRADED_TEST(Proxy, AnInvalidChunkEndsTheRequest, 1,
            "an invalid chunk ends the request with 400, unless its response has already started" +
                cite("8d.1", "8d.11")) {
  ProxyWith<OneUpstream> proxy;
  Wire late(proxy, {.name = "a client with an invalid chunk"});
  late.send("POST /late HTTP/1.1\r\nHost: notes\r\nTransfer-Encoding: chunked\r\n\r\n");
  const Request request = proxy.expect_request("/late");

  late.send("no number\r\n");
  expect_response(late, 400);
  proxy.settle();
  require(request.is_closed(), cite("8d.11"),
          "a request has turned out invalid, so its connection to the upstream must end");

  // Once the response has begun, it is too late for a 400.
  Wire last(proxy, {.name = "a client whose response has begun"});
  last.send("POST /last HTTP/1.1\r\nHost: notes\r\nTransfer-Encoding: chunked\r\n\r\n");
  const Request begun = proxy.expect_request("/last");
  begun.send("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\nhalf");
  last.receive_until("half");
  last.send("no number\r\n");
  proxy.settle();
  begun.close();
  require(last.receive_all().find("HTTP/") == std::string::npos, cite("8d.1"),
          "the proxy sent a second response in the middle of the first response's body");
}

}  // namespace
}  // namespace octet::service::grader
