#include "stage6-mapreduce/apps/connect/source.h"

#include <fmt/format.h>

#include <random>
#include <stdexcept>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/read_file.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/replace_file.h"
#include "stage6-mapreduce/api/topics.h"

namespace octet::connect {
namespace {

const FileFormat offsets_format{.name = "offsets", .version = 2};

/// Returns a random ID of about 46 bits, which leaves room for the epoch that brokers append.
std::int64_t new_producer_id() {
  std::random_device random;
  return static_cast<std::int64_t>((static_cast<std::uint64_t>(random()) << 14) + random());
}

}  // namespace

std::optional<Intent> load_intent(const std::filesystem::path& file) try {
  if (!std::filesystem::exists(file)) return std::nullopt;
  const std::string content = read_file(file);
  const std::string header = offsets_format.header();
  if (offsets_format.version_of(content, file) == 0 || !content.starts_with(header)) {
    throw DecodeError("unrecognized file header");
  }

  Intent intent;
  decode(std::string_view(content).substr(header.size()), intent);
  return intent;
} catch (const DecodeError&) {
  throw std::runtime_error(file.string() + " is not a valid offsets file");
}

Source::Source(const Settings& settings, Logger log)
    : settings_(settings),
      log_(std::move(log)),
      producer_(settings.servers, settings.topic, log_),
      intent_(initial_intent()) {
  if (intent_.sequences.size() != producer_.partitions()) {
    throw std::runtime_error(fmt::format(
        "{} belongs to a topic with {} partitions, but \"{}\" has {}", settings.offsets.string(),
        intent_.sequences.size(), settings.topic, producer_.partitions()));
  }
  if (intent_.end != intent_.begin)
    send(read_csv_between(settings.file, intent_.begin, intent_.end));
}

Intent Source::initial_intent() {
  if (const auto saved = load_intent(settings_.offsets)) {
    remove_drafts(settings_.offsets);
    return *saved;
  }

  Intent intent;
  intent.producer = new_producer_id();
  intent.sequences.assign(producer_.partitions(), 0);
  return intent;
}

void Source::send_all(bool is_final) {
  while (send_next(is_final)) continue;
}

/// Sends one chunk, or returns false if no complete record is available.
bool Source::send_next(bool is_final) try {
  const ChunkLimits limits{.records = settings_.batch_records};
  const Chunk chunk = read_csv(settings_.file, intent_.begin, limits, is_final);
  if (chunk.records.empty()) return false;
  intent_.end = chunk.end;
  intent_.key_column = settings_.key_column;
  replace_file(settings_.offsets, offsets_format.header() + encode(intent_));
  send(chunk);
  return true;
} catch (const Incomplete& problem) {
  if (is_final) throw;
  if (std::exchange(last_warning_, problem.what()) != problem.what())
    log_(last_warning_ + "; waiting");
  return false;
}

void Source::send(const Chunk& chunk) {
  std::vector<kafka::BatchWriter> batches(intent_.sequences.size());
  for (const auto& [text, columns] : chunk.records) {
    std::optional<std::string> key;
    if (intent_.key_column && *intent_.key_column <= columns.size()) {
      key = columns[*intent_.key_column - 1];
    }
    const auto partitions = static_cast<std::uint32_t>(batches.size());
    batches.at(topics::partition_of(key.value_or(text), partitions)).add(key, text);
  }

  for (std::size_t partition = 0; partition < batches.size(); ++partition) {
    if (batches[partition].count() == 0) continue;
    std::int32_t& sequence = intent_.sequences[partition];
    const kafka::ProducerSequence numbering{intent_.producer, sequence};
    producer_.send(static_cast<std::int32_t>(partition),
                   batches[partition].finish(numbering, settings_.compression));
    sequence += batches[partition].count();
  }

  intent_.begin = intent_.end;
}

}  // namespace octet::connect
