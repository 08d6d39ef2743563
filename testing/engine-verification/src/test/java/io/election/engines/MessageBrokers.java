package io.election.engines;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts message brokers on loopback. Each start returns the keys for a Boot application. */
final class MessageBrokers implements AutoCloseable {

  static final Path RABBITMQ = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

  private final Path directory;
  private final List<Integer> ports = Ports.consecutive(3);
  private final String address = "127.0.0.1:" + ports.get(0);
  private final List<LoggedProcess> started = new ArrayList<>();

  MessageBrokers(Path directory) {
    this.directory = directory;
  }

  List<String> activeMq(Path jar) throws IOException {
    start(Map.of(), java(jar, "org.acme.JmsReceiver$Broker", "tcp://" + address))
        .awaitOutput("READY");
    return List.of("spring.activemq.broker-url=tcp://" + address);
  }

  List<String> kafka(Path jar) throws IOException {
    Files.writeString(
        directory.resolve("kafka.properties"),
        """
        process.roles=broker,controller
        node.id=1
        listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$d
        controller.quorum.voters=1@127.0.0.1:%2$d
        controller.listener.names=CONTROLLER
        log.dirs=kafka
        log.cleaner.dedupe.buffer.size=2097152
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        group.initial.rebalance.delay.ms=0
        """
            .formatted(address, ports.get(1)));
    LoggedProcess.run(
        directory,
        java(
            jar,
            "kafka.tools.StorageTool",
            "format",
            "-t",
            "ZWxlY3Rpb24tdHJpYWwtMQ",
            "-c",
            "kafka.properties"));
    start(Map.of(), java(jar, "kafka.Kafka", "kafka.properties"))
        .awaitOutput("Kafka Server started");
    return List.of(
        "spring.kafka.bootstrap-servers=" + address,
        "spring.kafka.producer.properties.linger.ms=0",
        "spring.kafka.consumer.auto-offset-reset=earliest",
        "spring.kafka.consumer.properties.session.timeout.ms=10000",
        "logging.level.org.apache.kafka=warn");
  }

  List<String> rabbitMq() {
    start(Map.of(), List.of("epmd", "-address", "127.0.0.1", "-port", ports.get(1).toString()));
    start(
            Map.of(
                "HOME", directory.toString(),
                "ERL_EPMD_PORT", ports.get(1).toString(),
                "RABBITMQ_NODENAME", "trial@localhost",
                "RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1",
                "RABBITMQ_NODE_PORT", ports.get(0).toString(),
                "RABBITMQ_DIST_PORT", ports.get(2).toString(),
                "RABBITMQ_MNESIA_BASE", directory.toString(),
                "RABBITMQ_LOG_BASE", directory.toString(),
                "RABBITMQ_ENABLED_PLUGINS_FILE", directory.resolve("plugins").toString(),
                "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                    "-kernel inet_dist_use_interface {127,0,0,1}"),
            List.of("env", "ERL_EPMD_ADDRESS=127.0.0.1", RABBITMQ.toString()))
        .awaitOutput("completed with");
    // The broker discards each message that is answered with an exception.
    return List.of(
        "spring.rabbitmq.addresses=" + address,
        "spring.rabbitmq.listener.simple.default-requeue-rejected=false",
        "spring.rabbitmq.listener.direct.default-requeue-rejected=false");
  }

  /** Returns the command for another main class inside a Boot jar. */
  private List<String> java(Path jar, String main, String... arguments) throws IOException {
    Path logging =
        Files.writeString(
            directory.resolve("logback.xml"),
            """
        <configuration>
          <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%m%n</pattern></encoder></appender>
          <root level="INFO"><appender-ref ref="out"/></root>
        </configuration>
        """);
    List<String> command =
        LocalHost.java(
            "-Xmx500m",
            "-Dlogback.configurationFile=" + logging,
            "-Dloader.main=" + main,
            "-cp",
            jar.toString(),
            "org.springframework.boot.loader.launch.PropertiesLauncher");
    command.addAll(List.of(arguments));
    return command;
  }

  private LoggedProcess start(Map<String, String> environment, List<String> command) {
    LoggedProcess process = LoggedProcess.start(directory, environment, command);
    started.add(0, process);
    return process;
  }

  @Override
  public void close() {
    started.forEach(LoggedProcess::close);
  }
}
