#include <sys/mman.h>
#include <unistd.h>

#include <future>
#include <memory>
#include <new>
#include <stdexcept>

#include "stage6-mapreduce/api/jobs.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::mapreduce {
namespace {

Emit collect(Pairs& pairs) {
  return [&pairs](std::string_view key, std::string_view value) { pairs.emplace_back(key, value); };
}

Pairs call(const Reduce& function, const std::string& key, const std::vector<std::string>& values) {
  if (!function) throw std::invalid_argument("the job has no such function");
  Pairs pairs;
  auto next = values.begin();
  const auto read = [&]() -> std::optional<std::string_view> {
    if (next == values.end()) return std::nullopt;
    return *next++;
  };
  function(key, read, collect(pairs));
  return pairs;
}

/// Returns a job whose reduce task pauses midway while another thread executes the same task.
Job overtaken(const std::vector<std::string>& files, const std::string& output) {
  const Job usual = job_named("checksums");
  Job job = usual;
  job.reduce = [=](std::string_view key, const Values& values, const Emit& emit) {
    if (key.ends_with("stop")) {
      std::async(std::launch::async, [&] { run_reduce(usual, files, output); }).get();
    }
    usual.reduce(key, values, emit);
  };
  return job;
}

/// Copies `text` to just before a guard page, so that reading past the end will crash, as it can
/// with a mapped file.
std::shared_ptr<const char> guarded_copy(std::string_view text) {
  const std::size_t page = getpagesize();
  const std::size_t size = (text.size() / page + 1) * page;
  void* const memory = mmap(nullptr, size + page, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED || mprotect(memory, size, PROT_READ | PROT_WRITE) != 0)
    throw std::bad_alloc();

  char* const begin = static_cast<char*>(memory) + size - text.size();
  text.copy(begin, text.size());
  return {begin, [=](const char*) { munmap(memory, size + page); }};
}

}  // namespace

Pairs call_map(const std::string& job, std::string_view lines) {
  Pairs pairs;
  job_named(job).map({guarded_copy(lines).get(), lines.size()}, collect(pairs));
  return pairs;
}

bool has_combiner(const std::string& job) {
  return job_named(job).combine != nullptr;
}

Pairs call_combine(const std::string& job, const std::string& key,
                   const std::vector<std::string>& values) {
  return call(job_named(job).combine, key, values);
}

Pairs call_reduce(const std::string& job, const std::string& key,
                  const std::vector<std::string>& values) {
  return call(job_named(job).reduce, key, values);
}

std::vector<std::string> run_map(const std::string& job, const Split& split,
                                 const MapOptions& options) {
  return run_map(job_named(job), split, options);
}

void run_reduce(const std::string& job, const std::vector<std::string>& files,
                const std::string& output) {
  run_reduce(job == "overtaken" ? overtaken(files, output) : job_named(job), files, output);
}

}  // namespace octet::mapreduce
