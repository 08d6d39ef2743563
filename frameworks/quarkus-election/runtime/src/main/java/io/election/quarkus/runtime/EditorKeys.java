package io.election.quarkus.runtime;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Map;
import java.util.Optional;

/**
 * Lets editors complete the keys. They pass over the type {@code ConfigValue}, so {@code
 * KeyListTest} generates this copy of {@link io.election.quarkus.ElectionKeys}. Nothing runs it.
 */
@ConfigMapping(prefix = "election")
interface EditorKeys {

  @WithDefault("raft")
  String engine();

  @WithDefault("local")
  String clusterId();

  Map<String, String> members();

  Optional<String> join();

  Optional<String> listen();

  @WithDefault("true")
  boolean bootstrap();

  @WithDefault("fixed")
  String timings();

  @WithDefault("100ms")
  String heartbeatInterval();

  Timeout timeout();

  Optional<String> rpcTimeout();

  @WithDefault("0.05")
  String maxClockDrift();

  @WithDefault("file")
  String storage();

  @WithDefault("rest")
  String transport();

  @WithDefault("data")
  String dataDir();

  @WithDefault("1")
  String priority();

  @WithDefault("true")
  boolean releaseOnShutdown();

  @WithDefault("25s")
  String drainTimeout();

  @WithDefault("off")
  String lastWords();

  @WithDefault("false")
  boolean resignWhenUnhealthy();

  @WithDefault("auto")
  String campaign();

  Optional<String> callWait();

  Optional<String> cancelledCallTime();

  @WithDefault("false")
  boolean parallelAsyncCalls();

  @WithDefault("locking")
  String awaitScheduledMethods();

  @WithDefault("true")
  boolean warmUp();

  @WithDefault("false")
  boolean dashboard();

  @WithDefault("auto")
  String control();

  Optional<String> controlInterface();

  Optional<String> applicationName();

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

  interface Timeout {

    @WithDefault("500ms")
    String min();

    @WithDefault("1s")
    String max();

    @WithDefault("30ms")
    String floor();

    @WithDefault("10s")
    String ceiling();
  }

  interface CircuitBreaker {

    @WithDefault("5s")
    String threshold();

    Optional<String> delay();
  }

  interface Schedule {

    @WithDefault("5s")
    String maxClockSkew();

    @WithDefault("auto")
    String store();

    @WithDefault("true")
    boolean history();

    @WithDefault("true")
    boolean shareFormerRecords();

    Optional<String> meters();

    Optional<String> threads();
  }

  interface Named {

    @WithDefault("15s")
    String maxTtl();

    @WithDefault("0")
    String tokenFloor();
  }

  interface Client {

    Optional<String> urls();

    @WithDefault("5s")
    String ttl();

    Optional<String> name();

    Optional<String> address();

    Optional<String> user();

    Optional<String> password();

    Optional<String> passwordFile();

    Optional<String> tokenFile();

    Optional<String> certificateAuthority();

    Optional<String> certificate();

    Optional<String> privateKey();
  }

  interface Fence {

    Optional<String> datasource();

    Optional<String> enlist();

    Optional<String> separateRows();
  }

  interface Jdbc {

    Optional<String> datasource();

    Optional<String> schema();

    Optional<String> table();

    Optional<String> createTable();
  }

  interface Etcd {

    Optional<String> endpoints();

    Optional<String> user();

    Optional<String> password();

    Optional<String> tlsConfiguration();
  }

  interface Security {

    Optional<String> sharedSecretFile();

    Optional<String> tlsConfiguration();

    Optional<String> certificate();

    Optional<String> privateKey();

    Optional<String> certificateAuthority();

    @WithDefault("false")
    boolean nativeTls();

    @WithDefault("false")
    boolean protectReads();

    @WithDefault("true")
    boolean checkLoginRules();

    @WithDefault("false")
    boolean insecure();

    @WithDefault("false")
    boolean openSteering();

    Map<String, String> elect();
  }
}
