#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/parse.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::queue_demo {

/// RPC server that uses a message queue as the handler. Calls take the form "enqueue TEXT",
/// "receive" or "ack RECEIPT" and return human-readable results.
class ServedQueue final : public AnyNode {
 public:
  ServedQueue(std::unique_ptr<AnyNode> server, std::unique_ptr<AnyNode> queue)
      : server_(std::move(server)), queue_(std::move(queue)) {}

  std::unique_ptr<AnyNode> clone() const override {
    return std::make_unique<ServedQueue>(server_->clone(), queue_->clone());
  }

  bool start(std::span<const Bytes>, Environment& world, std::vector<AnyEffect>& effects) override {
    std::vector<AnyEffect> inner_effects;
    if (!server_->start({}, world, inner_effects)) return false;
    serve(inner_effects, world, effects);
    return send_to_queue(effects, [&](auto& out) { return queue_->start({}, world, out); }).second;
  }
  bool deliver(std::string_view message, NodeId from, Environment& world,
               std::vector<AnyEffect>& effects) override {
    std::vector<AnyEffect> inner_effects;
    if (!server_->deliver(message, from, world, inner_effects)) return false;
    serve(inner_effects, world, effects);
    return true;
  }
  bool fire(std::string_view timer, Environment& world, std::vector<AnyEffect>& effects) override {
    const std::string_view inner = timer.substr(1);
    if (timer.starts_with(queue_prefix)) {
      return send_to_queue(effects, [&](auto& out) { return queue_->fire(inner, world, out); })
          .second;
    }

    std::vector<AnyEffect> inner_effects;
    if (!server_->fire(inner, world, inner_effects)) return false;
    serve(inner_effects, world, effects);
    return true;
  }
  bool input(std::string_view, Environment&, std::vector<AnyEffect>&) override { return false; }

  Bytes state() const override { return encode(server_->state()) + queue_->state(); }
  bool equals(const AnyNode& other) const override {
    const auto* same = dynamic_cast<const ServedQueue*>(&other);
    return same != nullptr && server_->equals(*same->server_) && queue_->equals(*same->queue_);
  }
  std::any view() const override { return queue_->view(); }
  std::string view_json() const override { return queue_->view_json(); }
  std::string_view class_name() const override { return "ServedQueue"; }
  std::vector<std::string> message_types() const override { return server_->message_types(); }

  codec::Layouts layouts(List list) const override {
    codec::Layouts all = server_->layouts(list);
    if (list == List::timer) all.append_range(queue_->layouts(list));
    return all;
  }

  Shown show(List list, std::string_view bytes) const override {
    if (list == List::timer) {
      return (bytes.starts_with(queue_prefix) ? queue_ : server_)->show(list, bytes.substr(1));
    }
    return (list == List::output ? queue_ : server_)->show(list, bytes);
  }

 private:
  static constexpr char queue_prefix = 'q';
  static constexpr char server_prefix = 's';

  /// Forwards the RPC server's effects, except that each Execute is run synchronously against the
  /// queue.
  void serve(std::vector<AnyEffect> inner_effects, Environment& world,
             std::vector<AnyEffect>& effects) {
    for (AnyEffect& effect : inner_effects) {
      if (effect.kind != AnyEffect::Kind::emit) {
        forward_effect(std::move(effect), server_prefix, effects);
        continue;
      }

      rpc::ServerOutput output;
      decode(effect.bytes, output);
      const auto& execute = std::get<rpc::Execute>(output);
      const rpc::ServerInput done =
          rpc::Executed{execute.ticket, result_of(execute.body, world, effects)};

      std::vector<AnyEffect> more;
      server_->input(encode(done), world, more);
      serve(std::move(more), world, effects);
    }
  }

  std::string result_of(const std::string& body, Environment& world,
                        std::vector<AnyEffect>& effects) {
    const auto input = parse(body);
    if (!input) return "expected enqueue TEXT, receive, or ack RECEIPT";
    const auto [result, handled] = send_to_queue(
        effects, [&](auto& out) { return queue_->input(encode(*input), world, out); });
    return result.empty() ? "done" : result;
  }

  static std::optional<queue::Input> parse(std::string_view body) {
    constexpr std::string_view enqueue = "enqueue ";
    constexpr std::string_view ack = "ack ";
    if (body.starts_with(enqueue)) {
      return queue::Enqueue{.tag = 1, .body = std::string(body.substr(enqueue.size()))};
    }
    if (body == "receive") return queue::Receive{.tag = 1};
    if (!body.starts_with(ack)) return std::nullopt;
    const auto receipt = to_integer<std::uint64_t>(body.substr(ack.size()));
    if (!receipt) return std::nullopt;
    return queue::Acknowledge{.receipt = *receipt};
  }

  /// Returns the queue's formatted response and whether the event was handled. Other effects, such
  /// as a DeadLetter output, are forwarded to `effects`.
  template <class Send>
  std::pair<std::string, bool> send_to_queue(std::vector<AnyEffect>& effects, Send send) {
    std::vector<AnyEffect> inner_effects;
    const bool handled = send(inner_effects);

    std::string result;
    for (AnyEffect& effect : inner_effects) {
      const bool is_answer = effect.kind == AnyEffect::Kind::emit;
      std::string reply = is_answer ? format_reply(effect.bytes) : std::string();
      if (reply.empty()) {
        forward_effect(std::move(effect), queue_prefix, effects);
      } else {
        result = std::move(reply);
      }
    }

    return {std::move(result), handled};
  }

  /// Returns "" if the output is not a response to a call.
  static std::string format_reply(const Bytes& bytes) {
    queue::Output output;
    decode(bytes, output);
    if (std::holds_alternative<queue::Accepted>(output)) return "accepted";
    if (std::holds_alternative<queue::Empty>(output)) return "empty";
    const auto* delivery = std::get_if<queue::Delivery>(&output);
    if (delivery == nullptr) return "";
    return "\"" + delivery->body + "\", receipt " + std::to_string(delivery->receipt);
  }

  static void forward_effect(AnyEffect effect, char owner, std::vector<AnyEffect>& effects) {
    const bool is_timer =
        effect.kind == AnyEffect::Kind::set_timer || effect.kind == AnyEffect::Kind::cancel_timer;
    if (is_timer) effect.bytes.insert(effect.bytes.begin(), owner);
    effects.push_back(std::move(effect));
  }

  std::unique_ptr<AnyNode> server_;
  std::unique_ptr<AnyNode> queue_;
};

}  // namespace octet::queue_demo
