package io.election.etcd;

import io.election.api.lease.LeaseException;
import io.grpc.Status;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The failure of one request, and what follows from it.
 *
 * @param proxy the host and port of the proxy that the request went to; null without one
 */
record EtcdFailure(Status status, Throwable thrown, @Nullable String proxy) {

  private static final String NO_ANSWER = "etcd does not answer";
  private static final String STRANGER =
      "the host name of a member of etcd cannot be looked up, and its last address may belong to another cluster; check the name servers (DNS)";
  private static final String OTHER_ETCD =
      "DNS leads to another etcd than the one that this replica has used; correct DNS, or restart this replica if DNS is right";

  static EtcdFailure of(Throwable thrown) {
    return new EtcdFailure(
        thrown instanceof TimeoutException
            ? Status.DEADLINE_EXCEEDED
            : Status.fromThrowable(thrown),
        thrown,
        null);
  }

  EtcdFailure through(@Nullable String used) {
    return new EtcdFailure(status, thrown, used);
  }

  /** The server at a remembered address has not proved to be ours. That counts as silence. */
  static RuntimeException ofStranger() {
    return Status.UNAVAILABLE.withDescription(STRANGER).asRuntimeException();
  }

  /** DNS has led to another etcd while the known one may still run. That counts as silence too. */
  static RuntimeException ofOtherEtcd() {
    return Status.UNAVAILABLE.withDescription(OTHER_ETCD).asRuntimeException();
  }

  /** Whether etcd has answered a request with this code. */
  static boolean has(@Nullable LeaseException failure, Status.Code code) {
    return failure != null && Status.fromThrowable(failure).getCode() == code;
  }

  /** Whether the member was not reached, or cannot serve at present. */
  boolean isSilence() {
    return switch (status.getCode()) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> true;
      default -> false;
    };
  }

  /** Whether etcd objects to one of the keys or to their number. */
  boolean isRefusal() {
    return status.getCode() == Status.Code.PERMISSION_DENIED
        || String.valueOf(status.getDescription()).contains("too many operations");
  }

  /** Whether another member or a new login would give the same answer. */
  boolean isFinal() {
    return isRefusal()
        || status.getCode() == Status.Code.NOT_FOUND
        || status.getCode() == Status.Code.OUT_OF_RANGE
        || status.getCode() == Status.Code.RESOURCE_EXHAUSTED;
  }

  /** This failure, unless the earlier one says more about the cause. */
  EtcdFailure after(EtcdFailure earlier) {
    return cause().equals(NO_ANSWER) ? earlier : this;
  }

  LeaseException exception() {
    return new LeaseException(cause(), thrown);
  }

  Etcd.Reply reply() {
    return new Etcd.Reply(null, exception(), isRefusal());
  }

  /** The same whichever member it is, so that it is told once. */
  private String cause() {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        return "etcd cannot be reached by TLS: " + cause.getMessage() + route();
      } else if (cause instanceof UnknownHostException) {
        return proxy == null
            ? "the host name of a member of etcd is unknown"
            : "the host name of the proxy for etcd is unknown" + route();
      } else if (cause instanceof LinkageError) {
        return "the versions of gRPC, Netty and Protobuf on the class path do not match: " + cause;
      }
    }
    if (isSilence()) {
      String reason = String.valueOf(status.getDescription());
      if (reason.startsWith("etcdserver: ")) {
        // A member gives this reason itself, as a learner does. Those of gRPC name an address.
        return NO_ANSWER + ": " + reason;
      }
      return reason.equals(STRANGER) || reason.equals(OTHER_ETCD) ? reason : NO_ANSWER + route();
    }
    if (String.valueOf(status.getDescription()).contains("database space exceeded")) {
      return "etcd refuses: "
          + status.getDescription()
          + "; run etcdctl compact, defrag and alarm disarm, and start etcd with --auto-compaction-retention=1h";
    }
    return status.getDescription() == null
        ? "the client of etcd fails: " + thrown
        : "etcd refuses: " + status.getDescription();
  }

  private String route() {
    return proxy == null
        ? ""
        : "; requests go through the JVM's proxy "
            + proxy
            + " (see https.proxyHost), so check it, or add etcd's hosts to http.nonProxyHosts";
  }
}
