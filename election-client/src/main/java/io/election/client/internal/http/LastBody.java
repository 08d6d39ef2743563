package io.election.client.internal.http;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Reads a short body and closes its connection, so that the next request through a balancer can
 * reach another node (rule K8). Java's newer HTTP client closes a connection only if the
 * subscription is cancelled before the body is complete.
 */
public final class LastBody implements BodySubscriber<InputStream> {

  private final ByteBuffer bytes;
  private final CompletableFuture<InputStream> body = new CompletableFuture<>();
  private @Nullable Subscription subscription;

  public LastBody(int length) {
    this.bytes = ByteBuffer.allocate(length);
  }

  @Override
  public CompletionStage<InputStream> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Subscription opened) {
    subscription = opened;
    opened.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> parts) {
    parts.forEach(bytes::put);
    if (!bytes.hasRemaining() && subscription != null) {
      onComplete();
      subscription.cancel();
    }
  }

  @Override
  public void onError(Throwable failure) {
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    body.complete(new ByteArrayInputStream(bytes.array(), 0, bytes.position()));
  }
}
