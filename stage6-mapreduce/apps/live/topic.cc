#include "stage6-mapreduce/apps/live/topic.h"

#include <fmt/format.h>

#include <stdexcept>

namespace octet::live {
namespace {

void set(RdKafka::Conf& settings, const std::string& name, const std::string& value) {
  std::string problem;
  if (settings.set(name, value, problem) != RdKafka::Conf::CONF_OK) {
    throw std::runtime_error(problem);
  }
}

/// Disables logging and shortens the reconnect backoff, since killed brokers restart quickly.
std::unique_ptr<RdKafka::Conf> settings_for(const std::string& servers) {
  std::unique_ptr<RdKafka::Conf> settings(RdKafka::Conf::create(RdKafka::Conf::CONF_GLOBAL));
  set(*settings, "bootstrap.servers", servers);
  set(*settings, "reconnect.backoff.max.ms", "500");
  set(*settings, "log_level", "0");
  return settings;
}

template <class T>
std::unique_ptr<T> checked(T* created, const std::string& problem) {
  if (created == nullptr) throw std::runtime_error(problem);
  return std::unique_ptr<T>(created);
}

}  // namespace

TopicWriter::TopicWriter(const std::string& servers) {
  const auto settings = settings_for(servers);
  set(*settings, "enable.idempotence", "true");
  set(*settings, "message.timeout.ms", "0");  // retry forever

  std::string problem;
  settings->set("dr_cb", static_cast<RdKafka::DeliveryReportCb*>(this), problem);
  producer_ = checked(RdKafka::Producer::create(settings.get(), problem), problem);
}

void TopicWriter::send(std::uint32_t partition, const std::string& key, const std::string& text) {
  const auto error = producer_->produce(
      topic_name, static_cast<std::int32_t>(partition), RdKafka::Producer::RK_MSG_COPY,
      const_cast<char*>(text.data()), text.size(), key.data(), key.size(), 0, nullptr);
  if (error != RdKafka::ERR_NO_ERROR) {
    throw std::runtime_error(
        fmt::format("cannot write to partition {}: {}", partition, RdKafka::err2str(error)));
  }
  ++sent_.at(partition);
}

void TopicWriter::receive() {
  producer_->poll(0);
  if (!delivery_error_.empty()) throw std::runtime_error(delivery_error_);
}

void TopicWriter::dr_cb(RdKafka::Message& record) {
  if (record.err() != RdKafka::ERR_NO_ERROR) {
    delivery_error_ = "the broker rejected a record: " + record.errstr();
  } else {
    ++acknowledged_.at(static_cast<std::size_t>(record.partition()));
  }
}

TopicReader::TopicReader(const std::string& servers,
                         const std::map<std::uint32_t, std::uint64_t>& begin)
    : begin_(begin) {
  const auto settings = settings_for(servers);
  set(*settings, "allow.auto.create.topics", "true");
  set(*settings, "auto.offset.reset", "error");
  set(*settings, "fetch.error.backoff.ms", "100");

  std::string problem;
  consumer_ = checked(RdKafka::Consumer::create(settings.get(), problem), problem);
  topic_ = checked(RdKafka::Topic::create(consumer_.get(), topic_name, nullptr, problem), problem);

  for (const auto& [partition, offset] : begin_) {
    consumer_->start(topic_.get(), static_cast<std::int32_t>(partition),
                     static_cast<std::int64_t>(offset));
  }
}

TopicReader::~TopicReader() {
  for (const auto& [partition, offset] : begin_) {
    consumer_->stop(topic_.get(), static_cast<std::int32_t>(partition));
  }
}

/// We treat all errors except lost records as transient, such as those during a leader change.
std::optional<TopicReader::Record> TopicReader::next(std::uint32_t partition) {
  const std::unique_ptr<RdKafka::Message> record(
      consumer_->consume(topic_.get(), static_cast<std::int32_t>(partition), 0));
  if (record->err() == RdKafka::ERR__AUTO_OFFSET_RESET) {
    throw std::runtime_error(
        fmt::format("partition {} has lost records: {}", partition, record->errstr()));
  }
  if (record->err() != RdKafka::ERR_NO_ERROR) return std::nullopt;
  return Record{static_cast<std::uint64_t>(record->offset()),
                {static_cast<const char*>(record->payload()), record->len()}};
}

}  // namespace octet::live
