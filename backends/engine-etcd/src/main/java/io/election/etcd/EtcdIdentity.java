package io.election.etcd;

import com.google.protobuf.ByteString;
import io.election.api.log.QueuedLogger;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A random value that tells an etcd without TLS from all others (rule K21). The cluster id cannot:
 * all single members with default settings have the same. Safe for use by any thread.
 */
final class EtcdIdentity {

  private static final String KEY = "/election/identity";
  private static final ByteString KEY_BYTES = ByteString.copyFromUtf8(KEY);
  private static final TxnRequest READ =
      TxnRequest.newBuilder().addSuccess(EtcdKeys.range(KEY_BYTES)).build();

  /** Empty while it is not known. */
  private volatile ByteString value = ByteString.EMPTY;

  private final AtomicBoolean hasToldRefusal = new AtomicBoolean();

  /** Sends transactions on one connection. */
  interface Transactions {
    CompletableFuture<TxnResponse> send(TxnRequest request);
  }

  boolean isKnown() {
    return !value.isEmpty();
  }

  /**
   * Reads the value of an etcd that was reached by its configured address.
   *
   * @param mayCreate whether a missing value is written. That is a second request, because etcd
   *     checks the permissions for both branches of a transaction
   * @return false if the value is to be read again later; never fails
   */
  CompletableFuture<Boolean> learn(Transactions etcd, boolean mayCreate) {
    return etcd.send(READ)
        .thenApply(this::take)
        .exceptionally(this::forgetIfRefused)
        .thenCompose(
            isSettled ->
                isSettled || !mayCreate
                    ? CompletableFuture.completedFuture(isSettled)
                    : etcd.send(create()).thenApply(this::take).exceptionally(notWritten -> false));
  }

  private boolean take(TxnResponse answer) {
    value = valueIn(answer);
    return isKnown();
  }

  private boolean forgetIfRefused(Throwable failure) {
    if (!EtcdFailure.of(failure).isRefusal()) {
      return false;
    }
    value = ByteString.EMPTY;
    if (!hasToldRefusal.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              Level.INFO,
              "this user of etcd may not read "
                  + KEY
                  + ", so each new connection needs DNS; grant it that key, or use TLS");
    }
    return true;
  }

  private static TxnRequest create() {
    ByteString random = ByteString.copyFromUtf8(UUID.randomUUID().toString());
    return TxnRequest.newBuilder()
        .addCompare(EtcdKeys.writtenIn(KEY_BYTES, 0))
        .addSuccess(EtcdKeys.put(KEY_BYTES, random, EtcdKeys.NO_LEASE))
        .addSuccess(EtcdKeys.range(KEY_BYTES))
        .addFailure(EtcdKeys.range(KEY_BYTES))
        .build();
  }

  /** Fails unless this etcd shows the known value. Writes nothing. */
  CompletableFuture<?> require(Transactions etcd) {
    return isShownBy(etcd)
        .thenAccept(
            isShown -> {
              if (!isShown) {
                throw EtcdFailure.ofStranger();
              }
            });
  }

  /** Returns whether this etcd shows the known value, and fails only if it is silent. */
  CompletableFuture<Boolean> isShownBy(Transactions etcd) {
    return etcd.send(READ)
        .thenApply(EtcdIdentity::valueIn)
        .thenApply(shown -> !shown.isEmpty() && shown.equals(value))
        .exceptionallyCompose(
            failure ->
                EtcdFailure.of(failure).isSilence()
                    ? CompletableFuture.failedFuture(failure)
                    : CompletableFuture.completedFuture(false));
  }

  private static ByteString valueIn(TxnResponse answer) {
    List<KeyValue> keys =
        answer.getResponses(answer.getResponsesCount() - 1).getResponseRange().getKvsList();
    return keys.isEmpty() ? ByteString.EMPTY : keys.get(0).getValue();
  }
}
