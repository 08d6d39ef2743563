package io.election.engines;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * The real API server of Kubernetes on an etcd. A pod may do what our manifest allows, and no more.
 */
final class Kubernetes implements Server {

  /** The token of the service account {@code default}. */
  static final String POD = "pod";

  static final String ADMINISTRATOR = "administrator";

  private final Path directory;
  private final EtcdServers etcd;
  private final int port;
  private final KubernetesClient administrator;
  private final List<LoggedProcess> controllers = new ArrayList<>();
  private LoggedProcess process;

  Kubernetes() throws IOException, GeneralSecurityException {
    assumeTrue(LocalHost.has("kube-apiserver"), "kube-apiserver is not installed here");
    etcd = Etcd.started(1);
    port = Ports.free();
    directory = Files.createTempDirectory("election-kubernetes-");
    Files.write(
        directory.resolve("tokens"),
        List.of(
            ADMINISTRATOR + ",administrator,1,system:masters",
            POD + ",system:serviceaccount:default:default,2"));
    byte[] key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate().getEncoded();
    Files.write(
        directory.resolve("key"),
        List.of(
            "-----BEGIN PRIVATE KEY-----",
            Base64.getMimeEncoder().encodeToString(key),
            "-----END PRIVATE KEY-----"));
    administrator = new KubernetesClientBuilder().withConfig(access(port, ADMINISTRATOR)).build();
    start();
    try (InputStream manifest =
        Files.newInputStream(Path.of("../../backends/engine-kubernetes/rbac.yaml"))) {
      administrator.load(manifest).create();
    }
  }

  static Config access(int port, String token) {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl("https://127.0.0.1:" + port)
        .withTrustCerts(true)
        .withDisableHostnameVerification(true)
        .withOauthToken(token)
        .withNamespace("default")
        .withRequestRetryBackoffLimit(0)
        .build();
  }

  /** Returns the file with its certificate, which names {@code kubernetes}, and its authority. */
  Path certificate() {
    return directory.resolve("apiserver.crt");
  }

  KubernetesClient administrator() {
    return administrator;
  }

  @Override
  public List<Integer> ports() {
    return List.of(port);
  }

  @Override
  public void start() {
    process =
        new LoggedProcess(
            List.of(
                "kube-apiserver",
                "--etcd-servers=" + etcd.addresses(),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=" + directory,
                "--authorization-mode=RBAC",
                "--token-auth-file=" + directory.resolve("tokens"),
                "--service-account-issuer=test",
                "--service-account-key-file=" + directory.resolve("key"),
                "--service-account-signing-key-file=" + directory.resolve("key"),
                "--service-cluster-ip-range=10.0.0.0/24"),
            Path.of("target", "kube-apiserver.txt"));
    process.await(this::isReady);
  }

  /** Returns a file with which a program of Kubernetes acts as the administrator. */
  Path kubeconfig() throws IOException {
    return Files.writeString(
        directory.resolve("kubeconfig"),
        """
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: test}}]
            clusters:
              - {name: test, cluster: {server: "https://127.0.0.1:PORT", insecure-skip-tls-verify: true}}
            users: [{name: test, user: {token: TOKEN}}]
            """
            .replace("PORT", String.valueOf(port))
            .replace("TOKEN", ADMINISTRATOR));
  }

  /** Starts one of the controllers of Kubernetes, which runs until this is closed. */
  void startController(String name) throws IOException {
    controllers.add(
        new LoggedProcess(
            List.of(
                "kube-controller-manager",
                "--kubeconfig=" + kubeconfig(),
                "--controllers=" + name,
                "--leader-elect=false",
                "--secure-port=0"),
            Path.of("target", "kube-controller-manager.txt")));
  }

  private boolean isReady() {
    try {
      return "ok".equals(administrator.raw("/readyz"))
          && administrator.namespaces().withName("default").get() != null;
    } catch (KubernetesClientException notYet) {
      return false;
    }
  }

  @Override
  public void kill() {
    process.kill();
  }

  /** With those for its own lease, one in ten seconds. */
  @Override
  public long requests() {
    return LocalHost.sum(
        administrator.raw("/metrics"), "apiserver_request_total.*resource=\"leases\"");
  }

  @Override
  public void close() {
    administrator.close();
    controllers.forEach(LoggedProcess::kill);
    kill();
    etcd.close();
    LocalHost.delete(directory);
  }
}
