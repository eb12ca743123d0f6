// The linker keeps the first copy of an inline function. Without this optimized one in front of the
// tests, the simulator would spend a twentieth of its time in their unoptimized copies.
#include <string>

template class std::basic_string<char>;
