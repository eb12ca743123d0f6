#pragma once

#include <string>

#include "runtime/http/message.h"

namespace octet::service::app {

/// Returns a page that completes the sentence "We can't show that page:" with `reason`.
std::string error_page(const std::string& reason);

/// If a browser has asked for a page and `response` is an error in JSON or plain text, turns it
/// into such a page. Any other response is returned unchanged.
http::Response with_error_page(const http::Request& request, http::Response response);

}  // namespace octet::service::app
