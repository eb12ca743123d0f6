#include <filesystem>

#include "length_prefixed.h"
#include "mapped_file.h"
#include "output_file.h"
#include "runs.h"
#include "runtime/temporary_folder.h"
#include "stage6-mapreduce/api/mapreduce.h"

namespace octet::mapreduce {
namespace {

void write_output(const Job& job, const std::vector<MappedFile>& files, OutputFile output) {
  std::vector<std::string_view> runs;
  for (const MappedFile& file : files) {
    for (std::string_view rest = file.bytes(); !rest.empty();) {
      runs.push_back(take_length_prefixed(rest));
    }
  }

  Merge pairs(runs);
  reduce_all(pairs, job.reduce, [&](std::string_view key, std::string_view value) {
    output.write(key);
    output.write("\t");
    output.write(value);
    output.write("\n");
  });
  output.close();
}

}  // namespace

/// Because other attempts of this task can run concurrently, we write to a private folder and
/// publish the result with an atomic rename, which at worst replaces an identical output.
void run_reduce(const Job& job, const std::vector<std::string>& files, const std::string& output) {
  const std::filesystem::path path = std::filesystem::absolute(output);
  const TemporaryFolder folder(path.parent_path());  // rename() can't cross file systems
  const std::filesystem::path temporary = folder.path() / path.filename();
  write_output(job, {files.begin(), files.end()}, OutputFile(temporary));
  std::filesystem::rename(temporary, path);
}

}  // namespace octet::mapreduce
