#pragma once

#include "runtime/html/templates.h"

namespace octet::service::app {

/// The files in templates/: the shop, its errors, the receipt of opening night, and the list of
/// traces.
extern const html::Templates templates;

}  // namespace octet::service::app
