#include "runtime/setup_error.h"

#include "runtime/support/builtin_properties.h"

namespace octet {

std::string location_of(const std::source_location& site) {
  return std::string(site.file_name()) + ":" + std::to_string(site.line());
}

SetupError::SetupError(const std::string& sentence, const std::source_location& site)
    : std::logic_error(location_of(site) + ": " + sentence), violation_(sentence) {
  violation_.property = setup_property;
  violation_.location = location_of(site);
}

SetupError::SetupError(const std::string& sentence)
    : std::logic_error(sentence), violation_(sentence) {
  violation_.property = setup_property;
}

}  // namespace octet
