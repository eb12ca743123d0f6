#pragma once

// Precompiled header for the simulator, checker and oracles.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <any>
#include <cereal/cereal.hpp>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "cmake/headers/standard.h"
