package io.election.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.member.ElectionNode;
import io.election.member.keys.KeySource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.LogManager;

/**
 * A member without a framework. It takes its keys as arguments like those of {@code node.jar}, and
 * hands over to each node whose id it reads from standard input.
 */
public final class PlainMember {

  private PlainMember() {}

  /**
   * Keeps the handlers while the JVM stops, since the hand-over at SIGTERM is timed by its line.
   */
  public static final class LastingLog extends LogManager {
    @Override
    public void reset() {}
  }

  public static void main(String... arguments) throws IOException {
    System.setProperty("java.util.logging.manager", LastingLog.class.getName());
    System.setProperty(
        "java.util.logging.SimpleFormatter.format", "%1$tF %1$tT.%1$tL %4$s %5$s%6$s%n");
    Map<String, String> keys = new HashMap<>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      keys.put(argument.substring("-D".length(), equals), argument.substring(equals + 1));
    }
    ElectionNode node = ElectionNode.builder(KeySource.of(keys)).start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .forEach(id -> node.control().transfer(Integer.parseInt(id)));
  }
}
