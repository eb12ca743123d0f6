# The libraries that the Octet:: targets need. The course needs more, which the top CMakeLists.txt finds.
include(${CMAKE_CURRENT_LIST_DIR}/libraries.cmake)

find_package(Threads REQUIRED)
find_package(Asio REQUIRED)
find_package(cereal REQUIRED)
find_package(GTest REQUIRED)
find_package(CLI11 REQUIRED)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(OpenSSL 3 REQUIRED)
import_library(Isal::isal isa-l/crc.h isal)
import_library(Sodium::Sodium sodium.h sodium)
import_library(Utf8proc::Utf8proc utf8proc.h utf8proc)
