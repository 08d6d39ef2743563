package io.election.engines;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Replicas of the application in {@code src/test/page}, with a login, and their server. */
final class ShopReplicas implements AutoCloseable {

  static final Path OUTPUT = Path.of("target/page").toAbsolutePath();
  static final String USER = "<i>ada" + Character.toString(0x202E);
  static final String PASSWORD = "secret";

  /** Only Quarkus accepts it. */
  static final String TOKEN = "opaque-token";

  private static final String LOGIN_BY_TOKEN =
      """
      BEAN public static class Tokens implements HttpAuthenticationMechanism {
        public Uni<SecurityIdentity> authenticate(RoutingContext call, IdentityProviderManager all) {
          String header = String.valueOf(call.request().getHeader("Authorization"));
          if (header.equals("Bearer %s")) {
            return Uni.createFrom().item(
                QuarkusSecurityIdentity.builder().setPrincipal(() -> "robot").addRole("admin").build());
          }
          return header.startsWith("Bearer ")
              ? Uni.createFrom().failure(new io.quarkus.security.AuthenticationFailedException())
              : Uni.createFrom().nullItem();
        }

        public Uni<ChallengeData> getChallenge(RoutingContext call) {
          return Uni.createFrom().item(new ChallengeData(401, "WWW-Authenticate", "Bearer"));
        }

        public int getPriority() {
          return 1;
        }
      }
      """
          .formatted(TOKEN);

  private static final int BATCHES = 10;
  private static final int JOBS_OF_BATCH = 100;
  private static final String LEAP_DAY = "0 0 0 29 2 ?";
  private static final String OFTEN = "0/2 * * * * ?";
  private static final Set<Path> BUILT = new HashSet<>();

  /** The Boot applications have Spring Security's defaults. */
  enum Stack {
    WEBMVC,
    WEBFLUX,
    JERSEY,
    QUARKUS
  }

  private final Stack stack;
  private final Path project;
  private final ShopServer server;
  private final List<LoggedProcess> running = new ArrayList<>();
  private int heapMegabytes = 300;

  /** Starts a server when the application is built. */
  interface Start<E extends Exception> {
    ShopServer server() throws E;
  }

  ShopReplicas(Stack stack) throws IOException {
    this(stack, stack.name(), List.of(), ShopServer::postgreSql);
  }

  /** Makes a Boot application that has all engines. */
  static ShopReplicas on(Start<Exception> start) throws Exception {
    List<String> engines =
        List.of(
            "io.election:engine-etcd:${election.version}",
            "io.election:engine-kubernetes:${election.version}",
            "org.mariadb.jdbc:mariadb-java-client");
    return new ShopReplicas(Stack.WEBMVC, "ENGINES", engines, start);
  }

  private <E extends Exception> ShopReplicas(
      Stack stack, String name, List<String> further, Start<E> start) throws IOException, E {
    this.stack = stack;
    this.project = OUTPUT.resolve(name);
    if (!BUILT.contains(project)) {
      build(further);
      BUILT.add(project);
    }
    for (Path sign : List.of(outage(), hang(), call())) {
      Files.deleteIfExists(sign);
    }
    this.server = start.server();
  }

  ShopServer server() {
    return server;
  }

  /** A replica's code takes these keys of the lock {@code order}, and holds them as it hangs. */
  void holdKeys(String replica, List<String> keys) throws IOException {
    Path written = Files.write(project.resolve("keys"), keys);
    Files.move(written, project.resolve("keys-" + replica), StandardCopyOption.ATOMIC_MOVE);
  }

  /** The job {@code upload} and every tenth tenant fail while this file exists. */
  Path outage() {
    return project.resolve("outage");
  }

  /** The slow jobs and the call of the lock {@code printer} last while this file exists. */
  Path hang() {
    return project.resolve("hang");
  }

  /** One replica deletes this file, and calls the lock {@code printer}. */
  Path call() {
    return project.resolve("call");
  }

  /** The schedule that switches a job off. */
  String off() {
    return stack == Stack.QUARKUS ? "off" : "-";
  }

  /** Starts a replica with so many idle jobs beside its four own, and returns its page's URL. */
  String start(String name, int idleJobs, String... keys) throws IOException {
    int port = Ports.free();
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Xmx" + heapMegabytes + "m",
                "-Doutage=" + outage(),
                "-Delection.client.name=" + name,
                "-Dcron.legacy=" + LEAP_DAY,
                "-Dcron.often=" + OFTEN,
                "-Dcron.sync=" + OFTEN,
                "-Dcron.tenants=" + off(),
                "-Dcron.slow=" + off(),
                "-Dcron.calls=" + off(),
                "-Dserver.port=" + port,
                "-Dquarkus.http.port=" + port));
    server.keys().forEach(key -> arguments.add("-D" + key));
    for (int batch = 0; batch < BATCHES; batch++) {
      arguments.add(
          "-Dcron.batch" + batch + "=" + (batch * JOBS_OF_BATCH < idleJobs ? LEAP_DAY : off()));
    }
    for (String key : keys) {
      arguments.add("-D" + key);
    }
    boolean isQuarkus = stack == Stack.QUARKUS;
    String jar = isQuarkus ? "target/quarkus-app/quarkus-run.jar" : "target/orders.jar";
    arguments.addAll(List.of("-jar", project.resolve(jar).toString()));
    LoggedProcess replica =
        new LoggedProcess(
            LocalHost.java(arguments.toArray(String[]::new)),
            Files.writeString(project.resolve(name + ".txt"), ""));
    running.add(replica);
    replica.awaitOutput(isQuarkus ? "Installed features" : "Started Shop");
    return "http://127.0.0.1:"
        + port
        + (isQuarkus ? "/election/index.html" : "/actuator/election/");
  }

  /** Starts a replica that has a job in code for each tenant, and no other job that runs. */
  String startWithTenants(String name, int tenants) throws IOException {
    return start(
        name,
        0,
        "cron.often=" + off(),
        "cron.sync=" + off(),
        "cron.tenants=" + OFTEN,
        "tenants=" + tenants);
  }

  /** Starts a replica that has the slow jobs, and no job that runs by itself. */
  String startWithSlowWork(String name, String... further) throws IOException {
    Stream<String> keys =
        Stream.of(
            "cron.often=" + off(),
            "cron.sync=" + off(),
            "cron.slow=" + LEAP_DAY,
            "cron.calls=" + OFTEN,
            "spring.task.scheduling.pool.size=4");
    return start(name, 0, Stream.concat(keys, Stream.of(further)).toArray(String[]::new));
  }

  void killOldest() {
    running.removeFirst().kill();
  }

  void signalNewest(String signal) {
    running.get(running.size() - 1).signal(signal);
  }

  void limitHeap(int megabytes) {
    heapMegabytes = megabytes;
  }

  String log(String replica) throws IOException {
    return Files.readString(project.resolve(replica + ".txt"));
  }

  void sql(String statement) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement sent = connection.createStatement()) {
      sent.execute(statement);
    }
  }

  void stopOldest() {
    running.remove(0).stop();
  }

  void stopAll() {
    running.forEach(LoggedProcess::stop);
    running.clear();
  }

  private void build(List<String> further) throws IOException {
    LocalHost.delete(Files.createDirectories(project));
    Files.createDirectories(project);
    if (stack == Stack.QUARKUS) {
      writeQuarkus();
    } else {
      writeBoot();
    }
    String pom = Files.readString(project.resolve("pom.xml"));
    OutsideBuild.writePom(project, pom, further.toArray(String[]::new));
    OutsideBuild build = new OutsideBuild(project, OutsideBuild.ROOT);
    build.run(project, "-Delection.version=" + build.version(), "package");
  }

  private void writeBoot() throws IOException {
    String starter = "org.springframework.boot:spring-boot-starter-";
    OutsideBuild.writePom(
        project,
        BootBuild.emptyPom(),
        "io.election:election-spring-boot-starter:${election.version}",
        starter + stack.name().toLowerCase(Locale.ROOT),
        starter + "actuator",
        starter + "security",
        starter + "jdbc",
        "org.postgresql:postgresql");
    write(
        source("public static void main(String[] a) { SpringApplication.run(Shop.class, a); }")
            .replace(
                "IMPORTS",
                "import org.springframework.boot.*; import org.springframework.scheduling.annotation.*;")
            .replace(
                "APPLICATION",
                "@org.springframework.boot.autoconfigure.SpringBootApplication @EnableScheduling")
            .replace("BEAN", "@org.springframework.stereotype.Component"),
        """
        spring.application.name=shop
        server.address=127.0.0.1
        management.endpoints.web.exposure.include=election
        management.endpoint.election.access=unrestricted
        spring.security.user.name=<i>ada\\u202e
        spring.security.user.password=secret
        """);
  }

  private void writeQuarkus() throws IOException {
    OutsideBuild.writePom(
        project,
        Files.readString(Path.of("src/test/fence/quarkus-pom.xml")),
        "io.election:quarkus-election:${election.version}",
        "io.election:engine-jdbc:${election.version}",
        "io.quarkus:quarkus-scheduler",
        "io.quarkus:quarkus-elytron-security-properties-file",
        "io.quarkus:quarkus-agroal",
        "io.quarkus:quarkus-jdbc-postgresql");
    write(
        source(LOGIN_BY_TOKEN)
            .replace(
                "IMPORTS",
                """
                import io.quarkus.scheduler.Scheduled;
                import io.quarkus.security.identity.*;
                import io.quarkus.security.runtime.QuarkusSecurityIdentity;
                import io.quarkus.vertx.http.runtime.security.*;
                import io.smallrye.mutiny.Uni;
                import io.vertx.ext.web.RoutingContext;
                """)
            .replace("APPLICATION", "")
            .replace("BEAN", "@jakarta.inject.Singleton"),
        """
        quarkus.application.name=shop
        quarkus.http.host=127.0.0.1
        quarkus.http.auth.basic=true
        election.control=write
        election.security.protect-reads=true
        quarkus.security.users.embedded.enabled=true
        quarkus.security.users.embedded.plain-text=true
        quarkus.security.users.embedded.users.<i>ada\\u202e=secret
        quarkus.security.users.embedded.roles.<i>ada\\u202e=admin
        """);
  }

  private static String source(String main) throws IOException {
    StringBuilder members = new StringBuilder(main);
    for (int batch = 0; batch < BATCHES; batch++) {
      members.append("BEAN public static class Batch" + batch + " {\n");
      for (int job = 0; job < JOBS_OF_BATCH; job++) {
        members.append(
            "@Scheduled(cron = \"${cron.batch%1$d}\") @LeaderOnly @JobOptions(id = \"report-%2$d\") public void report%2$d() {}\n"
                .formatted(batch, batch * JOBS_OF_BATCH + job));
      }
      members.append("}\n");
    }
    return Files.readString(Path.of("src/test/page/Shop.java.template"))
        .replace("MEMBERS", members);
  }

  private void write(String source, String properties) throws IOException {
    Path main = project.resolve("src/main");
    Files.writeString(
        Files.createDirectories(main.resolve("java/org/acme")).resolve("Shop.java"), source);
    Files.writeString(
        Files.createDirectories(main.resolve("resources")).resolve("application.properties"),
        properties);
  }

  @Override
  public void close() {
    running.forEach(LoggedProcess::close);
    server.close().run();
  }
}
