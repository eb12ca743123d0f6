#include "stage6-mapreduce/apps/connect/source.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>
#include <random>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "runtime/content_of.h"
#include "runtime/descriptor.h"
#include "runtime/erase/bytes.h"
#include "stage6-mapreduce/api/topics.h"

namespace octet::connect {
namespace {

constexpr std::string_view title = "octet offsets 2\n";

void check(bool is_done, const std::filesystem::path& path) {
  if (!is_done) throw std::system_error(errno, std::generic_category(), "write " + path.string());
}

void flush(const std::filesystem::path& path, int flags) {
  const Descriptor file(open(path.c_str(), flags | O_CLOEXEC));
  check(file.is_open() && fsync(file.number()) == 0, path);
}

/// Returns nothing if there is no file. Throws std::runtime_error if it has another content.
std::optional<Round> load_round(const std::filesystem::path& file) try {
  if (!std::filesystem::exists(file)) return std::nullopt;
  const std::string content = content_of(file);
  if (!content.starts_with(title)) throw Undecodable("it has another title");
  Round round;
  decode(std::string_view(content).substr(title.size()), round);
  return round;
} catch (const Undecodable&) {
  throw std::runtime_error(file.string() + " does not hold the offsets of a source");
}

/// Returns when the round is durable. A crash leaves this round or the last one.
void save_round(const std::filesystem::path& file, const Round& round) {
  const std::filesystem::path next = file.string() + ".new";
  std::ofstream out(next, std::ios::binary | std::ios::trunc);
  out << title << encode(round);
  out.close();
  check(out.good(), next);
  flush(next, O_WRONLY);
  std::filesystem::rename(next, file);
  flush(std::filesystem::absolute(file).parent_path(), O_RDONLY | O_DIRECTORY);
}

std::int64_t new_producer() {
  std::random_device random;
  return static_cast<std::int64_t>((static_cast<std::uint64_t>(random()) << 14) + random());
}

}  // namespace

Source::Source(const Settings& settings, Logger log)
    : settings_(settings),
      log_(std::move(log)),
      producer_(settings.servers, settings.topic, log_),
      round_(first_round()) {
  if (round_.sequences.size() != producer_.partitions()) {
    throw std::runtime_error(fmt::format(
        "{} belongs to a topic with {} partitions, but \"{}\" has {}", settings.offsets.string(),
        round_.sequences.size(), settings.topic, producer_.partitions()));
  }
  if (round_.end != round_.begin) send(read_csv_between(settings.file, round_.begin, round_.end));
}

Round Source::first_round() {
  if (const auto saved = load_round(settings_.offsets)) return *saved;
  Round round;
  round.producer = new_producer();
  round.sequences.assign(producer_.partitions(), 0);
  return round;
}

void Source::send_all(bool is_whole) {
  while (send_next(is_whole)) {
  }
}

/// False if the file has no complete record more.
bool Source::send_next(bool is_whole) try {
  const ChunkLimits limits{.records = settings_.batch_records};
  const Chunk chunk = read_csv(settings_.file, round_.begin, limits, is_whole);
  if (chunk.records.empty()) return false;
  round_.end = chunk.end;
  round_.key_column = settings_.key_column;
  save_round(settings_.offsets, round_);
  send(chunk);
  return true;
} catch (const Incomplete& problem) {
  if (is_whole) throw;
  if (std::exchange(problem_, problem.what()) != problem.what()) log_(problem_ + "; waiting");
  return false;
}

void Source::send(const Chunk& chunk) {
  std::vector<kafka::BatchWriter> batches(round_.sequences.size());
  for (const auto& [text, columns] : chunk.records) {
    std::optional<std::string> key;
    if (round_.key_column && *round_.key_column <= columns.size()) {
      key = columns[*round_.key_column - 1];
    }
    const auto partitions = static_cast<std::uint32_t>(batches.size());
    batches.at(topics::partition_of(key.value_or(text), partitions)).add(key, text);
  }
  for (std::size_t partition = 0; partition < batches.size(); ++partition) {
    if (batches[partition].count() == 0) continue;
    std::int32_t& sequence = round_.sequences[partition];
    const kafka::ProducerSequence numbering{round_.producer, sequence};
    producer_.send(static_cast<std::int32_t>(partition),
                   batches[partition].finish(numbering, settings_.compression));
    sequence += batches[partition].count();
  }
  round_.begin = round_.end;
}

}  // namespace octet::connect
