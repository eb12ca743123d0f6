# The compiler and the libraries for a Linux without root (docs/learn/setup.md).
# Whatever a solution can use has the version of Debian 12, so that the same code compiles here and in class.
channels:
  - conda-forge
  - nodefaults
dependencies:
  - asio=1.22
  - binutils
  - bubblewrap
  - cereal
  - clangxx=19
  - cli11
  - cmake
  - cmark-gfm
  - compiler-rt=19
  - expat
  - fmt=9
  - gtest
  - gxx=12
  - isa-l
  - jq
  - libabseil
  - libarchive
  - libhiredis
  - libmagic
  - libseccomp
  - libsodium
  - libutf8proc
  - lld=19
  - mkdocs-material
  - ninja
  - nlohmann_json
  - openssl
  - yaml-cpp
  - zlib
