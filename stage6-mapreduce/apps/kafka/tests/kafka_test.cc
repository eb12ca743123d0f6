// Runs real Kafka clients against the reference brokers while killing brokers with SIGKILL.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>

#include "stage6-mapreduce/apps/kafka/tests/brokers.h"

namespace octet::cluster {
namespace {

TEST(Kafka, RecordsArriveOnceThroughTheKillOfEachBroker) {
  Brokers brokers;
  for (int broker = 1; broker <= 3; ++broker) {
    const std::string topic = fmt::format("numbers-{}", broker);
    // The producer sends half of the numbers before the kill, and the other half after it.
    ChildProcess producer = brokers.start(
        "rm -f killed; { seq 1 10000; while [ ! -e killed ]; do sleep 0.1; done; seq 10001 20000; }"
        " | kcat -P -b $B -t " +
        topic + " -X enable.idempotence=true");

    brokers.run("while [ $(kcat -C -b $B -t " + topic +
                " -e -q | wc -l) = 0 ]; do sleep 0.1; done");

    brokers.type(fmt::format("kill {}", broker));
    brokers.write("killed", "");

    EXPECT_EQ(producer.wait().exit_code, 0);
    EXPECT_EQ(brokers.records(topic), numbers(20'000));
    brokers.restart(std::to_string(broker));
  }
}

/// Broker 2 takes over with a record that it can't commit until broker 3 leaves the in-sync set.
TEST(Kafka, ANewLeaderTellsConsumersToRetry) {
  Brokers brokers;
  brokers.run("echo committed | kcat -P -b $B -t words -p 0");

  brokers.type("cut 1 3");
  brokers.type("cut 2 3");

  brokers.run("echo pending | kcat -P -b $B -t words -p 0 -X acks=1");
  brokers.type("kill 1");

  EXPECT_EQ(brokers.run("timeout 60 kcat -E -C -b $B -t words -p 0 -o 0 -c 1 -d fetch 2> log"),
            "committed\n");
  // The broker must never have returned this error, which is fatal to Java's consumer.
  brokers.run("! grep 'Fetch backoff.*Leader not available' log");
}

TEST(Kafka, AGroupOutlivesItsCoordinator) {
  Brokers brokers;
  brokers.run("seq 1 1000 | kcat -P -b $B -t numbers");
  // With -E, kcat continues even if the first broker that it contacts is down.
  const std::string consume =
      "timeout 60 kcat -E -G readers numbers -b $B -X auto.offset.reset=earliest -q -c 1000"
      " | sort -n";
  EXPECT_EQ(brokers.run(consume), numbers(1'000));

  for (int broker = 1; broker <= 3; ++broker) {
    brokers.type(fmt::format("kill {}", broker));
    brokers.run("seq 1 1000 | kcat -P -b $B -t numbers");
    EXPECT_EQ(brokers.run(consume), numbers(1'000));  // earlier records aren't redelivered
    brokers.restart(std::to_string(broker));
  }
}

TEST(Kafka, AMemberReadsSeveralTopics) {
  Brokers brokers;
  brokers.run("for topic in sun moon; do echo $topic | kcat -P -b $B -t $topic; done");
  const std::string consume =
      "timeout 60 kcat -E -G sky sun moon -b $B -X auto.offset.reset=earliest -q -c 2 | sort";
  EXPECT_EQ(brokers.run(consume), "moon\nsun\n");
}

TEST(Kafka, ProducersCanUseEveryCodec) {
  Brokers brokers;
  for (const char* const codec : {"gzip", "snappy", "lz4", "zstd"}) {
    const std::string log =
        brokers.run(fmt::format("seq 1000 | kcat -P -b $B -t {0} -z {0} -d msg 2>&1", codec));
    EXPECT_EQ(log.find("not compressing"), log.npos) << log;
    EXPECT_EQ(brokers.records(codec), numbers(1'000));
  }
}

TEST(Kafka, ALookupByTimeFailsInsteadOfFindingNothing) {
  Brokers brokers;
  brokers.write("client.py", R"(
import os, kafka
servers = os.environ['B'].split(',')
kafka.KafkaProducer(bootstrap_servers=servers).send('times', b'new', partition=0).get(30)
consumer = kafka.KafkaConsumer(bootstrap_servers=servers)
try: print(consumer.offsets_for_times({kafka.TopicPartition('times', 0): 5000}))
except kafka.errors.InvalidRequestError: print('rejected')
)");
  EXPECT_EQ(brokers.run("timeout 60 /usr/bin/python3 client.py"), "rejected\n");
}

/// kafka-python uses older request versions than kcat does.
TEST(Kafka, ClientsInPythonWork) {
  Brokers brokers;
  brokers.write("client.py", R"(
import os
from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.admin import KafkaAdminClient, NewTopic
servers = os.environ['B'].split(',')
KafkaAdminClient(bootstrap_servers=servers).create_topics([NewTopic('numbers', 2, 3)])
producer = KafkaProducer(bootstrap_servers=servers)
print(producer.partitions_for('numbers'))
for text in [b'one', b'two']: producer.send('numbers', text, partition=0).get(30)
alone = KafkaConsumer(bootstrap_servers=servers, group_id='readers', enable_auto_commit=False)
place = TopicPartition('numbers', 0)
alone.assign([place])
alone.commit({place: OffsetAndMetadata(1, None)})
member = KafkaConsumer('numbers', bootstrap_servers=servers, group_id='readers')
print(next(member).value.decode())
member.close()
)");
  EXPECT_EQ(brokers.run("timeout 60 /usr/bin/python3 client.py"), "{0, 1}\ntwo\n");
}

TEST(Kafka, ATopicIsAsDurableAsRequestedOrIsRefused) {
  Brokers brokers;
  brokers.write("client.py", R"(
import os, kafka
from kafka.admin import KafkaAdminClient, NewTopic
admin = KafkaAdminClient(bootstrap_servers=os.environ['B'].split(','))
for topic in [NewTopic('one', 1, 1), NewTopic('two', 1, 2), NewTopic('four', 1, 4),
              NewTopic('placed', -1, -1, replica_assignments={0: [2, 3]}),
              NewTopic('strict', 1, 3, topic_configs={'min.insync.replicas': '2'})]:
    try: admin.create_topics([topic])
    except kafka.errors.BrokerResponseError as error: print(topic.name, error.message)
)");
  EXPECT_EQ(brokers.run("timeout 60 /usr/bin/python3 client.py"),
            "four INVALID_REPLICATION_FACTOR\n"
            "placed INVALID_REPLICATION_ASSIGNMENT\n"
            "strict INVALID_CONFIG\n");

  for (const auto& [topic, replicas] : {std::pair("one", "1"), std::pair("two", "2,3")}) {
    brokers.run(fmt::format("echo 7 | kcat -P -b $B -t {}", topic));
    EXPECT_EQ(brokers.records(topic), "7\n");
    EXPECT_PRED_FORMAT2(testing::IsSubstring, fmt::format("replicas: {}, isrs", replicas),
                        brokers.run(fmt::format("kcat -L -b $B -t {}", topic)));
  }
}

TEST(Kafka, LogsAnUnsupportedRequest) {
  Brokers brokers;
  const std::string request = R"(\0\0\0\015)"  // size
                              R"(\0\077)"      // API key 63
                              R"(\0\011)"      // version 9
                              R"(\0\0\0\001)"  // correlation ID
                              R"(\0\003new)";  // client
  brokers.run(fmt::format("exec 3<>/dev/tcp/127.0.0.1/{}; printf '{}' >&3; cat <&3",
                          *brokers.setup().serve, request));
  EXPECT_TRUE(brokers.wait_for_text("\"new\" sends request 63 in version 9"));
}

}  // namespace
}  // namespace octet::cluster
