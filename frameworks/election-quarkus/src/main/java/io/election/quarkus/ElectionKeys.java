package io.election.quarkus;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Map;
import java.util.Optional;

/**
 * The keys {@code election.*} of all frameworks, each with its default. Editors of Quarkus complete
 * the keys from this list, and {@code KeyListTest} generates the node's table, Spring's metadata
 * and the reference page from it.
 *
 * <p>Nothing injects this, since the container would refuse a bad value in words of its own. {@link
 * io.election.member.keys.Settings} reads the values.
 */
@ConfigMapping(prefix = "election")
interface ElectionKeys {

  /**
   * {@code raft}: a cluster of nodes decides who leads. An application can instead name an engine
   * on its class path, such as {@code jdbc}, {@code etcd} or {@code kubernetes}, and then runs no
   * node. Without this key, Spring Boot and Jakarta EE use {@code jdbc} unless other keys choose a
   * cluster.
   */
  // Values: jdbc, etcd, kubernetes, raft, …
  // Spring (no default): Chooses what decides who leads: jdbc, etcd, kubernetes, or raft for a
  // client or a member of a cluster. By default the other keys choose, and else the DataSource
  // decides.
  @WithDefault("raft")
  String engine();

  /** Nodes of another cluster are refused. A client that sets it uses no other cluster. */
  @WithDefault("local")
  String clusterId();

  /**
   * {@code host:port} of every member, this one included; by default 1 to 3 on {@code
   * 127.0.0.1:7101} to {@code 7103}. In dev mode, and in tests without a {@code node.id}, the node
   * is the only member.
   */
  // Spring: The host:port of every voting member by its id, this one included. With node.id, the
  // replicas are the members of a cluster.
  Map<String, String> members();

  /**
   * {@code host:port,…} of members of a running cluster. The node waits until it is added, and
   * needs only its own entry in {@code election.members}. A node that finds its own address in the
   * list helps to found the cluster instead, so all nodes can have the same value.
   */
  Optional<String> join();

  /**
   * Without Quarkus: the {@code host:port} to listen on. By default the port of the node's member
   * entry, on every interface unless that entry is a loopback address.
   */
  Optional<String> listen();

  /**
   * Whether nodes with empty data directories found a cluster without {@code election members
   * init}. By default they do so only on loopback. With {@code true}, a lost disk can cause two
   * leaders.
   */
  // Values: true, false
  Optional<String> bootstrap();

  /**
   * {@code auto}: the leader starts with the configured timings, and then derives timeout and
   * heartbeat interval from its measurements.
   */
  // Values: fixed, auto
  @WithDefault("fixed")
  String timings();

  /** The time between two heartbeats. */
  @WithDefault("100ms")
  String heartbeatInterval();

  Timeout timeout();

  /** The timeout of a call to a peer; by default half of {@code election.timeout.min}. */
  Optional<String> rpcTimeout();

  /** The largest relative difference in clock rates that the lease allows for. */
  @WithDefault("0.05")
  String maxClockDrift();

  /**
   * {@code file}, {@code h2}, or the name of a store on the class path. The profiles {@code file}
   * and {@code h2} set it.
   */
  // Values: file, h2, …
  @WithDefault("file")
  String storage();

  /** {@code rest}, {@code stream}, or the name of a transport on the class path. */
  // Values: stream, …
  // Spring (no default): The name of the transport between members; by default stream.
  @WithDefault("rest")
  String transport();

  /**
   * The node keeps its record in {@code node-ID} below it. In Quarkus' dev mode it is {@code
   * data/dev}.
   */
  @WithDefault("data")
  String dataDir();

  /**
   * 0 makes the node a witness, which never leads. 2 to 100 make it the likely next leader: the
   * follower with the highest priority campaigns first, and gets a third of the range of timeouts
   * as a head start. Among the other followers, a higher priority also tends to campaign sooner.
   */
  @WithDefault("1")
  String priority();

  /** On SIGTERM, hand leadership over before stopping. A leader drains in either case. */
  @WithDefault("true")
  boolean releaseOnShutdown();

  /**
   * How long a leader that stops or hands over waits for running {@code @LeaderOnly} calls and
   * tasks.
   */
  @WithDefault("25s")
  String drainTimeout();

  /**
   * Crash notification. {@code on}: a shell process beside the leader reports its death, so that
   * nobody waits for a timeout. Set it only if no work of the leader outlives its process. {@code
   * auto}, the default of {@code node.jar}: on where possible.
   */
  // Spring: unused
  @WithDefault("off")
  String lastWords();

  /**
   * {@code true}: after 3 s of failing health checks, the node hands over and does not campaign
   * until they have passed for 10 s. It keeps leading if nobody can take over, and campaigns if
   * nobody leads for 10 s. In a framework, a replica on any engine also offers its elections to
   * others.
   */
  @WithDefault("false")
  boolean resignWhenUnhealthy();

  /**
   * In a framework, {@code auto}: a replica campaigns only in the elections that it uses. {@code
   * always}: also without work. {@code never}: it leads no election and no partition, and a member
   * has priority 0.
   */
  // Values: auto, always, never
  @WithDefault("auto")
  String campaign();

  /**
   * How long a direct call waits for a busy lock, unless it states its own wait. {@code 0s} refuses
   * at once. By default a call waits twice the ttl, or five minutes inside a job. A call that can
   * be skipped waits a fifth of the ttl.
   */
  Optional<String> callWait();

  /**
   * How long a cancelled {@code Mono}, {@code Flux} or {@code Uni} keeps its lock, since its work
   * may go on; by default as {@code election.drain-timeout}. {@code 0s} releases it at once.
   */
  Optional<String> cancelledCallTime();

  /**
   * The {@code @Scheduled} methods without {@code @LeaderOnly} for which a stop of Quarkus waits,
   * if the application uses locks. {@code locking}: those that have asked for a lock, before the
   * observers of {@code ShutdownEvent}. {@code all}: every running one, after these observers.
   */
  // Spring: unused
  @WithDefault("locking")
  String awaitScheduledMethods();

  /**
   * {@code true}: after a cluster starts, its first leader waits up to 10 s until its peers answer
   * quickly, and only then leads. Quarkus tests and dev mode do not wait.
   */
  @WithDefault("true")
  boolean warmUp();

  /**
   * {@code true}: a Quarkus application serves the dashboard at {@code election.html}. In dev mode
   * it always does.
   */
  // Spring: unused
  @WithDefault("false")
  boolean dashboard();

  /**
   * The access to a Quarkus application's jobs over HTTP: {@code none}, {@code read} or {@code
   * write}. {@code auto} allows reading only in dev mode.
   */
  // Spring: unused
  @WithDefault("auto")
  String control();

  /**
   * The Quarkus interface that serves the dashboard, the overview and the actions of jobs: {@code
   * main} or {@code management}. It is required if the application has a management interface and
   * sets {@code election.control}.
   */
  // Spring: unused
  Optional<String> controlInterface();

  /**
   * In a framework, the name of the default election and the prefix of its jobs' ids; by default
   * the application's name. If you deploy one application twice on the same database or other
   * engine, give each deployment its own name. They still share named elections and locks.
   */
  Optional<String> applicationName();

  /**
   * All later fencing tokens are higher than this number. Set it when you change the engine. Nodes
   * raise their term to it, up to 2130706432.
   */
  @WithDefault("0")
  String tokenFloor();

  CircuitBreaker circuitBreaker();

  Schedule schedule();

  Named named();

  Client client();

  Jdbc jdbc();

  Fence fence();

  Etcd etcd();

  Security security();

  /** The keys {@code election.timeout.*}. */
  interface Timeout {

    /** The shortest election timeout, 10 ms or more. */
    @WithDefault("500ms")
    String min();

    /** The longest election timeout. */
    @WithDefault("1s")
    String max();

    /** The shortest timeout that {@code election.timings=auto} chooses, 10 ms or more. */
    @WithDefault("30ms")
    String floor();

    /**
     * The longest promise that this node makes, and the longest timeout that {@code auto} chooses;
     * 10 s at most.
     */
    @WithDefault("10s")
    String ceiling();
  }

  /** The keys {@code election.circuit-breaker.*}. */
  interface CircuitBreaker {

    /**
     * On {@code rest}: how long a peer must refuse every connection before the leader holds back
     * heartbeats to it.
     */
    // Spring: unused
    @WithDefault("5s")
    String threshold();

    /**
     * How long the leader holds back heartbeats to such a peer after each refused connection. A
     * peer that returns waits up to that long. By default, and with a delay of up to 1.5 heartbeat
     * intervals, the leader holds back every second heartbeat.
     */
    // Spring: unused
    Optional<String> delay();
  }

  /** The keys {@code election.schedule.*}. */
  interface Schedule {

    /**
     * The largest difference between two replicas' wall clocks. A next leader without job records
     * waits this long after the start of a cron job, so that it does not repeat it. Keep it below
     * {@code election.drain-timeout}. In Quarkus' dev mode it is {@code 0s}.
     */
    @WithDefault("5s")
    String maxClockSkew();

    /**
     * Where scheduled jobs keep their records: {@code auto} (in the engine, if it can), {@code
     * jdbc} (in the application's database, on any engine) or {@code none}. With {@code none}, a
     * firing during a change of leader is missed. On Raft, a cron job needs {@code jdbc} or {@code
     * none}.
     */
    // Values: auto, jdbc, none
    @WithDefault("auto")
    String store();

    /** Whether this replica stores and shows the latest runs, misses and actions of each job. */
    @WithDefault("true")
    boolean history();

    /**
     * Concerns a job of a named election whose id also has a record in the default election. {@code
     * true}: the job has moved from there, and shares that record. {@code false}: the record
     * belongs to another job. By default the job shares the record, but the start is refused while
     * the default election's leader uses it.
     */
    Optional<String> shareFormerRecords();

    /**
     * {@code summed}: all jobs in code share one set of meters. {@code each}: every job has its
     * own. The default is like {@code each}, with a warning above 1,000 jobs.
     */
    // Values: each, summed
    Optional<String> meters();

    /**
     * In Jakarta EE, how many jobs in code and catch-ups run at once. By default a server runs 16,
     * or two for each processor if that is more.
     */
    // Spring: unused
    Optional<String> threads();
  }

  /** The keys {@code election.named.*}. */
  interface Named {

    /** The longest ttl that a client may have; 1 s or more. */
    @WithDefault("15s")
    String maxTtl();

    /** Like {@code election.token-floor}, for named elections only. It allows higher values. */
    @WithDefault("0")
    String tokenFloor();
  }

  /** The keys {@code election.client.*}. */
  interface Client {

    /**
     * {@code http://host:port,…} of nodes. An application without a {@code node.id} is a client of
     * that cluster, and takes part in named elections. In dev mode and in tests it needs no
     * cluster.
     */
    // Spring: The URLs of nodes, separated by commas. The application is a client of that cluster.
    Optional<String> urls();

    /**
     * The length of a lease, 1 s or more. After a crash, the next leader waits this long. A leader
     * that stalls for longer loses its lease.
     */
    @WithDefault("5s")
    String ttl();

    /**
     * The name that others see for this holder; by default host and process id, or the {@code
     * node.id} of a member.
     */
    Optional<String> name();

    /**
     * The address that others see for this holder in {@code Leader.address()}; by default none, or
     * that of a member. It does not apply to the members' own election.
     */
    Optional<String> address();

    /** The user who logs in at the nodes, with the role {@code elect}. */
    Optional<String> user();

    /** The password of that user. */
    Optional<String> password();

    /** A file with that password instead. It is read again when it changes. */
    Optional<String> passwordFile();

    /**
     * A file with a bearer token instead of a user; not for members. It is read again on a change.
     */
    Optional<String> tokenFile();

    /** For {@code https}: a PEM file with the authorities to trust. */
    Optional<String> certificateAuthority();

    /** For {@code https}: a PEM file with the certificate to log in with. */
    Optional<String> certificate();

    /** A PEM file with the key of that certificate. */
    Optional<String> privateKey();
  }

  /** The keys {@code election.fence.*}. */
  interface Fence {

    /**
     * The data source that fenced methods write to, or {@code <default>}. It is required if the
     * application has several such beans; by default as {@code election.jdbc.datasource}.
     */
    Optional<String> datasource();

    /**
     * On Payara, plain JDBC connections join each transaction of a fenced call. {@code false} lets
     * such a call from an EJB use a second data source without XA, but then only JPA and EJBs are
     * fenced.
     */
    // Spring: unused
    @WithDefault("true")
    boolean enlist();

    /**
     * Tests and dev mode use rows of their own in the fence's table while they elect alone or have
     * fakes, so that they cannot lock real replicas out.
     */
    @WithDefault("true")
    boolean separateRows();
  }

  /** The keys {@code election.jdbc.*}. */
  interface Jdbc {

    /**
     * The name of a Quarkus data source, a Spring bean or a JNDI resource; by default the
     * application's default data source.
     */
    Optional<String> datasource();

    /**
     * The schema of the lease table; in MySQL and MariaDB, its database. By default the one in
     * which the table is found at the start, or else the current one.
     */
    Optional<String> schema();

    /** The name of the lease table; by default {@code election_lease}. */
    Optional<String> table();

    /**
     * {@code true} creates a missing table at once, {@code false} never. By default it is created,
     * but in an empty schema only after Flyway has run.
     */
    // Values: true, false
    Optional<String> createTable();
  }

  /** The keys {@code election.etcd.*}. */
  interface Etcd {

    /** {@code http://host:port,…} or {@code https://host:port,…} of each etcd member. */
    Optional<String> endpoints();

    /** The user who logs in at etcd. */
    Optional<String> user();

    /** The password of that user. */
    Optional<String> password();

    /**
     * For {@code https}: the name of a Quarkus TLS configuration, a Spring SSL bundle or an {@code
     * SSLContext} bean; by default Java's trust store.
     */
    Optional<String> tlsConfiguration();
  }

  /** The keys {@code election.security.*}. */
  interface Security {

    /**
     * A file with a secret of 16 characters or more, which signs all messages between members.
     * During a rotation it has one secret on each line.
     */
    Optional<String> sharedSecretFile();

    /**
     * With Quarkus: the {@code NAME} in {@code quarkus.tls.NAME.*}. The node speaks only TLS, with
     * a certificate that names {@code node-ID} or its host.
     */
    // Spring: unused
    Optional<String> tlsConfiguration();

    /** Without Quarkus: a PEM file with such a certificate. It needs the next two keys. */
    Optional<String> certificate();

    /** A PEM file with the key of that certificate. */
    Optional<String> privateKey();

    /** A PEM file with the authorities that sign the members' certificates. */
    Optional<String> certificateAuthority();

    /**
     * {@code true}: {@code node.jar} serves TLS with BoringSSL, so that more clients can reconnect
     * in time after the leader crashes. It works only on Linux.
     */
    @WithDefault("false")
    boolean nativeTls();

    /** {@code true}: reading needs a login. */
    @WithDefault("false")
    boolean protectReads();

    /**
     * {@code false}: in Spring Boot, a request to the Actuator endpoint must pass only the login
     * rule for its own path.
     */
    @WithDefault("true")
    boolean checkLoginRules();

    /**
     * {@code true}: trust the network. A node starts without a secret or TLS, and passwords and
     * tokens go over {@code http} beyond loopback.
     */
    @WithDefault("false")
    boolean insecure();

    /** {@code true}: if no login is configured, everybody may control the election. */
    // Spring: unused
    @WithDefault("false")
    boolean openSteering();

    /**
     * The names that this user of the role {@code elect} may lead, like {@code billing,shards/*};
     * by default all. The user of a certificate is its common name.
     */
    // Spring: unused
    Map<String, String> elect();
  }
}
