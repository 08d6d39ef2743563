package io.election.etcd;

import com.google.protobuf.ByteString;
import io.election.api.lease.LeaseException;
import io.election.api.lease.TokenFloor;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RequestOp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The floor for tokens as it was read from its key (rule F1). A token is the sum of the floor and a
 * revision. Both only rise, so tokens do.
 *
 * @param revision in which the key was last written; 0 if there is no such key
 */
record EtcdFloor(long value, long revision) {

  private static final ByteString KEY = ByteString.copyFromUtf8("/election/token-floor");

  static RequestOp look() {
    return EtcdKeys.range(KEY);
  }

  static EtcdFloor of(@Nullable KeyValue key) throws LeaseException {
    if (key == null) {
      return new EtcdFloor(TokenFloor.NONE, 0);
    }
    try {
      return new EtcdFloor(TokenFloor.parse(key.getValue().toStringUtf8()), key.getModRevision());
    } catch (IllegalArgumentException noFloor) {
      throw new LeaseException(
          "the key " + KEY.toStringUtf8() + " holds no floor for tokens; " + noFloor.getMessage(),
          noFloor);
    }
  }

  Compare isUnchanged() {
    return EtcdKeys.writtenIn(KEY, revision);
  }

  /** Writes a higher floor, unless another one was written since this one was read. */
  RequestOp raise(long floor) {
    return EtcdKeys.step(
        List.of(isUnchanged()),
        EtcdKeys.put(KEY, ByteString.copyFromUtf8(Long.toString(floor)), EtcdKeys.NO_LEASE));
  }
}
