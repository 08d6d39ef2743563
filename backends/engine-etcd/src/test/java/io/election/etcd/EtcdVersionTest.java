package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdVersionTest {

  @ParameterizedTest
  @ValueSource(strings = {"3.3.27", "3.4.4", "3.4.30", "3.5.0", "3.5.12"})
  void versionThatRevokesLiveLeasesIsWarnedOf(String version) {
    assertThat(EtcdVersion.parse(version).orElseThrow().warning().orElseThrow())
        .startsWith("etcd " + version + " can revoke a live lease");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.31", "3.5.13", "3.6.0-rc.1", "3.10.0", "4.0.0", "", "unknown"})
  void otherVersionsAreNot(String version) {
    assertThat(EtcdVersion.parse(version).flatMap(EtcdVersion::warning)).isEmpty();
  }
}
