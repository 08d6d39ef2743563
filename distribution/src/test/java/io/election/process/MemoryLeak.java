package io.election.process;

import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A Java agent that fills the heap of the process that it is loaded into. */
public final class MemoryLeak {

  private static final List<byte[]> KEPT = new ArrayList<>();

  private MemoryLeak() {}

  public static void agentmain(String arguments) {
    while (true) {
      KEPT.add(new byte[1 << 20]);
    }
  }

  static void loadInto(long pid, Path directory) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", MemoryLeak.class.getName());
    manifest
        .getMainAttributes()
        .putValue("Class-Path", Path.of("target", "test-classes").toUri().toString());
    Path agent = directory.resolve("leak.jar");
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    LoggedProcess.start(
            directory, Map.of(), List.of(jcmd, "" + pid, "JVMTI.agent_load", agent.toString()))
        .exitCode();
  }
}
