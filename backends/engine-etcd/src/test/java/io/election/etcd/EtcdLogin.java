package io.election.etcd;

import com.google.protobuf.ByteString;
import io.election.fixtures.servers.EtcdServers;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.Permission;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Switches on the authentication of an etcd. With {@code -Detcd.login=true}, the tests that need no
 * particular user run as one who has the manual's role.
 */
final class EtcdLogin {

  /** Of all users, and of root. */
  static final String PASSWORD = "secret";

  /** May read and write the keys below {@code /election/}, and no others. */
  static final String LIMITED = "limited";

  private static final boolean IS_USUAL = Boolean.getBoolean("etcd.login");

  private EtcdLogin() {}

  /** Starts one member, which {@link #usualClient} can use. */
  static EtcdServers usualServer() throws IOException {
    return usual(EtcdServers.of(1));
  }

  static EtcdServers usual(EtcdServers servers) {
    if (IS_USUAL) {
      requireLimited(servers);
    }
    return servers;
  }

  static EtcdCluster usualClient(String addresses) {
    EtcdCluster cluster = EtcdCluster.at(addresses);
    return IS_USUAL ? cluster.withPassword(LIMITED, PASSWORD) : cluster;
  }

  /** For tests that need the status of a member, which etcd 3.5.28 to 3.5.31 tell only root. */
  static EtcdCluster withStatus(EtcdCluster usual) {
    return IS_USUAL ? usual.withPassword("root", PASSWORD) : usual;
  }

  /** The keys of a provider, with those of the usual login. */
  static Map<String, String> usualKeys(Map<String, String> others) {
    Map<String, String> keys = new HashMap<>(others);
    if (IS_USUAL) {
      keys.put("election.etcd.user", LIMITED);
      keys.put("election.etcd.password", PASSWORD);
    }
    return keys;
  }

  static void requireLimited(EtcdServers servers) {
    require(
        servers, LIMITED, List.of(range(Permission.Type.READWRITE, "/election/", "/election0")));
  }

  /** Requires a login. The user may use all our keys but those of the name {@code secret}. */
  static void require(EtcdServers servers, String user) {
    require(servers, user, Permission.Type.READWRITE, "/election/");
  }

  /** The same with another permission, which begins at this key. */
  static void require(EtcdServers servers, String user, Permission.Type type, String firstKey) {
    require(servers, user, withoutSecret(type, firstKey));
  }

  private static List<Permission> withoutSecret(Permission.Type type, String firstKey) {
    return List.of(
        range(type, firstKey, "/election/leader/secret"),
        range(type, "/election/leader/secreu", "/election0"));
  }

  private static void require(EtcdServers servers, String user, List<Permission> permissions) {
    administer(
        servers,
        channel -> {
          AuthGrpc.AuthBlockingStub etcd = AuthGrpc.newBlockingStub(channel);
          etcd.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
          permissions.forEach(permission -> grant(etcd, user, permission));
          addUser(etcd, user);
          if (!etcd.userList(AuthUserListRequest.getDefaultInstance())
              .getUsersList()
              .contains("root")) {
            addUser(etcd, "root");
            etcd.authEnable(AuthEnableRequest.getDefaultInstance());
          }
        });
  }

  /** Takes the name {@code secret} from {@link #LIMITED}, who may keep the right to read it. */
  static void withdrawSecret(EtcdServers servers, boolean mayRead) {
    administer(
        servers,
        channel -> {
          AuthGrpc.AuthBlockingStub etcd = AuthGrpc.newBlockingStub(channel);
          withoutSecret(Permission.Type.READWRITE, "/election/")
              .forEach(permission -> grant(etcd, LIMITED, permission));
          if (mayRead) {
            grant(etcd, LIMITED, range(Permission.Type.READ, "/election/", "/election0"));
          } else {
            etcd.roleRevokePermission(
                AuthRoleRevokePermissionRequest.newBuilder()
                    .setRole(LIMITED)
                    .setKey(ByteString.copyFromUtf8("/election/"))
                    .setRangeEnd(ByteString.copyFromUtf8("/election0"))
                    .build());
          }
        });
  }

  private static Permission range(Permission.Type type, String from, String to) {
    return Permission.newBuilder()
        .setPermType(type)
        .setKey(ByteString.copyFromUtf8(from))
        .setRangeEnd(ByteString.copyFromUtf8(to))
        .build();
  }

  private static void grant(AuthGrpc.AuthBlockingStub etcd, String role, Permission permission) {
    etcd.roleGrantPermission(
        AuthRoleGrantPermissionRequest.newBuilder().setName(role).setPerm(permission).build());
  }

  /** The user gets the role of the same name. */
  private static void addUser(AuthGrpc.AuthBlockingStub etcd, String name) {
    etcd.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build());
    etcd.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
  }

  /** Makes calls with all permissions: as root, or without a login if etcd requires none. */
  static void administer(EtcdServers servers, Consumer<Channel> calls) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", servers.ports().get(0)).usePlaintext().build();
    try {
      calls.accept(logInAsRoot(channel));
    } finally {
      channel.shutdownNow();
    }
  }

  private static Channel logInAsRoot(Channel channel) {
    AuthenticateRequest login =
        AuthenticateRequest.newBuilder().setName("root").setPassword(PASSWORD).build();
    Metadata headers = new Metadata();
    try {
      headers.put(
          Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
          AuthGrpc.newBlockingStub(channel).authenticate(login).getToken());
    } catch (StatusRuntimeException refused) {
      if (refused.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
        return channel;
      }
      throw refused;
    }
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}
