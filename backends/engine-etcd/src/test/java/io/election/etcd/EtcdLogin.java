package io.election.etcd;

import com.google.protobuf.ByteString;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.Permission;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Switches on the authentication of an etcd. */
final class EtcdLogin {

  private EtcdLogin() {}

  /** Requires a login. The user may use all our keys but those of the name {@code secret}. */
  static void require(EtcdServers servers, String user, String password)
      throws InterruptedException {
    require(servers, user, password, Permission.Type.READWRITE, "/election/");
  }

  /** The same with another permission, which begins at this key. */
  static void require(
      EtcdServers servers, String user, String password, Permission.Type type, String firstKey)
      throws InterruptedException {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", servers.ports().get(0)).usePlaintext().build();
    try {
      AuthGrpc.AuthBlockingStub etcd = AuthGrpc.newBlockingStub(channel);
      etcd.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
      Map.of(firstKey, "/election/leader/secret", "/election/leader/secreu", "/election0")
          .forEach(
              (from, to) ->
                  etcd.roleGrantPermission(
                      AuthRoleGrantPermissionRequest.newBuilder()
                          .setName(user)
                          .setPerm(
                              Permission.newBuilder()
                                  .setPermType(type)
                                  .setKey(ByteString.copyFromUtf8(from))
                                  .setRangeEnd(ByteString.copyFromUtf8(to)))
                          .build()));
      for (String name : List.of("root", user)) {
        etcd.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
        etcd.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
      }
      etcd.authEnable(AuthEnableRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
    }
  }
}
