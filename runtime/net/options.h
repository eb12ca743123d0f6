#pragma once

#include <CLI/CLI.hpp>
#include <stdexcept>
#include <string>

#include "runtime/net/address.h"

namespace octet::net {

/// Adds an option that reads into an Address, or into an optional one.
template <class Target>
CLI::Option* add_address(CLI::App& app, const std::string& name, Target& address,
                         const std::string& help = "") {
  const auto read = [name, &address](const std::string& text) {
    try {
      address = parse_address(text);
    } catch (const std::invalid_argument& error) {
      throw CLI::ValidationError(name, error.what());
    }
  };
  return app.add_option_function<std::string>(name, read, help)->type_name("[HOST:]PORT");
}

/// Adds the option that check_open_port() asks for.
inline CLI::Option* add_open_flag(CLI::App& app, bool& is_open) {
  return app.add_flag("--open", is_open,
                      "Allow a port for clients beyond the loopback; it has no password");
}

}  // namespace octet::net
