// LD_PRELOAD library that injects a fault into a process tree. We count calls to the functions
// below using the size of the file FAULT_COUNTER, and apply FAULT to call number FAULT_AT: "error"
// fails that call, "outage" also fails all later ones, and "kill" kills the caller.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdarg>
#include <cstdlib>
#include <string_view>

namespace {

const char* setting(const char* name) {
  const char* const value = std::getenv(name);
  return value != nullptr ? value : "";
}

bool is_hit() {
  const int counter =
      openat(AT_FDCWD, setting("FAULT_COUNTER"), O_WRONLY | O_APPEND | O_CREAT, 0600);
  if (counter < 0 || write(counter, ".", 1) != 1) return false;
  const long distance = lseek(counter, 0, SEEK_CUR) - std::atol(setting("FAULT_AT"));
  close(counter);

  const std::string_view fault = setting("FAULT");
  if (distance == 0 && fault == "kill") std::raise(SIGKILL);
  return distance == 0 || (distance > 0 && fault == "outage");
}

template <auto function, class Result>
Result call(const char* name, Result failure, int error, auto... arguments) {
  if (!is_hit()) return reinterpret_cast<decltype(function)>(dlsym(RTLD_NEXT, name))(arguments...);
  errno = error;
  return failure;
}

}  // namespace

pid_t fork() noexcept {
  return call<fork>("fork", -1, EAGAIN);
}

int execv(const char* path, char* const arguments[]) noexcept {
  return call<execv>("execv", -1, ENOMEM, path, arguments);
}

int execvp(const char* file, char* const arguments[]) noexcept {
  return call<execvp>("execvp", -1, ENOMEM, file, arguments);
}

char* mkdtemp(char* name) noexcept {
  return call<mkdtemp, char*>("mkdtemp", nullptr, ENOSPC, name);
}

int memfd_create(const char* name, unsigned flags) noexcept {
  return call<memfd_create>("memfd_create", -1, ENFILE, name, flags);
}

void* mmap(void* at, size_t size, int access, int flags, int file, off_t offset) noexcept {
  return call<mmap>("mmap", MAP_FAILED, ENOMEM, at, size, access, flags, file, offset);
}

int pipe2(int ends[2], int flags) noexcept {
  return call<pipe2>("pipe2", -1, ENFILE, ends, flags);
}

int socketpair(int domain, int type, int protocol, int ends[2]) noexcept {
  return call<socketpair>("socketpair", -1, ENFILE, domain, type, protocol, ends);
}

int open(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return call<open>("open", -1, ENFILE, path, flags, mode);
}
