#include "tools/shared/jail/syscall_filter.h"

#include <sched.h>
#include <seccomp.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <format>
#include <memory>
#include <new>
#include <print>
#include <system_error>
#include <vector>

namespace octet::jail {
namespace {

struct SyscallGroup {
  const char* what;  // "the program tried to ..."
  std::vector<int> calls;
};

const std::vector<SyscallGroup>& never_allowed() {
  static const std::vector<SyscallGroup> table = {
      {"look into another process",
       {SCMP_SYS(ptrace), SCMP_SYS(process_vm_readv), SCMP_SYS(process_vm_writev), SCMP_SYS(kcmp),
        SCMP_SYS(pidfd_getfd)}},
      {"leave its jail",
       {SCMP_SYS(unshare), SCMP_SYS(setns), SCMP_SYS(mount), SCMP_SYS(umount2),
        SCMP_SYS(pivot_root), SCMP_SYS(chroot), SCMP_SYS(move_mount), SCMP_SYS(open_tree),
        SCMP_SYS(fsopen), SCMP_SYS(mount_setattr), SCMP_SYS(open_by_handle_at)}},
      // We deny symlinks, since a solution could plant one in a shared folder to make the grader
      // access other files.
      {"make a link", {SCMP_SYS(symlink), SCMP_SYS(symlinkat)}},
      {"control the kernel",
       {SCMP_SYS(bpf), SCMP_SYS(perf_event_open), SCMP_SYS(userfaultfd), SCMP_SYS(io_uring_setup),
        SCMP_SYS(keyctl), SCMP_SYS(add_key), SCMP_SYS(request_key), SCMP_SYS(init_module),
        SCMP_SYS(finit_module), SCMP_SYS(kexec_load), SCMP_SYS(reboot), SCMP_SYS(swapon),
        SCMP_SYS(syslog), SCMP_SYS(settimeofday), SCMP_SYS(clock_settime)}},
  };
  return table;
}

const SyscallGroup process_calls = {"start a process",
                                    {SCMP_SYS(fork), SCMP_SYS(vfork), SCMP_SYS(clone)}};
const SyscallGroup signal_calls = {"send a signal", {SCMP_SYS(kill)}};
/// These calls can allocate memory without mapping it, which would evade RLIMIT_AS.
const SyscallGroup memory_calls = {"get memory beyond its limit",
                                   {SCMP_SYS(memfd_create), SCMP_SYS(memfd_secret),
                                    SCMP_SYS(shmget), SCMP_SYS(msgget), SCMP_SYS(semget)}};
/// fallocate() consumes disk space without writing, which would evade the supervisor's accounting.
const SyscallGroup space_calls = {"reserve disk space", {SCMP_SYS(fallocate)}};
/// We deny mmap() just for the `uncounted` flags, whose memory is exempt from RLIMIT_DATA.
const SyscallGroup mapping_calls = {memory_calls.what, {SCMP_SYS(mmap)}};
constexpr std::uint64_t uncounted[] = {MAP_SHARED | MAP_ANONYMOUS, MAP_GROWSDOWN};
/// Prevents a solution from raising a soft limit that a test has lowered. RLIMIT_AS is exempt
/// because our own code sets it inside a server's process.
const SyscallGroup limit_calls = {"change its limits", {SCMP_SYS(prlimit64), SCMP_SYS(setrlimit)}};
const SyscallGroup network_calls = {"use the network", {SCMP_SYS(socket)}};

std::string describe(int call) {
  std::vector<SyscallGroup> all = never_allowed();
  all.insert(all.end(), {process_calls, signal_calls, memory_calls, mapping_calls, limit_calls,
                         space_calls, network_calls});

  const std::unique_ptr<char, void (*)(void*)> name(
      seccomp_syscall_resolve_num_arch(SCMP_ARCH_NATIVE, call), std::free);
  const auto found = std::ranges::find_if(
      all, [&](const SyscallGroup& refused) { return std::ranges::contains(refused.calls, call); });
  return std::format("{}tried to {} ({})", incident_prefix, found->what, name ? name.get() : "?");
}

/// Builder for a seccomp filter.
class Filter {
 public:
  explicit Filter(std::uint32_t refusal) : refusal_(refusal), rules_(seccomp_init(SCMP_ACT_ALLOW)) {
    check(rules_ != nullptr ? 0 : -ENOMEM);
  }
  ~Filter() { seccomp_release(rules_); }
  Filter(const Filter&) = delete;
  Filter& operator=(const Filter&) = delete;

  void refuse(int call, std::vector<scmp_arg_cmp> arguments = {}) {
    add(refusal_, call, arguments);
  }

  void refuse_all(const SyscallGroup& refused) {
    for (const int call : refused.calls) refuse(call);
  }

  /// Makes the call fail with ENOSYS, as if the kernel didn't implement it.
  void hide(int call) { add(SCMP_ACT_ERRNO(ENOSYS), call, {}); }

  Descriptor load() {
    check(seccomp_load(rules_));
    return Descriptor(refusal_ == SCMP_ACT_NOTIFY ? seccomp_notify_fd(rules_) : -1);
  }

 private:
  void add(std::uint32_t action, int call, const std::vector<scmp_arg_cmp>& arguments) {
    check(seccomp_rule_add_array(rules_, action, call, static_cast<unsigned>(arguments.size()),
                                 arguments.data()));
  }

  static void check(int result) {
    if (result < 0) throw std::system_error(-result, std::generic_category(), "seccomp");
  }

  std::uint32_t refusal_;  // action for denied calls
  scmp_filter_ctx rules_;
};

Descriptor load_filter(const Jail& jail, std::uint32_t refusal) {
  Filter filter(refusal);
  for (const SyscallGroup& refused : never_allowed()) filter.refuse_all(refused);

  // Seccomp can't inspect clone3()'s in-memory flags, so we make libc fall back on clone().
  filter.hide(SCMP_SYS(clone3));
  filter.refuse(SCMP_SYS(clone), {{0, SCMP_CMP_MASKED_EQ, CLONE_NEWUSER, CLONE_NEWUSER}});

  if (!jail.processes) {
    filter.refuse(SCMP_SYS(fork));
    filter.refuse(SCMP_SYS(vfork));
    filter.refuse(SCMP_SYS(clone), {{0, SCMP_CMP_MASKED_EQ, CLONE_THREAD, 0}});
    filter.refuse_all(signal_calls);
    filter.refuse_all(memory_calls);
    filter.refuse_all(space_calls);
    for (const std::uint64_t flags : uncounted) {
      filter.refuse(SCMP_SYS(mmap), {{3, SCMP_CMP_MASKED_EQ, flags, flags}});
    }
    filter.refuse(SCMP_SYS(prlimit64), {{1, SCMP_CMP_NE, RLIMIT_AS, 0}, {2, SCMP_CMP_NE, 0, 0}});
    filter.refuse(SCMP_SYS(setrlimit), {{0, SCMP_CMP_NE, RLIMIT_AS, 0}});
  }

  if (!jail.sockets) filter.refuse(SCMP_SYS(socket), {{0, SCMP_CMP_NE, AF_UNIX, 0}});
  return filter.load();
}

}  // namespace

Descriptor install_filter(const Jail& jail) {
  try {
    return load_filter(jail, SCMP_ACT_NOTIFY);
  } catch (const std::system_error&) {
    // Fall back on denying calls silently. Some kernels don't support seccomp listeners, and on
    // WSL2 the single listener that the kernel permits might already be in use.
    return load_filter(jail, SCMP_ACT_ERRNO(EPERM));
  }
}

void SeccompMonitor::print_denied() const {
  for (const int call : reported_) std::print(stderr, "{}\n", describe(call));
}

void SeccompMonitor::deny_next() {
  seccomp_notif* call = nullptr;
  seccomp_notif_resp* reply = nullptr;
  if (seccomp_notify_alloc(&call, &reply) != 0) throw std::bad_alloc();

  // Fails if the process was killed meanwhile.
  if (seccomp_notify_receive(listener_.number(), call) == 0) {
    ++count_;
    if (reported_.insert(call->data.nr).second) {
      std::print(stderr, "{}\n", describe(call->data.nr));
    }

    reply->id = call->id;
    reply->error = -EPERM;
    seccomp_notify_respond(listener_.number(), reply);
  }

  seccomp_notify_free(call, reply);
}

}  // namespace octet::jail
