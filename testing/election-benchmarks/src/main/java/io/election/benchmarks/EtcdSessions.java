package io.election.benchmarks;

import io.election.fixtures.servers.ProcessCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Leases on etcd, which has the timeouts of our nodes. */
@SuppressWarnings("NonAtomicVolatileUpdate") // Only the event loop counts.
final class EtcdSessions extends SessionLoad {

  private final HttpClientOptions options =
      new HttpClientOptions()
          .setProtocolVersion(HttpVersion.HTTP_2)
          .setHttp2ClearTextUpgrade(false);
  private final HttpClient http;

  EtcdSessions(@Nullable NodeCertificates certificates, Vertx vertx, int sessions, int ttlMillis)
      throws IOException {
    super(launcher(certificates), vertx, sessions, ttlMillis);
    if (certificates != null) {
      certificates.secure(options.setUseAlpn(true));
    }
    http = connection();
  }

  private static ProcessCluster.Launcher launcher(@Nullable NodeCertificates certificates) {
    ProcessCluster.Launcher plain = Programs.etcd(100, 500, "--log-level=error");
    return certificates == null
        ? plain
        : (cluster, node) ->
            certificates.secureEtcd(plain.command(cluster, node), node, cluster.port(node));
  }

  /** One that all calls share. */
  HttpClient connection() {
    return vertx.createHttpClient(options);
  }

  @Override
  Candidate candidate(int number) {
    return new Lease(number);
  }

  @Override
  Future<Boolean> leads(int node) {
    return status(node).map(status -> leader(status) == member(status));
  }

  @Override
  Future<Boolean> follows(int node) {
    return status(node).map(status -> leader(status) != 0 && leader(status) != member(status));
  }

  private Future<GrpcMessage> status(int node) {
    return call(http, node, "Maintenance/Status", new GrpcMessage());
  }

  private static long leader(GrpcMessage status) {
    return status.number(4);
  }

  private static long member(GrpcMessage status) {
    return status.message(1).number(2);
  }

  @Override
  Future<?> move(int leader, int next) {
    return status(next)
        .compose(
            status ->
                call(
                    http,
                    leader,
                    "Maintenance/MoveLeader",
                    new GrpcMessage().put(1, member(status))));
  }

  RequestOptions method(int node, String name) {
    return new RequestOptions()
        .setMethod(HttpMethod.POST)
        .setHost("127.0.0.1")
        .setPort(processes.port(node))
        .setURI("/etcdserverpb." + name)
        .putHeader("content-type", "application/grpc")
        .putHeader("te", "trailers");
  }

  Future<GrpcMessage> call(HttpClient connection, int node, String name, GrpcMessage message) {
    return connection
        .request(method(node, name).setTimeout(30_000))
        .compose(request -> request.send(message.frame()))
        .compose(
            response ->
                response
                    .body()
                    .map(
                        body -> {
                          if (body.length() == 0) {
                            throw new IllegalStateException(
                                name + ": " + response.headers() + response.trailers());
                          }
                          return GrpcMessage.read(body.getBytes(5, body.length()));
                        }));
  }

  @Override
  public String toString() {
    return "etcd";
  }

  /** A lease with a connection of its own, and one stream for its keep-alives. */
  private final class Lease extends Candidate {

    private final long id;
    private final HttpClient connection;
    private @Nullable HttpClientRequest stream;

    /** Rises with each attempt to have a stream: what comes of an earlier one is passed over. */
    private int attempt;

    private boolean isClosed;
    private long alarm = -1;
    private long renewedAtNanos = System.nanoTime();

    Lease(int number) {
      this.id = number + 1L;
      this.connection = connection();
    }

    @Override
    void attach() {
      GrpcMessage lease = new GrpcMessage().put(1, ttlMillis / 1_000).put(2, id);
      call(connection, node, "Lease/LeaseGrant", lease)
          .onSuccess(granted -> open())
          .onFailure(Benchmarks::giveUp);
    }

    /** As etcd's own elections do: a key that nobody has is written with the lease. */
    @Override
    void ask(List<String> names) {
      GrpcMessage transaction = new GrpcMessage();
      for (String name : names) {
        byte[] key = name.getBytes(StandardCharsets.UTF_8);
        transaction.put(1, new GrpcMessage().put(2, 1).put(3, key).put(5, 0));
        transaction.put(
            2, new GrpcMessage().put(2, new GrpcMessage().put(1, key).put(2, key).put(3, id)));
      }
      call(connection, node, "KV/Txn", transaction)
          .onFailure(Benchmarks::giveUp)
          .onSuccess(
              answer -> {
                if (answer.number(2) != 1) {
                  Benchmarks.giveUp(
                      new IllegalStateException("somebody else leads one of " + names));
                }
                leads += names.size();
                askForMore();
              });
    }

    @Override
    void turnTo(int node) {
      if (this.node != node) {
        this.node = node;
        if (stream != null) {
          stream.reset();
        }
        open();
      }
    }

    @Override
    void close() {
      isClosed = true;
      attempt++;
      connection.close();
    }

    private void open() {
      if (isClosed) {
        return;
      }
      int present = ++attempt;
      stream = null;
      awaitAnswer(present);
      connection
          .request(method(node, "Lease/LeaseKeepAlive"))
          .onFailure(failure -> tryNext(present))
          .onSuccess(
              request -> {
                if (present != attempt) {
                  request.reset();
                  return;
                }
                stream = request.setChunked(true);
                request
                    .response()
                    .onFailure(failure -> tryNext(present))
                    .onSuccess(
                        response ->
                            response
                                .handler(
                                    new GrpcMessage.Frames(answer -> answered(present, answer)))
                                .exceptionHandler(failure -> tryNext(present))
                                .endHandler(end -> tryNext(present)));
                request.write(new GrpcMessage().put(1, id).frame());
              });
    }

    private void awaitAnswer(int present) {
      vertx.cancelTimer(alarm);
      alarm = vertx.setTimer(patienceMillis, now -> tryNext(present));
    }

    private void tryNext(int present) {
      if (present == attempt) {
        attempt++;
        vertx.cancelTimer(alarm);
        if (stream != null) {
          stream.reset();
        }
        node = ProcessCluster.after(node);
        vertx.setTimer(pauseMillis, now -> open());
      }
    }

    private void answered(int present, GrpcMessage answer) {
      if (present != attempt) {
        return;
      }
      vertx.cancelTimer(alarm);
      long now = System.nanoTime();
      if (answer.number(3) <= 0 || now - renewedAtNanos > ttlMillis * 1_000_000L) {
        lost += leads;
      }
      renewedAtNanos = now;
      keepAlives++;
      term = answer.message(1).number(4);
      if (isHurried) {
        renew(present);
      } else {
        // As etcd's own client does.
        vertx.setTimer(ttlMillis / 3, later -> renew(present));
      }
    }

    private void renew(int present) {
      if (present == attempt) {
        awaitAnswer(present);
        Objects.requireNonNull(stream).write(new GrpcMessage().put(1, id).frame());
      }
    }
  }
}
