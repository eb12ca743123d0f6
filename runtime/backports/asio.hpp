#pragma once
#pragma GCC system_header

// Adds our backports to Asio's umbrella header.
#include_next <asio.hpp>

#include <asio/as_tuple.hpp>
