package io.election.engines;

import static io.election.fixtures.release.Internals.call;
import static io.election.fixtures.release.Internals.field;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.client.NodeAccess;
import io.election.etcd.EtcdCluster;
import io.election.etcd.EtcdElections;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.jdbc.JdbcElections;
import io.election.kubernetes.KubernetesElections;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** A replica that reaches its server by a host name, and prints each change of the leader. */
final class HostNameReplica {

  static final Duration TTL = Duration.ofSeconds(3);
  static final String LEADS = "leads";
  static final String KNOWS_SERVER = "knows its server";

  private HostNameReplica() {}

  /**
   * Takes the engine, the servers, the file of its authority or nothing, the election, and a name.
   */
  public static void main(String... arguments) throws Exception {
    Elections elections = open(arguments[0], arguments[1], arguments[2], arguments[4]);
    Election election = elections.election(arguments[3]);
    boolean knowsServer = false;
    String printed = "";
    while (true) {
      String state =
          election.isLeader()
              ? LEADS
              : "follows " + election.leader().map(Leader::id).orElse("nobody");
      if (!state.equals(printed)) {
        System.out.println(state);
        printed = state;
      }
      if (!knowsServer && knowsServer(arguments[0], elections)) {
        System.err.println(KNOWS_SERVER);
        knowsServer = true;
      }
      Thread.sleep(20);
    }
  }

  /**
   * Whether it has learnt what it needs without DNS. That happens in the background, and no API
   * shows it.
   */
  private static boolean knowsServer(String engine, Elections elections) {
    if (engine.equals("etcd")) {
      Object hosts = field(field(field(elections, "backend"), "etcd"), "hosts");
      return !(boolean) call(hosts, "needsIdentity")
          || (boolean) call(call(hosts, "identity"), "isKnown");
    }
    if (engine.equals("raft")) {
      Object driver = field(field(elections, "line"), "driver");
      Object url = call(driver, "likelyLeader");
      return !(boolean) call(driver, "mayBeBalancer", url)
          && (boolean) call(call(field(driver, "hosts"), "hostOf", url), "isKnown");
    }
    return true;
  }

  private static Elections open(String engine, String server, String authority, String name)
      throws Exception {
    boolean isVerified = !authority.isEmpty();
    String scheme = isVerified ? "https://" : "http://";
    String url = scheme + server.replace(",", "," + scheme);
    if (engine.equals("raft")) {
      NodeAccess access =
          isVerified
              ? NodeAccess.ANONYMOUS.withCertificateFiles(Path.of(authority), null, null)
              : NodeAccess.ANONYMOUS;
      return ElectionClient.connect(url).access(access).name(name).ttl(TTL).open();
    }
    LeasedElections.Builder builder =
        switch (engine) {
          case "etcd" ->
              EtcdElections.on(
                  isVerified
                      ? EtcdCluster.at(url).withTls(trusting(authority))
                      : EtcdCluster.at(url));
          case "jdbc" ->
              JdbcElections.on(
                  CandidateProcess.pool(
                      "jdbc:postgresql://"
                          + server
                          + "/postgres?user=election&sslmode="
                          + (isVerified ? "verify-full&sslrootcert=" + authority : "disable")));
          case "kubernetes" ->
              KubernetesElections.connect(
                  new ConfigBuilder(Kubernetes.access(0, Kubernetes.POD))
                      .withMasterUrl("https://" + server)
                      .withTrustCerts(!isVerified)
                      .withDisableHostnameVerification(!isVerified)
                      .withCaCertFile(isVerified ? authority : null)
                      .build());
          default -> throw new IllegalArgumentException(engine);
        };
    return builder.name(name).ttl(TTL).open();
  }

  private static SSLContext trusting(String authority) throws Exception {
    try (InputStream file = Files.newInputStream(Path.of(authority))) {
      return CertificateAuthority.context(
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file));
    }
  }
}
