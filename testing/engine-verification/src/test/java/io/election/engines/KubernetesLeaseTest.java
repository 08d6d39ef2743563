package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.DistantRecords;
import io.election.contracts.lease.LeaseBackendContract;
import io.election.contracts.lease.LeaseNetwork;
import io.election.contracts.lease.LeaseServer;
import io.election.fixtures.servers.LocalHost;
import io.election.kubernetes.LeaseObjects;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract on the real API server, and what a pod is told that may not take part. */
@Tag("long")
@Timeout(180)
class KubernetesLeaseTest extends LeaseBackendContract {

  private static final Duration PATIENT = Duration.ofMinutes(1);

  private static Kubernetes kubernetes;

  @BeforeAll
  static void startKubernetes() throws Exception {
    kubernetes = new Kubernetes();
  }

  @AfterAll
  static void stopKubernetes() {
    if (kubernetes != null) {
      kubernetes.close();
    }
  }

  private static ConfigBuilder as(String token) {
    return new ConfigBuilder(Kubernetes.access(kubernetes.ports().get(0), token));
  }

  @Override
  protected LeaseServer startServer() {
    kubernetes.administrator().leases().delete();
    return new LeaseServer() {
      @Override
      public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
        return new RecordBackend(
            new DistantRecords(new LeaseObjects(as(Kubernetes.POD).build(), PATIENT), network),
            clock);
      }

      @Override
      public void restart() {
        kubernetes.kill();
        kubernetes.start();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  protected int seeds() {
    return 1;
  }

  @Test
  void whoCannotTakePartIsToldWhy() {
    assertRefused(as("guess"), "does not accept the login");
    assertRefused(
        as(Kubernetes.POD).withNamespace("kube-system"), "needs get, create and update on leases");
    assertRefused(as(Kubernetes.ADMINISTRATOR).withNamespace("typo"), "has no namespace typo");
    assertRefused(
        as(Kubernetes.POD).withTrustCerts(false), "certificate of Kubernetes is not trusted");
  }

  private static void assertRefused(ConfigBuilder access, String cause) {
    assertThatThrownBy(() -> acquire(access, List.of("billing"))).hasMessageContaining(cause);
  }

  @Test
  void quotaIsNamedAndNotTakenForMissingPermissions() throws IOException {
    apply("{apiVersion: v1, kind: Namespace, metadata: {name: small}}");
    apply(
        """
        {apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: small},
         spec: {hard: {count/leases.coordination.k8s.io: "0"}}}
        """);
    kubernetes.startController("resourcequota");

    assertThat(awaitRefusalIn("small", "exceeded quota: few")).doesNotContain("service account");
  }

  @Test
  void admissionIsNamedAndNotTakenForMissingPermissions() {
    apply("{apiVersion: v1, kind: Namespace, metadata: {name: strict}}");
    apply(
        """
        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy,
         metadata: {name: team},
         spec: {matchConstraints: {resourceRules: [{apiGroups: [coordination.k8s.io],
                  apiVersions: [v1], operations: [CREATE], resources: [leases]}]},
                validations: [{expression: "request.namespace != 'strict'",
                  message: name a team, reason: Forbidden}]}}
        """);
    apply(
        """
        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding,
         metadata: {name: team}, spec: {policyName: team, validationActions: [Deny]}}
        """);

    assertThat(awaitRefusalIn("strict", "name a team")).doesNotContain("service account");
  }

  /** A new rule takes a moment until it applies. */
  private static String awaitRefusalIn(String namespace, String cause) {
    String[] message = {""};
    try (LeaseObjects leases =
        new LeaseObjects(as(Kubernetes.ADMINISTRATOR).withNamespace(namespace).build(), PATIENT)) {
      LocalHost.await(
          () -> {
            try {
              leases.write(record("n" + System.nanoTime()), LeaseRecords.NO_VERSION);
            } catch (LeaseException refused) {
              message[0] = refused.getMessage();
            }
            return message[0].contains(cause);
          });
    }
    return message[0];
  }

  @Test
  void fieldsOfOthersSurviveWrites() throws LeaseException {
    apply(
        """
        {apiVersion: coordination.k8s.io/v1, kind: Lease,
         metadata: {name: owned, labels: {team: a}, annotations: {note: b},
           finalizers: [example.org/c],
           ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: d, uid: e}]}}
        """);
    Resource<Lease> object = kubernetes.administrator().leases().withName("owned");
    ObjectMeta before = object.get().getMetadata();
    try (LeaseObjects leases = new LeaseObjects(as(Kubernetes.POD).build(), PATIENT)) {
      assertThat(leases.write(record("owned"), before.getResourceVersion())).isTrue();
      assertThat(renew(leases, "owned")).isTrue();
    }

    ObjectMeta after = object.get().getMetadata();
    object.edit(lease -> lease.edit().editMetadata().withFinalizers().endMetadata().build());
    assertThat(after.getLabels()).isEqualTo(before.getLabels());
    assertThat(after.getAnnotations()).containsAllEntriesOf(before.getAnnotations());
    assertThat(after.getFinalizers()).isEqualTo(before.getFinalizers());
    assertThat(after.getOwnerReferences()).isEqualTo(before.getOwnerReferences());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void updateOfADeletedLeaseFails(boolean isCreatedAgain) throws LeaseException {
    String name = "deleted-" + isCreatedAgain;
    try (LeaseObjects leases = new LeaseObjects(as(Kubernetes.POD).build(), PATIENT)) {
      assertThat(leases.write(record(name), LeaseRecords.NO_VERSION)).isTrue();
      kubernetes.administrator().leases().withName(name).delete();
      if (isCreatedAgain) {
        apply("{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: " + name + "}}");
      }

      assertThat(renew(leases, name)).isFalse();
      assertThat(leases.read(List.of(name))).hasSize(isCreatedAgain ? 1 : 0);
    }
  }

  private static boolean renew(LeaseObjects leases, String name) throws LeaseException {
    LeaseRecords.Stored last = leases.lastWritten(name).orElseThrow();
    return leases.write(last.record(), last.version());
  }

  private static LeaseRecord record(String name) {
    return new LeaseRecord(name, new Owner("ada", "", "1"), 1, PATIENT, "");
  }

  private static void apply(String yaml) {
    kubernetes.administrator().resource("---\n" + yaml).create();
  }

  @Test
  void everyNameMakesAnObjectThatKubernetesTakes() throws LeaseException {
    List<String> names = List.of("shards/17", "Shards/17", "請求", "-", "x".repeat(255));

    assertThat(acquire(as(Kubernetes.POD), names)).extracting(Grant::name).isEqualTo(names);
  }

  private static List<Grant> acquire(ConfigBuilder access, List<String> names)
      throws LeaseException {
    try (LeaseBackend backend =
        new RecordBackend(new LeaseObjects(access.build(), PATIENT), System::nanoTime)) {
      return backend.acquire(names, new Owner("ada", "", "1"), PATIENT);
    }
  }
}
