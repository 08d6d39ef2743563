package io.election.engines;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The running server of some {@link ShopReplicas}.
 *
 * @param url empty unless it is a database
 * @param keys make a replica use it
 * @param fail begins an outage, which {@code recover} ends
 */
record ShopServer(String url, List<String> keys, Runnable fail, Runnable recover, Runnable close) {

  private static final String NO_DATABASE =
      "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration";

  static ShopServer postgreSql() throws IOException {
    PostgreSql server = PostgreSql.start(PostgreSql.programs().orElseThrow());
    return database(server.url("postgres"), server::stop, server::start, server::close);
  }

  /** It freezes, so its connections stay open. */
  static ShopServer mariaDb() throws IOException {
    MySql server = MySql.startMariaDb(MySql.mariaDbProgram().orElseThrow());
    String pid = String.valueOf(server.pid());
    return database(
        "jdbc:mariadb://127.0.0.1:"
            + server.port()
            + "/shop?user=root&createDatabaseIfNotExist=true",
        () -> LoggedProcess.run("kill", "-STOP", pid),
        () -> LoggedProcess.run("kill", "-CONT", pid),
        server::close);
  }

  /** It freezes too. */
  static ShopServer etcd() throws IOException {
    var server = Server.Etcd.started(1);
    return new ShopServer(
        "",
        List.of(
            NO_DATABASE, "election.engine=etcd", "election.etcd.endpoints=" + server.addresses()),
        () -> server.signal("STOP", 0),
        () -> server.signal("CONT", 0),
        server::close);
  }

  /** A replica has the rights of the shipped manifests. */
  static ShopServer kubernetes() throws Exception {
    Kubernetes server = new Kubernetes();
    Path rights = OutsideBuild.ROOT.resolve("backends/engine-kubernetes/rbac-keys.yaml");
    server.administrator().resourceList(Files.readString(rights)).create();
    return new ShopServer(
        "",
        List.of(
            NO_DATABASE,
            "election.engine=kubernetes",
            "kubernetes.master=https://127.0.0.1:" + server.ports().getFirst(),
            "kubernetes.namespace=default",
            "kubernetes.trust.certificates=true",
            "kubernetes.disable.hostname.verification=true",
            "kubernetes.auth.tryKubeConfig=false",
            "kubernetes.auth.tryServiceAccount=false",
            "kubernetes.auth.token=" + Kubernetes.POD),
        server::kill,
        server::start,
        server::close);
  }

  private static ShopServer database(String url, Runnable fail, Runnable recover, Runnable close) {
    List<String> keys =
        List.of(
            "election.engine=jdbc",
            "spring.datasource.url=" + url,
            "quarkus.datasource.jdbc.url=" + url);
    return new ShopServer(url, keys, fail, recover, close);
  }
}
