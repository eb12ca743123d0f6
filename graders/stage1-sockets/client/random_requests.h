#pragma once

namespace octet::sockets::grader {

/// Makes requests with a small `max_waiting`, while replies, timeouts and ends of connections come
/// in random order. Fails the test unless each event ends exactly the requests that it should end.
void expect_random_requests_to_end_correctly();

}  // namespace octet::sockets::grader
