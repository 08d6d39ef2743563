package io.election.engines;

import io.election.fixtures.servers.EtcdServers;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link HostNameContract} on each engine. */
@Tag("long")
class HostNamesTest {

  @Nested
  final class OnEtcd extends HostNameContract.WithOwnConnections {
    OnEtcd() {
      super("etcd");
    }

    /** The cluster id follows from the advertised address, which is the same by default. */
    private final List<Integer> advertised = List.of(Ports.free());

    @Override
    int startServer(String name) throws IOException {
      return closedLater(EtcdServers.of(1, peers -> advertised)).ports().get(0);
    }

    @Test
    void aReplicaLeavesTheServerOfAnOutdatedAnswerOfDns() throws Exception {
      startHolder(false);
      placeUnrelated(2, false);
      hosts.resolveTo(2, 1);
      LoggedProcess misled = start("misled", false);
      awaitState(misled, HostNameReplica.LEADS);

      hosts.resolveTo(1);

      awaitOneLeader();
    }
  }

  @Nested
  final class OnRaft extends HostNameContract.WithOwnConnections {
    OnRaft() {
      super("raft");
    }

    @Override
    int startServer(String name) throws IOException {
      int port = Ports.free();
      // A node that finds its own name on loopback shows its status only to localhost.
      Path noNames = Files.writeString(directory.resolve(name + ".hosts"), "127.0.0.1 localhost\n");
      closedLater(
              SingleNode.start(
                  Files.createDirectory(directory.resolve(name)),
                  hosts.withPort(name),
                  "-Djdk.net.hosts.file=" + noNames,
                  "-Dquarkus.http.host=127.0.0.1",
                  "-Dquarkus.http.port=" + port,
                  "-Delection.security.insecure=true",
                  "-Delection.security.open-steering=true"))
          .awaitOutput("this node leads");
      return port;
    }

    @ParameterizedTest
    @CsvSource({
      "status, node 1 leads",
      "members list, leads",
      "doctor, 1 of 1",
      "watch --json, term",
      "elections list, round-"
    })
    void aCommandPassesAnAddressThatRefuses(String words, String printed) throws Exception {
      startHolder(true);
      hosts.resolveTo(2, 1);
      List<String> arguments = new ArrayList<>(List.of("-jar", Nodes.jar()));
      arguments.addAll(List.of(words.split(" ")));
      arguments.add("--url=https://" + hosts.withPort(PrivateHosts.NAME));
      arguments.add("--certificate-authority=" + authorityFile);

      java(arguments.toArray(String[]::new)).awaitOutput(printed);
    }
  }

  /** The API server always has TLS of its own, which a replica verifies or not. */
  @Nested
  final class OnKubernetes extends HostNameContract.WithOwnConnections {
    OnKubernetes() {
      super("kubernetes");
    }

    @Override
    int startServer(String name) throws Exception {
      Kubernetes server = closedLater(new Kubernetes());
      if (name.equals(PrivateHosts.NAME)) {
        authorityFile = server.certificate();
      }
      return server.ports().get(0);
    }

    @Override
    Socket secure(Socket client, SSLContext tls) {
      return client;
    }

    @Override
    boolean worksWithoutDns(boolean tls) {
      return tls;
    }
  }

  @Nested
  final class OnPostgreSql extends HostNameContract {
    OnPostgreSql() {
      super("jdbc");
    }

    @Override
    int startServer(String name) throws IOException {
      return closedLater(new Server.Database()).ports().get(0);
    }

    /** The driver first asks in eight bytes whether the server has TLS. */
    @Override
    Socket secure(Socket client, SSLContext tls) throws IOException {
      client.getInputStream().skipNBytes(8);
      client.getOutputStream().write('S');
      return super.secure(client, tls);
    }

    @Override
    boolean worksWithoutDns(boolean tls) {
      return false;
    }
  }
}
