package io.election.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A CA, and a certificate of it for each of three nodes, made with the JDK's keytool. */
final class MemberCertificates {

  private static final String PASSWORD = "benchmark";

  private MemberCertificates() {}

  /** Writes them there, and returns how to connect to such a node. */
  static SocketFactory write(Path directory) throws Exception {
    keytool(directory, "-genkeypair -alias ca -dname CN=ca -ext bc:c -keystore ca.p12");
    keytool(directory, "-exportcert -rfc -alias ca -file ca.crt -keystore ca.p12");
    keytool(directory, "-importcert -noprompt -alias ca -file ca.crt -keystore trust.p12");
    for (int node = 1; node <= 3; node++) {
      String name = "node-" + node;
      String its = " -alias node -keystore " + name + ".p12";
      keytool(directory, "-genkeypair -dname CN=" + name + its);
      keytool(directory, "-certreq -file request" + its);
      keytool(
          directory,
          String.format(
              Locale.ROOT,
              "-gencert -rfc -alias ca -keystore ca.p12 -infile request -outfile signed -ext san=dns:%s,ip:127.0.0.1",
              name));
      Files.write(
          directory.resolve("chain"),
          List.of(
              Files.readString(directory.resolve("signed")),
              Files.readString(directory.resolve("ca.crt"))));
      keytool(directory, "-importcert -noprompt -file chain" + its);
    }
    KeyStore trusted =
        KeyStore.getInstance(directory.resolve("trust.p12").toFile(), PASSWORD.toCharArray());
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  static List<String> settings(int node) {
    return Stream.of(
            "election.security.tls-configuration=peers",
            "quarkus.tls.peers.key-store.p12.path=node-" + node + ".p12",
            "quarkus.tls.peers.key-store.p12.password=" + PASSWORD,
            "quarkus.tls.peers.trust-store.p12.path=trust.p12",
            "quarkus.tls.peers.trust-store.p12.password=" + PASSWORD)
        .map(setting -> "-D" + setting)
        .toList();
  }

  private static void keytool(Path directory, String arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Programs.ofJdk("keytool"));
    command.addAll(List.of(arguments.split(" ")));
    command.addAll(List.of("-storepass", PASSWORD));
    if (arguments.startsWith("-genkeypair")) {
      command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    }
    Path log = directory.resolve("keytool.log");
    int end =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start()
            .waitFor();
    if (end != 0) {
      throw new IllegalStateException("keytool " + arguments + ": " + Files.readString(log));
    }
  }
}
