package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** An application server on loopback that deploys the WAR of {@code src/test/war} from a folder. */
final class JakartaServer extends LoggedProcess {

  static final String H2_SOURCE = "org.h2.jdbcx.JdbcDataSource";

  private static final Pattern RUN = Pattern.compile("job ran with token ([1-9][0-9]*)");

  private static final List<String> FLAGS =
      List.of(
          "-Xms400m",
          "-Xmx800m",
          "-XX:MetaspaceSize=400m",
          "-Djava.net.preferIPv4Stack=true",
          // Each undeployment waits for this long, and both servers have one clock.
          "-Delection.schedule.max-clock-skew=1s",
          // Soft references would keep class loaders that have not leaked.
          "-XX:SoftRefLRUPolicyMSPerMB=0");

  private final Path war;
  private final Path deployed;
  private final int port;
  private final int healthPort;

  private JakartaServer(
      List<String> command, Path log, Path war, Path folder, int port, int healthPort) {
    super(command, log);
    this.war = war;
    this.deployed = folder.resolve(war.getFileName());
    this.port = port;
    this.healthPort = healthPort;
  }

  private static List<String> command(List<String> arguments, String... more) {
    List<String> command = LocalHost.java(FLAGS.toArray(String[]::new));
    command.addAll(arguments);
    command.addAll(List.of(more));
    return command;
  }

  /** Starts WildFly with this database as its default one, so no key needs to name it. */
  static JakartaServer wildFly(Path war, String database) throws IOException {
    return wildFly(war, database, List.of());
  }

  /** The same with files that it deploys while it boots, and further options. */
  static JakartaServer wildFly(Path war, String database, List<Path> files, String... options)
      throws IOException {
    Path target = war.getParent();
    Path home = unzip(target.resolve("wildfly-dist.zip"), target.resolve("wildfly"));
    Path xml = home.resolve("standalone/configuration/standalone.xml");
    Files.writeString(
        xml,
        Files.readString(xml)
            .replaceFirst("<connection-url>[^<]*", "<connection-url>" + database)
            .replace(
                "</datasource>",
                "<validation><check-valid-connection-sql>SELECT 1</check-valid-connection-sql><validate-on-match>true</validate-on-match></validation></datasource>")
            .replace("scan-interval=\"5000\"", "scan-interval=\"300\"")
            .replace(
                "<extensions>",
                "<extensions><extension module=\"org.wildfly.extension.microprofile.health-smallrye\"/>")
            .replace(
                "<profile>",
                "<profile><subsystem xmlns=\"urn:wildfly:microprofile-health-smallrye:3.0\" security-enabled=\"false\"/>"));
    for (Path file : files) {
      Files.copy(file, home.resolve("standalone/deployments").resolve(file.getFileName()));
    }
    List<Integer> ports = Ports.consecutive(3);
    return new JakartaServer(
        command(
            List.of(
                "-Djboss.home.dir=" + home,
                "-Dorg.jboss.boot.log.file=" + home.resolve("standalone/log/server.log"),
                "-Dlogging.configuration=" + xml.resolveSibling("logging.properties").toUri(),
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/java.lang.invoke=ALL-UNNAMED",
                "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                "--add-opens=java.base/java.io=ALL-UNNAMED",
                "--add-opens=java.base/java.net=ALL-UNNAMED",
                "--add-opens=java.base/java.security=ALL-UNNAMED",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "--add-opens=java.management/javax.management=ALL-UNNAMED",
                "--add-opens=java.naming/javax.naming=ALL-UNNAMED",
                "-jar",
                home.resolve("jboss-modules.jar").toString(),
                "-mp",
                home.resolve("modules").toString(),
                "org.jboss.as.standalone",
                "-Djboss.http.port=" + ports.get(0),
                "-Djboss.https.port=" + ports.get(1),
                "-Djboss.management.http.port=" + ports.get(2)),
            options),
        target.resolve("wildfly.txt"),
        war,
        home.resolve("standalone/deployments"),
        ports.get(0),
        ports.get(2));
  }

  /** Returns the one folder that the archive holds. */
  private static Path unzip(Path archive, Path into) throws IOException {
    try (ZipInputStream entries = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
        Path file = into.resolve(entry.getName()).normalize();
        assertThat(file).startsWithRaw(into);
        Files.createDirectories(entry.isDirectory() ? file : file.getParent());
        if (!entry.isDirectory()) {
          Files.copy(entries, file);
        }
      }
    }
    try (Stream<Path> folders = Files.list(into)) {
      return folders.findFirst().orElseThrow();
    }
  }

  /** Returns the commands that make the resource {@code jdbc/NAME}. */
  static String payaraPool(String name, String type, String database, String options) {
    return """
    create-jdbc-connection-pool --idletimeout 0 --datasourceclassname %s %s --property user=sa:password=sa:URL=%s %4$s
    create-jdbc-resource --connectionpoolid %4$s jdbc/%4$s
    """
        .formatted(type, options, database.replaceAll("[:=]", "\\\\$0"), name);
  }

  /** Starts Payara Micro with this database under a JNDI name, and runs these admin commands. */
  static JakartaServer payara(Path war, String database, String... commands) throws IOException {
    Path target = war.getParent();
    Path root = target.resolve("payara");
    Path folder = Files.createDirectories(root.resolve("autodeploy"));
    Path afterBoot =
        Files.writeString(
            target.resolve("database.txt"),
            payaraPool("orders", H2_SOURCE, database, "--restype javax.sql.DataSource")
                + String.join("\n", commands));
    int port = Ports.free();
    return new JakartaServer(
        command(
            List.of(
                "-Delection.jdbc.datasource=jdbc/orders",
                "-jar",
                target.resolve("payara-micro.jar").toString(),
                "--nocluster",
                "--disablephonehome",
                "--port",
                Integer.toString(port),
                "--rootdir",
                root.toString(),
                "--prebootcommandfile",
                Path.of("../../examples/jakarta-ee/loopback.txt").toAbsolutePath().toString(),
                "--postbootcommandfile",
                afterBoot.toString())),
        target.resolve("payara.txt"),
        war,
        folder,
        port,
        port);
  }

  /** Waits until the log has this text so many times. */
  void awaitLines(String text, long times) {
    await(() -> count(text) >= times);
  }

  long count(String text) {
    return output().lines().filter(line -> line.contains(text)).count();
  }

  /** Returns the token of the job's latest run here, or 0. */
  long token() {
    return RUN.matcher(output())
        .results()
        .mapToLong(run -> Long.parseLong(run.group(1)))
        .max()
        .orElse(0);
  }

  /** Deploys the WAR, and waits until its timers fire. */
  void deploy() throws IOException {
    long starts = count("application started");
    Path copy = Files.copy(war, war.resolveSibling("copy"));
    Files.move(copy, deployed, StandardCopyOption.ATOMIC_MOVE);
    awaitLines("application started", starts + 1);
    awaitLines("timer fired", count("timer fired") + 2);
  }

  /** Deploys another archive, and returns whether the server has accepted it. */
  boolean deploy(Path archive) throws IOException {
    Path copy = Files.copy(archive, archive.resolveSibling("copy"));
    Files.move(
        copy, deployed.resolveSibling(archive.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    await(() -> isDeployed(archive) || hasMarker(archive, ".failed", "_deployFailed"));
    return isDeployed(archive);
  }

  /** Overwrites a deployment, whose marker stays meanwhile, and returns whether it has started. */
  boolean replaceOnWildFly(Path archive) throws IOException {
    String replaced = "WFLYSRV0016";
    long before = count(replaced);
    deploy(archive);
    awaitLines(replaced, before + 1);
    // After a failure, WildFly removes .isdeploying before the earlier .deployed.
    await(() -> hasNewMarker(archive, ".deployed") || hasNewMarker(archive, ".failed"));
    return hasNewMarker(archive, ".deployed");
  }

  private boolean hasNewMarker(Path archive, String end) {
    Path copy = deployed.resolveSibling(archive.getFileName());
    return Path.of(copy + end).toFile().lastModified() >= copy.toFile().lastModified();
  }

  /** Removes the WAR, and waits until the server says so. */
  void undeploy() throws IOException {
    long stops = count("application stopped");
    undeploy(war);
    awaitLines("application stopped", stops + 1);
  }

  void undeploy(Path archive) throws IOException {
    Files.delete(deployed.resolveSibling(archive.getFileName()));
    await(() -> !isDeployed(archive));
  }

  /** Both servers keep a marker beside a deployed archive until they have removed it. */
  private boolean isDeployed(Path archive) {
    return hasMarker(archive, ".deployed", "_deployed");
  }

  private boolean hasMarker(Path archive, String... ends) {
    return Stream.of(ends)
        .anyMatch(end -> Files.exists(deployed.resolveSibling(archive.getFileName() + end)));
  }

  /** Runs an operation with WildFly's command line. */
  void manageWildFly(String operation) {
    Path client = deployed.resolveSibling("../../bin/client/jboss-cli-client.jar");
    LoggedProcess.run(
        war.getParent(),
        LocalHost.java(
            "-jar",
            client.toString(),
            "--connect",
            "--timeout=60000",
            "--controller=127.0.0.1:" + healthPort,
            operation));
  }

  /** Returns the answer of the WAR to a request. */
  String page(String path) {
    return LocalHost.page(port, "/orders-1.0" + path, Duration.ofMinutes(1));
  }

  String readiness() {
    return LocalHost.page(healthPort, "/health/ready", Duration.ofMinutes(1));
  }

  /** Returns the lines of a thread dump that name a thread of ours. */
  List<String> electionThreads() {
    return ask("Thread.print").filter(line -> line.startsWith("\"election")).toList();
  }

  /** Collects garbage, and counts the class loaders of the WAR that remain. */
  long classLoaders() {
    // WildFly's loaders go only in the second collection, which the histogram makes.
    assertThat(ask("GC.run")).isNotEmpty();
    return ask("GC.class_histogram").filter(line -> line.contains("org.acme.Job$Marker")).count();
  }

  private Stream<String> ask(String command) {
    return LocalHost.jcmd(pid(), command).lines();
  }
}
