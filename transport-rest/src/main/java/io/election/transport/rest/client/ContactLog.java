package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Tells the operator once why a peer is reached and yet not heard (rule E2): no TLS connection
 * comes about, or something else answers there. A person has to mend that. Safe for use by any
 * thread.
 */
final class ContactLog {

  private static final Logger LOG = QueuedLogger.create();

  private final int self;
  private final Member peer;
  private volatile @Nullable String told;

  ContactLog(int self, Member peer) {
    this.self = self;
    this.peer = peer;
  }

  void failed(Throwable failure) {
    reason(failure)
        .filter(reason -> !reason.equals(told))
        .ifPresent(
            reason -> {
              told = reason;
              LOG.log(Level.WARNING, String.format(Locale.ROOT, "node %d: %s", self, reason));
            });
  }

  void succeeded() {
    told = null;
  }

  private Optional<String> reason(Throwable failure) {
    return failure instanceof UnusableAnswerException answer
        ? Optional.ofNullable(answer.getMessage())
        : reasonOfTls(failure)
            .map(
                reason ->
                    String.format(
                        Locale.ROOT,
                        "no TLS connection to node %d at %s: %s",
                        peer.id(),
                        peer.address(),
                        reason));
  }

  /**
   * What the innermost cause says, if it is TLS that failed and not the connection under it, which
   * the next round makes anew.
   */
  private static Optional<String> reasonOfTls(Throwable failure) {
    if (causes(failure).noneMatch(SSLException.class::isInstance)
        || causes(failure).anyMatch(ClosedChannelException.class::isInstance)) {
      return Optional.empty();
    }
    return causes(failure)
        .reduce((outer, inner) -> inner)
        .map(Throwable::getMessage)
        // What the other side sent is in some messages: they stay on their line.
        .map(message -> message.replaceAll("\\p{Cntrl}", " "));
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
  }
}
