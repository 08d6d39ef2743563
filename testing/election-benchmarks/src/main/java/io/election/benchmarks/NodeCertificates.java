package io.election.benchmarks;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.ProcessCluster;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A self-signed certificate for each node on loopback. They are deleted when the program ends. */
record NodeCertificates(Path directory) {

  private static final String PASSWORD = "benchmark";
  private static final String TRUSTED = "nodes.crt";

  /**
   * @param kind {@code p256} or {@code rsa2048}
   */
  static NodeCertificates create(String kind) throws IOException {
    Programs.require("openssl");
    Path directory = Files.createTempDirectory("election-benchmark-tls");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> LocalHost.delete(directory)));
    String key = kind.equals("p256") ? "EC -groupname secp256r1" : "RSA -keysize 2048";
    StringBuilder trusted = new StringBuilder();
    for (int node : ProcessCluster.NODES) {
      String name = "node-" + node;
      String names = " -dname CN=" + name + " -ext bc:c -ext san=ip:127.0.0.1,dns:" + name;
      keytool(directory, name, "-genkeypair -keyalg " + key + names);
      keytool(directory, name, "-exportcert -rfc -file " + name + ".crt");
      String export = "openssl pkcs12 -nocerts -nodes -in %s.p12 -out %s.key -passin pass:%s";
      LoggedProcess.run(
          directory, List.of(Markdown.format(export, name, name, PASSWORD).split(" ", -1)));
      trusted.append(Files.readString(directory.resolve(name + ".crt")));
    }
    Files.writeString(directory.resolve(TRUSTED), trusted);
    return new NodeCertificates(directory);
  }

  private static void keytool(Path directory, String name, String arguments) {
    List<String> command = new ArrayList<>(List.of(LocalHost.jdk("keytool")));
    command.addAll(List.of(arguments.split(" ")));
    command.addAll(List.of("-keystore", name + ".p12", "-storepass", PASSWORD));
    LoggedProcess.run(directory, command);
  }

  /** The file with the certificates of all nodes. */
  Path trusted() {
    return directory.resolve(TRUSTED);
  }

  /** Writes a file of hosts that puts the names in the certificates on loopback. */
  Path writeHosts() throws IOException {
    return Files.writeString(
        directory.resolve("hosts"), "127.0.0.1 localhost node-1 node-2 node-3\n");
  }

  /** Gives each node a new certificate for its key, which the trusted one then vouches for. */
  void renew() {
    for (int node : ProcessCluster.NODES) {
      String name = "node-" + node;
      keytool(
          directory, name, "-selfcert -validity 30 -ext bc:c -ext san=ip:127.0.0.1,dns:" + name);
    }
  }

  List<String> settings() {
    return List.of(
        "election.security.tls-configuration=peers",
        "quarkus.tls.peers.key-store.p12.path=" + directory + "/node-${node.id}.p12",
        "quarkus.tls.peers.key-store.p12.password=" + PASSWORD,
        "quarkus.tls.peers.trust-store.pem.certs=" + directory.resolve(TRUSTED));
  }

  /** Lets a member of etcd serve its clients with the certificate of a node. */
  List<String> secureEtcd(List<String> command, int node, int clientPort) {
    List<String> secured = new ArrayList<>(command);
    String address = "://127.0.0.1:" + clientPort;
    secured.replaceAll(word -> word.replace("http" + address, "https" + address));
    secured.add("--cert-file=" + directory.resolve("node-" + node + ".crt"));
    secured.add("--key-file=" + directory.resolve("node-" + node + ".key"));
    return secured;
  }

  /** Real clients have their own machines, so the load uses BoringSSL, which costs the least. */
  void secure(ClientOptionsBase client) {
    client
        .setSsl(true)
        .setSslEngineOptions(new OpenSSLEngineOptions())
        .setTrustOptions(new PemTrustOptions().addCertPath(directory.resolve(TRUSTED).toString()));
  }
}
