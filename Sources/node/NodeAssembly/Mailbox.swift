internal import Waiting

/// Messages from any thread to one thread that waits for them.
///
/// Senders bound what they put in: each message stands for a transaction, block or request that was
/// admitted under a limit of its own.
final class Mailbox<Message: Sendable>: Sendable {
  private let messages = Monitor<[Message]>([])

  func send(_ message: Message) {
    messages.change { $0.append(message) }
  }

  /// All messages that have arrived, waiting for the first up to a number of milliseconds.
  func receive(waitMs: Int) -> [Message] {
    messages.wait(upToMs: waitMs, until: { !$0.isEmpty }) { messages in
      defer { messages = [] }
      return messages
    }
  }
}
