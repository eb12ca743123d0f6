#include <fmt/format.h>

#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/stage8-capstone/proxy/proxy_rig.h"
#include "graders/stage8-capstone/require.h"

/// Lengths, headers and invalid requests.
namespace octet::service::trial {
namespace {

/// Lets an upstream respond with a head alone, and expects that the client gets it.
void expect_head(ProxyProcess& proxy, Wire& client, const std::string& request,
                 const std::string& head) {
  client.send(request);
  proxy.expect_request("/page").send(head);
  client.receive_until("\r\n\r\n");
}

void expect_headers_of_one_connection_to_stop(ProxyProcess& proxy) {
  Wire client(proxy);
  const Request request =
      proxy.ask(client, "/",
                "Connection: x-listed , keep-alive\r\nconnection: X-Secret\r\nX-Secret: 1\r\n"
                "X-Listed: 1\r\nkeep-alive: 5\r\nTE: trailers\r\nUpgrade: h2c\r\nX-List: 1\r\n"
                "X-Names: X-List\r\ntraceparent: mine\r\n");
  for (const char* const gone : {"X-Secret", "X-Listed", "Keep-Alive", "TE", "Upgrade"}) {
    require(!request.header(gone),
            "{} concerns the client's connection alone, but the upstream gets it (8d.5)", gone);
  }
  EXPECT_EQ(request.header("X-List"), "1") << "no Connection header names it (8d.5)";
  EXPECT_EQ(request.header("traceparent"), "mine") << "this proxy traces nothing (8d.5)";
  expect_reply(request, client);

  const Request back = proxy.ask(client, "/back");
  back.send(
      "HTTP/1.1 200 OK\r\nConnection: X-Hop\r\nX-Hop: for the proxy\r\n"
      "Keep-Alive: for the proxy\r\n"
      "Set-Cookie: one=1\r\nSet-Cookie: two=2\r\nContent-Length: 0\r\n\r\n");
  const std::string response = client.receive_until("\r\n\r\n");
  for (const char* const cookie : {"one=1", "two=2"}) {
    EXPECT_NE(response.find(cookie), std::string::npos) << "the client needs both cookies (8d.5)";
  }
  require(response.find("for the proxy") == std::string::npos,
          "X-Hop and Keep-Alive concern the upstream's connection alone, but the client gets one "
          "(8d.5)");
}

/// A client claims that the length of its body concerns only its connection. If the proxy left the
/// length out, the upstream would take the body for another request. The proxy may refuse, too.
void expect_lengths_to_stay(ProxyProcess& proxy) {
  for (const std::string name : {"Content-Length", "Transfer-Encoding"}) {
    const bool is_chunked = name == "Transfer-Encoding";
    Wire client(proxy, {.name = "a client that hides " + name});
    client.send(fmt::format(
        "POST /open HTTP/1.1\r\nHost: notes\r\nConnection: {}\r\n{}: {}\r\n\r\n{}", name, name,
        is_chunked ? "chunked" : "4", is_chunked ? "4\r\nbody\r\n0\r\n\r\n" : "body"));
    const std::vector<Request> requests = proxy.requests();
    if (requests.empty()) {
      expect_response(client, 400);
      continue;
    }
    require(requests[0].header("Content-Length") || requests[0].header("Transfer-Encoding"),
            "the client's Connection header names {}, but the upstream must still get to know "
            "where the body ends (8d.5)",
            name);
    expect_reply(requests[0], client);
  }
}

/// An upstream may ask for the body of a request before it responds.
void expect_announcements_to_pass(ProxyProcess& proxy) {
  Wire client(proxy);
  client.send(
      "POST /upload HTTP/1.1\r\nHost: notes\r\nContent-Length: 4\r\nExpect: 100-continue\r\n\r\n");
  const Request request = proxy.expect_request("/upload");
  request.send("HTTP/1.1 100 Continue\r\n\r\n");
  client.receive_until("\r\n\r\n");
  client.send("body");
  proxy.requests();
  EXPECT_EQ(request.body(), "body") << "(8d.5)";
  request.send("HTTP/1.1 103 Early Hints\r\n\r\n");
  client.receive_until("\r\n\r\n");
  expect_reply(request, client, "thanks");
}

/// A response may end with its connection, and a client may want no further one.
void expect_connections_to_end(ProxyProcess& proxy) {
  Wire last(proxy, {.name = "a client that wants one response"});
  expect_reply(proxy.ask(last, "/last", "Connection: close\r\n"), last);
  last.expect_close();

  Wire client(proxy);
  const Request chunks = proxy.ask(client, "/chunks");
  chunks.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\ndone\r\n0\r\n\r\n");
  EXPECT_NE(expect_response(client, 200).find("done"), std::string::npos) << "(8d.5)";
  const Request endless = proxy.ask(client, "/endless");
  endless.send("HTTP/1.1 200 OK\r\n\r\nall of it");
  proxy.settle();
  endless.close();
  client.receive_until("\r\n\r\n");
  client.expect_close_after("all of it");
}

/// An upstream says that it will close its connection, but has not done so yet.
void expect_no_request_after_a_farewell(ProxyProcess& proxy) {
  Wire client(proxy);
  const Request last = proxy.ask(client, "/last");
  last.send("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 4\r\n\r\ndone");
  EXPECT_EQ(expect_response(client, 200), "done");
  Wire next(proxy);
  const Request request = proxy.ask(next, "/next");
  require(request.connection != last.connection,
          "the upstream has said \"Connection: close\", but the proxy sends the next request on "
          "that connection (8d.2)");
  expect_reply(request, next);
}

GRADED_TEST(
    Proxy, LengthsFollowTheRules, 1,
    "a response without body ends with its head, and headers of one connection stop (8d.5)") {
  ScriptedUpstream upstream("the upstream");
  ProxyProcess proxy({&upstream});
  Wire client(proxy);
  expect_head(proxy, client, "HEAD /page HTTP/1.1\r\nHost: notes\r\n\r\n",
              "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n");
  expect_head(proxy, client, get("/page"), "HTTP/1.1 204 No Content\r\n\r\n");
  expect_head(proxy, client, get("/page"),
              "HTTP/1.1 304 Not Modified\r\nContent-Length: 1000\r\n\r\n");
  proxy.expect_served(client, "/next");
  expect_headers_of_one_connection_to_stop(proxy);
  expect_lengths_to_stay(proxy);
  expect_announcements_to_pass(proxy);
  expect_connections_to_end(proxy);
  expect_no_request_after_a_farewell(proxy);
}

GRADED_TEST(
    Proxy, InvalidRequestsEndHere, 1,
    "a request that is no valid HTTP/1.1 gets 400, reaches no upstream, and disturbs nobody "
    "(8d.11)") {
  ScriptedUpstream upstream("the upstream");
  ProxyProcess proxy({&upstream});
  Wire honest(proxy, {.name = "an honest client"});
  for (const std::string lines :
       {"Content-Length: 4\r\nTransfer-Encoding: chunked\r\n",
        "Content-Length: 4\r\nContent-Length: 5\r\n", "Transfer-Encoding: chunked, identity\r\n",
        "Content-Length: -4\r\n", "Content-Length : 4\r\n", "Host: another\r\n"}) {
    Wire client(proxy, {.name = "a client that sends " + lines.substr(0, lines.find('\r'))});
    client.send("POST /hidden HTTP/1.1\r\nHost: notes\r\n" + lines + "\r\n0\r\n\r\n");
    expect_response(client, 400);
    proxy.expect_no_request("an invalid request must not reach an upstream (8d.11)");
    proxy.expect_served(honest, "/other");
  }
  Wire late(proxy, {.name = "a client with an invalid chunk"});
  late.send("POST /late HTTP/1.1\r\nHost: notes\r\nTransfer-Encoding: chunked\r\n\r\n");
  const Request request = proxy.expect_request("/late");
  late.send("no number\r\n");
  expect_response(late, 400);
  proxy.settle();
  require(request.has_ended(),
          "a request has turned out invalid, so its connection to the upstream must end (8d.11)");
  proxy.expect_served(honest, "/other");
  honest.send("no request\r\n\r\n");
  expect_response(honest, 400);

  Wire last(proxy, {.name = "a client whose response has begun"});
  last.send("POST /last HTTP/1.1\r\nHost: notes\r\nTransfer-Encoding: chunked\r\n\r\n");
  const Request begun = proxy.expect_request("/last");
  begun.send("HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\nhalf");
  last.receive_until("half");
  last.send("no number\r\n");
  proxy.settle();
  begun.close();
  require(last.receive_all().find("HTTP/") == std::string::npos,
          "a response has begun, so no other one may follow, but one comes in its body (8d.1)");
}

}  // namespace
}  // namespace octet::service::trial
