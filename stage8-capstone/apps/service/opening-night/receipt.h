#pragma once

#include <string>

#include "stage8-capstone/apps/service/opening-night/record.h"

namespace octet::service::app::night {

/// Returns a web page that needs no other file. It shows the verdict, the night's chart, whose code
/// has run, and the histories of the first few seats that went wrong.
std::string receipt_page(const Record& record);

/// Returns the verdict for a terminal, with the history of one seat if any went wrong.
std::string receipt_text(const Record& record);

/// Returns a name such as "2027-01-04-193000-seed-7.html".
std::string receipt_file_name(const Record& record);

}  // namespace octet::service::app::night
