package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.Leadership;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * One application in processes of its own: one is the only member of a cluster, the others are
 * clients of that.
 */
class ClientApplicationTest {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** Each process that tests has loopback addresses of its own, so all ports are free there. */
  private static final String NETWORK =
      "127.%d.%d."
          .formatted(
              1 + ProcessHandle.current().pid() / 250 % 250, ProcessHandle.current().pid() % 250);

  private static final String MEMBER = NETWORK + "11";

  /** Nobody takes over within the time of this test unless a name is given back. */
  private static final String TTL = "10m";

  @RegisterExtension
  static final QuarkusProdModeTest APPLICATION =
      new QuarkusProdModeTest()
          .withApplicationRoot(classes -> classes.addClasses(Leads.class, Greeter.class))
          .setRun(false);

  @TempDir private File directory;

  @ProdBuildResults private ProdModeTestResults built;

  private final List<Process> running = new ArrayList<>();

  /** Takes part in an election from the first question on. */
  @Path("/leads/{name}")
  public static class Leads {

    @Inject Elections elections;

    @GET
    public String token(@PathParam("name") String name) {
      return elections.election(name).leadership().map(Leadership::term).orElse(0L).toString();
    }

    @GET
    @Path("/unnamed")
    @LeaderOnly(onFollower = OnFollower.THROW)
    public String unnamed() {
      return "1";
    }
  }

  /** Takes part from the start on. */
  @ApplicationScoped
  public static class Greeter {

    @Inject
    @Named("greeting")
    Election greeting;
  }

  private Process start(String host, String... settings) throws IOException {
    Process process = launch(host, settings);
    awaited(host + " is ready").until(() -> get(host, "/q/health/ready").statusCode() == 200);
    return process;
  }

  private Process launch(String host, String... settings) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(java.nio.file.Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Short runs: what a second compiler makes of them comes too late.
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of(settings));
    command.addAll(List.of("-jar", built.getBuiltArtifactPath().toAbsolutePath().toString()));
    Process process =
        new ProcessBuilder(command)
            .directory(directory)
            .redirectErrorStream(true)
            // Kept, to be looked at when a test has failed.
            .redirectOutput(new File("target/client-application-%s.txt".formatted(host)))
            .start();
    running.add(process);
    return process;
  }

  private Process startClient(String host) throws IOException {
    return start(
        host,
        "-Dquarkus.http.host=" + host,
        "-Dquarkus.http.port=7101",
        "-Delection.control=read",
        "-Delection.client.urls=http://" + MEMBER + ":7101",
        "-Delection.client.ttl=" + TTL);
  }

  private static ConditionFactory awaited(String what) {
    return Awaitility.await(what)
        .atMost(Duration.ofMinutes(3))
        .ignoreExceptionsInstanceOf(IOException.class);
  }

  private static HttpResponse<String> get(String host, String path)
      throws IOException, InterruptedException {
    URI url = URI.create("http://" + host + ":7101" + path);
    return HTTP.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
  }

  private static long token(String host, String name) throws IOException, InterruptedException {
    HttpResponse<String> answer = get(host, "/leads/" + name);
    return answer.statusCode() == 200 ? Long.parseLong(answer.body()) : 0;
  }

  @AfterEach
  void killAll() {
    running.forEach(Process::destroyForcibly);
  }

  @Test
  void oneStopsAndTheOtherTakesOver() throws Exception {
    start(
        MEMBER,
        "-Dnode.id=1",
        "-Delection.members.1=" + MEMBER + ":7101",
        // It would refuse its own application's name to the clients.
        "-Delection.application-name=member",
        // The member must still lead when the first client gives its name back.
        "-Delection.timeout.min=4s",
        "-Delection.timeout.max=5s",
        "-Delection.client.ttl=" + TTL,
        "-Delection.named.max-ttl=" + TTL);
    String one = NETWORK + "12";
    String other = NETWORK + "13";
    Process first = startClient(one);
    startClient(other);
    long token = awaited("one leads").until(() -> token(one, "billing"), led -> led > 0);
    assertThat(token(other, "billing")).isZero();
    awaited("the other shows the holder")
        .until(() -> get(other, "/election/overview").body().contains("\"" + token + "\""));

    awaited("one runs the unnamed method").until(() -> token(one, "any/unnamed") > 0);
    assertThat(get(other, "/leads/any/unnamed").statusCode()).isEqualTo(503);

    first.destroy();

    awaited("the other runs it").until(() -> token(other, "any/unnamed") > 0);

    assertThat(awaited("the other leads").until(() -> token(other, "billing"), led -> led > 0))
        .isGreaterThan(token);
    assertThat(
            awaited("somebody greets")
                .until(
                    () -> List.of(token(MEMBER, "greeting"), token(other, "greeting")),
                    tokens -> tokens.stream().anyMatch(led -> led > 0)))
        .containsOnlyOnce(0L);
  }

  /** Two of three are not the leader of the cluster, and ask that over the network. */
  @Tag("long")
  @Test
  void eachMemberLeadsWhatItAloneWants() throws Exception {
    List<String> hosts = List.of(NETWORK + "21", NETWORK + "22", NETWORK + "23");
    for (String host : hosts) {
      launch(
          host,
          "-Dnode.id=" + (1 + hosts.indexOf(host)),
          "-Delection.members.1=" + hosts.get(0) + ":7101",
          "-Delection.members.2=" + hosts.get(1) + ":7101",
          "-Delection.members.3=" + hosts.get(2) + ":7101");
    }

    for (String host : hosts) {
      awaited(host + " leads").until(() -> token(host, "of-" + host), led -> led > 0);
    }
  }

  /** What is built in for members answers nothing where there is no node. */
  @Test
  void clientWithoutAClusterServesItsOwnEndpointsAlone() throws Exception {
    String client = NETWORK + "14";
    startClient(client);

    assertThat(get(client, "/leads/billing").body()).isEqualTo("0");
    for (String path : List.of("/leader", "/election", "/election/events", "/elections/billing")) {
      HttpResponse<String> answer = get(client, path);
      assertThat(answer.statusCode()).as(path).isEqualTo(404);
      assertThat(answer.body()).contains("this application has no node");
    }
    assertThat(Stream.of(directory.list())).as("no record of a node").isEmpty();
  }
}
