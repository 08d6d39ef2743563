package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.NodeStatus;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.identity.AuthenticationRequestContext;
import io.quarkus.security.identity.IdentityProvider;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.identity.request.UsernamePasswordAuthenticationRequest;
import io.quarkus.security.runtime.QuarkusPrincipal;
import io.quarkus.security.runtime.QuarkusSecurityIdentity;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.security.RolesAllowed;
import jakarta.inject.Singleton;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;
import java.io.File;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three replicas, in processes of their own, of an application that guards itself: it demands a
 * login of everybody for everything below its path, checks logins by itself, denies what says
 * nothing of who may call it, and has a port of its own for operations. They elect a leader all the
 * same, and who may do what is the same as anywhere.
 */
class GuardedApplicationTest {

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Each process that tests has loopback addresses of its own, so all ports are free there. */
  private static final String NETWORK =
      "127.%d.%d."
          .formatted(
              1 + ProcessHandle.current().pid() / 250 % 250, ProcessHandle.current().pid() % 250);

  private static final List<Integer> REPLICAS = List.of(1, 2, 3);

  @RegisterExtension
  static final QuarkusProdModeTest APPLICATION =
      new QuarkusProdModeTest()
          .withApplicationRoot(classes -> classes.addClasses(Api.class, Orders.class, Staff.class))
          .overrideConfigKey("quarkus.http.root-path", "/shop")
          .overrideConfigKey("quarkus.http.auth.basic", "true")
          .overrideConfigKey("quarkus.http.auth.permission.all.paths", "/*")
          .overrideConfigKey("quarkus.http.auth.permission.all.policy", "authenticated")
          .overrideConfigKey("quarkus.http.cors.enabled", "true")
          .overrideConfigKey("quarkus.http.cors.origins", "https://shop.example")
          .overrideConfigKey("quarkus.security.jaxrs.deny-unannotated-endpoints", "true")
          .overrideConfigKey("quarkus.management.enabled", "true")
          .overrideConfigKey("quarkus.management.auth.basic", "true")
          .overrideConfigKey("election.security.protect-reads", "true")
          .setRun(false);

  @TempDir private static File directory;

  private static final List<LoggedProcess> RUNNING = new ArrayList<>();

  @ProdBuildResults private ProdModeTestResults built;

  @ApplicationPath("/api")
  public static class Api extends Application {}

  @Path("/orders")
  public static class Orders {

    @GET
    @RolesAllowed("viewer")
    public String orders() {
      return "none";
    }
  }

  /** Ada may steer, and Ben may look. */
  @Singleton
  public static class Staff implements IdentityProvider<UsernamePasswordAuthenticationRequest> {

    private static final Map<String, String> ROLES = Map.of("ada", "admin", "ben", "viewer");

    @Override
    public Class<UsernamePasswordAuthenticationRequest> getRequestType() {
      return UsernamePasswordAuthenticationRequest.class;
    }

    @Override
    public Uni<SecurityIdentity> authenticate(
        UsernamePasswordAuthenticationRequest request, AuthenticationRequestContext context) {
      String name = request.getUsername();
      String password = String.valueOf(request.getPassword().getPassword());
      return ROLES.containsKey(name) && password.equals("s3cret of " + name)
          ? Uni.createFrom()
              .item(
                  QuarkusSecurityIdentity.builder()
                      .setPrincipal(new QuarkusPrincipal(name))
                      .addRole(ROLES.get(name))
                      .build())
          : Uni.createFrom().failure(new AuthenticationFailedException());
    }
  }

  @BeforeEach
  void startReplicas() {
    if (RUNNING.isEmpty()) {
      for (int id : REPLICAS) {
        RUNNING.add(start(id));
      }
    }
  }

  /** As the guide says. */
  private LoggedProcess start(int id) {
    List<String> command =
        LocalHost.java("-Dnode.id=" + id, "-Dquarkus.management.host=" + NETWORK + id);
    REPLICAS.forEach(
        member -> command.add("-Delection.members." + member + "=" + NETWORK + member + ":7101"));
    command.addAll(List.of("-jar", built.getBuiltArtifactPath().toAbsolutePath().toString()));
    // Kept, to be looked at when a test has failed.
    File log = new File("target/guarded-application-%d.txt".formatted(id));
    return new LoggedProcess(new ProcessBuilder(command).directory(directory), log.toPath());
  }

  @AfterAll
  static void killReplicas() {
    RUNNING.forEach(LoggedProcess::close);
  }

  private static URI url(int replica) {
    return URI.create("http://" + NETWORK + replica + ":7101/shop/api");
  }

  private static NodeAccess as(String name) {
    return NodeAccess.ANONYMOUS.withPassword(name, "s3cret of " + name);
  }

  private static int answer(String method, String url, @Nullable String name) throws Exception {
    HttpRequest.Builder request = HttpCalls.request(method, url, "");
    if (name != null) {
      byte[] login = (name + ":s3cret of " + name).getBytes(StandardCharsets.UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    return HttpCalls.send(request).statusCode();
  }

  private static List<NodeStatus> awaitLeader() {
    return Awaitility.await("all follow one leader")
        .atMost(PATIENCE)
        .ignoreException(NodeException.class)
        .until(
            () -> {
              RUNNING.forEach(LoggedProcess::assertAlive);
              List<NodeStatus> seen = new ArrayList<>();
              for (int replica : REPLICAS) {
                seen.add(NodeClient.of(url(replica), as("ben")).status());
              }
              return seen;
            },
            seen -> {
              Set<@Nullable Integer> leaders =
                  seen.stream().map(NodeStatus::leaderId).collect(Collectors.toSet());
              return leaders.size() == 1 && !leaders.contains(null);
            });
  }

  @Test
  void onlyAnAdminSteers() throws Exception {
    awaitLeader();
    for (int replica : REPLICAS) {
      String pause = url(replica) + "/election/pause";
      assertThat(answer("POST", pause, null)).isEqualTo(401);
      assertThat(answer("POST", pause, "eve")).isEqualTo(401);
      assertThat(answer("POST", pause, "ben")).isEqualTo(403);
      NodeClient node = NodeClient.of(url(replica), as("ada"));
      assertThat(node.status().paused()).isFalse();

      node.pause();

      Awaitility.await("paused").atMost(PATIENCE).until(() -> node.status().paused());
      node.resume();
    }
  }

  @Test
  void whoReadsLogsInOnBothPorts() throws Exception {
    awaitLeader();
    String operations = "http://" + NETWORK + "1:9000/q";
    for (String path : List.of("/election", "/election/history", "/election/members", "/orders")) {
      assertThat(answer("GET", url(1) + path, null)).as(path).isEqualTo(401);
      assertThat(answer("GET", url(1) + path, "ben")).as(path).isEqualTo(200);
    }
    // There is nothing in this application, and who may not read is not even told that.
    for (String path : List.of("/metrics", "/openapi", "/openapi.json")) {
      assertThat(answer("GET", operations + path, null)).as(path).isEqualTo(401);
      assertThat(answer("GET", operations + path, "ben")).as(path).isEqualTo(404);
    }
    assertThat(answer("GET", operations + "/health/ready", null)).isEqualTo(200);
  }
}
