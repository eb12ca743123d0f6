# The compiler and the libraries for a Linux without root (docs/learn/setup.md).
# Asio and fmt have the versions of Debian 12, so that the same code compiles here and in class.
channels:
  - conda-forge
  - nodefaults
dependencies:
  - asio=1.22
  - binutils
  - bubblewrap
  - cereal
  - clang-tools=22
  - clangxx=22
  - cli11
  - cmake=4.4
  - cmark-gfm
  - compiler-rt=22
  - expat
  - fmt=9
  - gtest
  - gxx=16
  - isa-l
  - jq
  - libabseil
  - libarchive
  - libhiredis
  - libmagic
  - libseccomp
  - libsodium
  - libutf8proc
  - lld=22
  - mkdocs-material
  - ncurses
  - ninja
  - nlohmann_json
  - openssl
  - yaml-cpp
  - zlib
