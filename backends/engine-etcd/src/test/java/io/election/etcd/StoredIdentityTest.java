package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.election.api.json.JsonValue;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** This version takes the identity that 4c6d0df6 wrote, and does not replace it. */
class StoredIdentityTest {

  private static final Path STORED = Path.of("../../release/stored/4c6d0df6/etcd.json");

  @Test
  void theStoredIdentityTellsItsEtcdFromAnother() throws IOException {
    JsonValue stored = JsonValue.parse(Files.readString(STORED)).get("kvs").elements().get(0);
    ByteString key = bytes(stored, "key");
    EtcdIdentity.Transactions ours = etcdWith(key, bytes(stored, "value"));
    EtcdIdentity identity = new EtcdIdentity();

    assertThat(identity.learn(ours, true)).isCompletedWithValue(true);

    assertThat(identity.require(ours)).isCompleted();
    EtcdIdentity.Transactions another = etcdWith(key, ByteString.copyFromUtf8("another"));
    assertThatThrownBy(identity.require(another)::join).hasMessageContaining("another cluster");
  }

  /** Answers only a read of this key. */
  private static EtcdIdentity.Transactions etcdWith(ByteString key, ByteString value) {
    return request -> {
      assertThat(request.getSuccessList()).containsExactly(EtcdKeys.range(key));
      RangeResponse.Builder found =
          RangeResponse.newBuilder().addKvs(KeyValue.newBuilder().setKey(key).setValue(value));
      return CompletableFuture.completedFuture(
          TxnResponse.newBuilder()
              .addResponses(ResponseOp.newBuilder().setResponseRange(found))
              .build());
    };
  }

  private static ByteString bytes(JsonValue pair, String field) {
    return ByteString.copyFrom(Base64.getDecoder().decode(pair.get(field).text()));
  }
}
