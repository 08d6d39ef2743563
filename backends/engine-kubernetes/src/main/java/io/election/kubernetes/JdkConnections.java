package io.election.kubernetes;

import io.election.api.internal.HostAddress;
import io.election.api.internal.HostAddress.BlockingResolver;
import io.election.api.internal.HostNames;
import io.election.api.internal.OtherAddresses;
import io.election.api.internal.OtherAddresses.NotServed;
import io.election.api.thread.DaemonThreads;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.TlsVersion;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Connects fabric8's logins and certificates to the HTTP client of the JDK. It replaces fabric8's
 * own adapter, which has two faults for a lease. That one gets each answer through the common
 * fork-join pool, so a parallel stream of the application can delay a renewal without limit. It
 * also leaves its connections and a thread behind when it is closed.
 */
final class JdkConnections
    extends StandardHttpClient<JdkConnections, HttpClient.Factory, JdkConnections.Settings> {

  private static final String REPLACED =
      "io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory";

  /** A request waits for a look-up for this part of its time to connect, which is the ttl. */
  private static final int LOOKUPS_IN_TTL = 20;

  /** One thread for each request under way; {@link LeaseRequests} limits those. */
  private final ExecutorService senders =
      Executors.newCachedThreadPool(DaemonThreads.factory("election-kubernetes"));

  /** Runs the steps of the JDK's client, which never wait for the server. */
  private final ExecutorService steps =
      Executors.newFixedThreadPool(2, DaemonThreads.factory("election-kubernetes"));

  private final java.net.http.HttpClient jdk;

  /** Null if the API server has no host name, or a proxy looks it up. */
  private final @Nullable OtherAddresses others;

  /** Also null without verified TLS, since nothing else shows who has an old address now. */
  private final @Nullable HostAddress host;

  private final Duration lookupPatience;

  private JdkConnections(
      Settings settings, java.net.http.HttpClient.Builder jdk, @Nullable String host) {
    super(settings, new AtomicBoolean());
    this.jdk = jdk.executor(steps).build();
    this.others = host == null ? null : new OtherAddresses(host, settings.resolver);
    this.host = host == null ? null : settings.address;
    this.lookupPatience = this.jdk.connectTimeout().orElse(Duration.ZERO).dividedBy(LOOKUPS_IN_TTL);
  }

  /** Makes these connections, whatever is on the class path. */
  static HttpClient.Factory factory() {
    return factory(InetAddress::getAllByName);
  }

  static HttpClient.Factory factory(BlockingResolver resolver) {
    // The last good address outlasts a client that is replaced, so no client owns these threads.
    Executor lookups =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.factory("election-kubernetes"));
    Map<String, HostAddress> addresses = new ConcurrentHashMap<>();
    return new HttpClient.Factory() {
      @Override
      public Settings newBuilder() {
        return new Settings(this, resolver, null, null);
      }

      @Override
      public Settings newBuilder(Config cluster) {
        URI server = URI.create(cluster.getMasterUrl());
        boolean isVerified = "https".equals(server.getScheme()) && !cluster.isTrustCerts();
        String host = server.getHost();
        HostAddress address =
            host != null && isVerified
                ? addresses.computeIfAbsent(host, name -> HostAddress.of(name, resolver, lookups))
                : null;
        Settings settings = new Settings(this, resolver, host, address);
        HttpClientUtils.applyCommonConfiguration(cluster, settings, this);
        return settings;
      }
    };
  }

  /** An application with another HTTP client for fabric8, such as that of Quarkus, keeps it. */
  static HttpClient.Factory orThoseOfApplication() {
    HttpClient.Factory found = HttpClientUtils.getHttpClientFactory();
    return found.getClass().getName().equals(REPLACED) ? factory() : found;
  }

  @Override
  public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return send(request, consumer);
          } catch (IOException failure) {
            throw new CompletionException(failure);
          }
        },
        senders);
  }

  /**
   * K21: the JDK's client looks the name up for each request, even if it has a connection. So the
   * last good address replaces the name while look-ups fail or are slow.
   */
  private HttpResponse<AsyncBody> send(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer)
      throws IOException {
    InetAddress standIn = host == null ? null : host.standIn(lookupPatience);
    if (standIn != null) {
      HttpResponse<AsyncBody> response =
          send(request, HostAddress.at(standIn, request.uri()), consumer);
      if (isJson(response)) {
        return response;
      }
      // A gateway that routes by the host name has answered, and its 404 says nothing of a Lease.
      response.body().cancel();
    }
    if (others == null) {
      return send(request, request.uri(), consumer);
    }
    // The JDK's client has one timeout for all its connections.
    return others.call(
        Duration.ZERO,
        (address, _) ->
            address == null
                ? send(request, request.uri(), consumer)
                : requireApiServer(
                    send(request, HostAddress.at(address, request.uri()), consumer)));
  }

  private static boolean isJson(HttpResponse<?> response) {
    return String.valueOf(response.header("Content-Type")).contains("json");
  }

  /** K22: the refusal of a gateway leaves the request to the next address. */
  private static HttpResponse<AsyncBody> requireApiServer(HttpResponse<AsyncBody> response)
      throws NotServed {
    if (response.code() / 100 == 4 && !isJson(response)) {
      response.body().cancel();
      throw new NotServed(new IOException("HTTP " + response.code()));
    }
    return response;
  }

  private HttpResponse<AsyncBody> send(
      StandardHttpRequest request, URI url, AsyncBody.Consumer<List<ByteBuffer>> consumer)
      throws IOException {
    java.net.http.HttpRequest.Builder built = java.net.http.HttpRequest.newBuilder(url);
    request.headers().forEach((name, values) -> values.forEach(value -> built.header(name, value)));
    if (request.getTimeout() != null) {
      built.timeout(request.getTimeout());
    }
    if (request.bodyString() != null) {
      built.setHeader("Content-Type", request.getContentType());
      built.method(request.method(), BodyPublishers.ofString(request.bodyString()));
    }
    try {
      var response = jdk.send(built.build(), BodyHandlers.ofPublisher());
      Body body = new Body(consumer);
      response.body().subscribe(body);
      return new Response(request, response.statusCode(), response.headers().map(), body);
    } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException notSent) {
      throw new NotServed(notSent);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      throw new CompletionException(closing);
    }
  }

  @Override
  public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
      StandardWebSocketBuilder socket, WebSocket.Listener listener) {
    throw new UnsupportedOperationException("leases need no WebSocket");
  }

  @Override
  protected void doClose() {
    senders.shutdownNow();
    jdk.shutdownNow();
    steps.shutdown();
  }

  /** Receives the settings of a {@code Config} from fabric8. */
  static final class Settings
      extends StandardHttpClientBuilder<JdkConnections, HttpClient.Factory, Settings> {

    private final BlockingResolver resolver;
    private final @Nullable String host;
    private final @Nullable HostAddress address;

    private Settings(
        HttpClient.Factory factory,
        BlockingResolver resolver,
        @Nullable String host,
        @Nullable HostAddress address) {
      super(factory);
      this.resolver = resolver;
      this.host = host;
      this.address = address;
    }

    @Override
    protected Settings newInstance(HttpClient.Factory factory) {
      return new Settings(factory, resolver, host, address);
    }

    @Override
    public HttpClient build() {
      java.net.http.HttpClient.Builder jdk =
          java.net.http.HttpClient.newBuilder()
              .version(java.net.http.HttpClient.Version.HTTP_1_1)
              .followRedirects(java.net.http.HttpClient.Redirect.NORMAL);
      Optional.ofNullable(connectTimeout).ifPresent(jdk::connectTimeout);
      Optional.ofNullable(sslContext).ifPresent(jdk::sslContext);
      boolean isDirect = proxyType == ProxyType.DIRECT || proxyAddress == null;
      String name = isDirect && HostAddress.needsDns(host) ? host : null;
      SSLParameters tls = new SSLParameters();
      if (tlsVersions != null) {
        tls.setProtocols(Stream.of(tlsVersions).map(TlsVersion::javaName).toArray(String[]::new));
      }
      if (name != null) {
        // At an IP address, the JDK announces this name and checks the certificate by it.
        tls.setServerNames(List.of(new SNIHostName(HostNames.normalized(name))));
      }
      jdk.sslParameters(tls);
      if (isDirect) {
        jdk.proxy(java.net.http.HttpClient.Builder.NO_PROXY);
      } else if (proxyType == ProxyType.HTTP) {
        jdk.proxy(ProxySelector.of(proxyAddress));
        addProxyAuthInterceptor();
      } else {
        throw new KubernetesClientException(
            "the HTTP client of the JDK cannot use a SOCKS proxy; replace"
                + " kubernetes-httpclient-jdk with kubernetes-httpclient-vertx");
      }
      return new JdkConnections(this, jdk, name);
    }
  }

  /** The JDK's map of headers ignores the case of their names. */
  private record Response(
      HttpRequest request, int code, Map<String, List<String>> headers, AsyncBody body)
      implements HttpResponse<AsyncBody> {

    @Override
    public List<String> headers(String name) {
      return headers.getOrDefault(name, List.of());
    }

    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.empty();
    }
  }

  /** Passes the body on, one part for each {@link #consume}. */
  @SuppressWarnings("FutureReturnValueIgnored") // The methods of a subscription do not fail.
  private static final class Body implements AsyncBody, Flow.Subscriber<List<ByteBuffer>> {

    private final Consumer<List<ByteBuffer>> consumer;
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    Body(Consumer<List<ByteBuffer>> consumer) {
      this.consumer = consumer;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscribed) {
      subscription.complete(subscribed);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      try {
        consumer.consume(buffers, this);
      } catch (Exception refused) {
        done.completeExceptionally(refused);
        cancel();
      }
    }

    @Override
    public void onError(Throwable failure) {
      done.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      done.complete(null);
    }

    @Override
    public void consume() {
      subscription.thenAccept(parts -> parts.request(1));
    }

    @Override
    public CompletableFuture<Void> done() {
      return done;
    }

    @Override
    public void cancel() {
      subscription.thenAccept(Flow.Subscription::cancel);
      done.cancel(false);
    }
  }
}
