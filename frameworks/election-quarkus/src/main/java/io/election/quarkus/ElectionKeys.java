package io.election.quarkus;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.WithDefault;
import java.util.Map;

/**
 * The keys {@code election.*}, each with its default. The table on the reference page is made of
 * these comments.
 *
 * <p>Values come as they were written, so that a refusal can name the key, what stands there and
 * the way out; {@link io.election.member.runtime.NodeConfiguration} is what they mean. Nothing
 * injects this: the container would check it first, with words of its own.
 */
@ConfigMapping(prefix = "election")
public interface ElectionKeys {

  /**
   * Who decides who leads: {@code raft}, a cluster of nodes. In an application with the Quarkus
   * extension also the name of an engine on the class path, such as {@code jdbc}, a table of its
   * database; then it has no node, and the keys of nodes mean nothing.
   */
  @WithDefault("raft")
  ConfigValue engine();

  /** Nodes of another cluster are refused. */
  @WithDefault("local")
  ConfigValue clusterId();

  /**
   * {@code host:port} of every voting member, this one included; by default 1 to 3 on {@code
   * 127.0.0.1:7101} to {@code 7103}. The first start decides who is a member; later this key only
   * gives addresses. In dev mode, and in tests without a {@code node.id}, the node is the only
   * member.
   */
  Map<String, ConfigValue> members();

  /**
   * {@code host:port,…} of members of a running cluster: this node never begins a cluster of its
   * own, but waits until it is added to that one. Of {@code election.members} it needs its own
   * address alone. A node that is named here itself begins the cluster, so all may have the same
   * value.
   */
  ConfigValue join();

  /**
   * For a member without Quarkus: {@code host:port} to listen on. By default the port of its own
   * member entry: on loopback if that entry is there, else on every interface.
   */
  ConfigValue listen();

  /**
   * {@code false}: a node with an empty data directory never founds a cluster. It waits until its
   * cluster calls, or for {@code election members init}. Only this rules out a second cluster after
   * disks are lost.
   */
  @WithDefault("true")
  ConfigValue bootstrap();

  /**
   * {@code auto}: a leader begins with the configured timings, and then chooses timeout and
   * heartbeat interval from what it measures. The timeout stays between {@code
   * election.timeout.floor} and {@code election.timeout.ceiling}.
   */
  @WithDefault("fixed")
  ConfigValue timings();

  /** Between two rounds of heartbeats. */
  @WithDefault("100ms")
  ConfigValue heartbeatInterval();

  Timeout timeout();

  /** The longest that one call to one peer may take; by default half of the shortest timeout. */
  ConfigValue rpcTimeout();

  /** The largest relative error between two nodes' clock rates that the lease allows for. */
  @WithDefault("0.05")
  ConfigValue maxClockDrift();

  /**
   * {@code file}, {@code h2}, or the name of a store on the class path. The profiles {@code file}
   * and {@code h2} set it.
   */
  @WithDefault("file")
  ConfigValue storage();

  /** {@code rest}, {@code stream}, or the name of a transport on the class path. */
  @WithDefault("rest")
  ConfigValue transport();

  /** Each node keeps its record in {@code node-ID} below it. In dev mode it is {@code data/dev}. */
  @WithDefault("data")
  ConfigValue dataDir();

  /**
   * 0: votes and never leads (a witness). 2 to 100: preferred. After a leader died, a node of
   * priority <i>p</i> draws its timeout from the first <i>p</i>-th part of the range: it is likely
   * to lead then, and never blocks who is quicker.
   */
  @WithDefault("1")
  ConfigValue priority();

  /** On SIGTERM, hand leadership over before stopping. A leader drains in either case. */
  @WithDefault("true")
  ConfigValue releaseOnShutdown();

  /**
   * How long a leader that stops or hands over renews its lease for running {@code @LeaderOnly}
   * calls and tasks. At this limit it warns and gives the lease up.
   */
  @WithDefault("25s")
  ConfigValue drainTimeout();

  /**
   * {@code on}: a small process beside the node, a shell script with {@code curl}, tells the others
   * when the node has died while it led; they do not wait for a timeout then. Set it only if
   * nothing that your leader starts outlives its process. {@code auto}: where that is possible,
   * which {@code node.jar} has as its default.
   */
  @WithDefault("off")
  ConfigValue lastWords();

  /**
   * {@code true}: while a health check of the application is down for three seconds and more, hand
   * leadership over and do not stand for election, until all have been up for ten. If no other
   * member can take over, this one leads on; if nobody leads for ten seconds, it stands all the
   * same.
   */
  @WithDefault("false")
  ConfigValue resignWhenUnhealthy();

  /**
   * {@code true}: for half a minute after its start, the node practises hand-overs inside its
   * process, so that real ones run compiled code. Tests and dev mode never do.
   */
  @WithDefault("true")
  ConfigValue warmUp();

  /**
   * {@code true}: an application with the Quarkus extension serves the dashboard, at {@code
   * election.html} beside the endpoints of its node. In dev mode it always does.
   */
  @WithDefault("false")
  ConfigValue dashboard();

  /**
   * All later fencing tokens are higher than this number. Set it when you change the engine. The
   * engine stores it, and never lowers it. Nodes raise their term to it, up to 2130706432.
   */
  @WithDefault("0")
  ConfigValue tokenFloor();

  Schedule schedule();

  Named named();

  Client client();

  Jdbc jdbc();

  Etcd etcd();

  Security security();

  /** The keys {@code election.timeout.*}. */
  interface Timeout {

    /**
     * The shortest election timeout, 10 ms or more. A new one is drawn from the range each time.
     */
    @WithDefault("500ms")
    ConfigValue min();

    /** The longest election timeout. */
    @WithDefault("1s")
    ConfigValue max();

    /** With {@code election.timings=auto}: the shortest timeout that is chosen, 10 ms or more. */
    @WithDefault("30ms")
    ConfigValue floor();

    /** The longest promise that this node makes, whatever a leader asks for; 10 s at most. */
    @WithDefault("10s")
    ConfigValue ceiling();
  }

  /** The keys {@code election.schedule.*}. */
  interface Schedule {

    /**
     * The largest difference between two replicas' wall clocks. A hand-over waits for so long after
     * the start of a {@code @LeaderOnly} cron job, so that the next leader does not repeat the
     * firing. Keep it below {@code election.drain-timeout}. In dev mode it is {@code 0s}.
     */
    @WithDefault("5s")
    ConfigValue maxClockSkew();
  }

  /** The keys {@code election.named.*}. */
  interface Named {

    /** The longest lease that a client of a named election may have; 1 s at least. */
    @WithDefault("15s")
    ConfigValue maxTtl();

    /**
     * Like {@code election.token-floor}, for named elections alone. Nodes need it for a floor that
     * their term cannot reach.
     */
    @WithDefault("0")
    ConfigValue tokenFloor();
  }

  /** The keys {@code election.client.*}. */
  interface Client {

    /**
     * {@code http://host:port,…} of nodes: an application with the Quarkus extension and without a
     * {@code node.id} is no member, but a client of that cluster, and takes part in its named
     * elections alone. In dev mode and in tests it needs no cluster and asks none.
     */
    ConfigValue urls();

    /**
     * How long a name has no leader after the application that led it has crashed: 1 s at least,
     * {@code election.named.max-ttl} of the cluster at most.
     */
    @WithDefault("5s")
    ConfigValue ttl();

    /**
     * What others see as the leader of a name; by default the {@code node.id} of a member, and
     * elsewhere the names of host and process.
     */
    ConfigValue name();

    /** As whom to log in at the nodes; needs the role {@code elect} there. */
    ConfigValue user();

    /** The password of that user. */
    ConfigValue password();

    /** Instead: a file with that password. It is read again when it changes. */
    ConfigValue passwordFile();

    /**
     * Instead of a user: a file with a bearer token, for an application that is no member. It is
     * read again when it changes.
     */
    ConfigValue tokenFile();

    /** For {@code https}: a file with the certificates (PEM) of who vouches for the nodes. */
    ConfigValue certificateAuthority();

    /** For {@code https}: a file with the certificate (PEM) to log in with. */
    ConfigValue certificate();

    /** A file with the private key (PEM, PKCS #8) of that certificate. */
    ConfigValue privateKey();
  }

  /** The keys {@code election.jdbc.*}. */
  interface Jdbc {

    /**
     * For {@code election.engine=jdbc}: the name of a data source of the application, as in {@code
     * quarkus.datasource.NAME.jdbc.url}; by default the one without a name.
     */
    ConfigValue datasource();

    /**
     * The schema of the table of leases; in MySQL and MariaDB, its database. By default the schema
     * in which the bare name finds the table at the start, and else the current one.
     */
    ConfigValue schema();

    /** The name of the table of leases, without its schema; by default {@code election_lease}. */
    ConfigValue table();

    /**
     * Whether a missing table of leases is created: {@code true} at once, {@code false} never. By
     * default it is created, but in an empty schema only after Flyway has had its turn.
     */
    ConfigValue createTable();
  }

  /** The keys {@code election.etcd.*}. */
  interface Etcd {

    /**
     * For {@code election.engine=etcd}: where it is, {@code http://host:port,…} or {@code
     * https://host:port,…} of each member.
     */
    ConfigValue endpoints();

    /** As whom to log in at etcd. */
    ConfigValue user();

    /** The password of that user. */
    ConfigValue password();

    /**
     * For {@code https}: the name of a configuration of the Quarkus TLS registry ({@code
     * quarkus.tls.NAME.trust-store…}, {@code .key-store…}); by default what Java trusts.
     */
    ConfigValue tlsConfiguration();
  }

  /** The keys {@code election.security.*}. */
  interface Security {

    /**
     * A file with at least 16 characters, the same on every member: each message between nodes is
     * signed with it. While it is changed, the new one stands in a line of its own.
     */
    ConfigValue sharedSecretFile();

    /**
     * The name of a configuration of the Quarkus TLS registry ({@code quarkus.tls.NAME.key-store…},
     * {@code .trust-store…}): the node speaks TLS only, and members show each other certificates
     * that name them {@code node-ID}.
     */
    ConfigValue tlsConfiguration();

    /**
     * For a member without Quarkus: a file with its certificate (PEM), which names it {@code
     * node-ID}. It speaks TLS only, and needs the next two keys.
     */
    ConfigValue certificate();

    /** A file with the private key (PEM) of that certificate. */
    ConfigValue privateKey();

    /** A file with the certificates (PEM) that sign those of the members. */
    ConfigValue certificateAuthority();

    /** {@code true}: reading needs a login. */
    @WithDefault("false")
    ConfigValue protectReads();

    /** {@code true}: start although strangers can reach a member and nothing proves who is one. */
    @WithDefault("false")
    ConfigValue insecure();

    /** {@code true}: where nobody can log in, everybody who reaches the port may steer. */
    @WithDefault("false")
    ConfigValue openSteering();

    /**
     * Which named elections this user may win who has the role {@code elect}: names, with commas
     * between them, or how they begin, like {@code billing,shards/*}. By default all. For a
     * certificate, the user is its common name.
     */
    Map<String, ConfigValue> elect();
  }
}
