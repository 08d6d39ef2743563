package io.election.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionLimitTest {

  @ParameterizedTest
  @CsvSource({
    "32, 1048576, 1024, 512",
    "1024, 1048576, 32768, 16384",
    "1024, 1024, 768, 512",
    "1024, 20000, 15000, 10000",
    "1000000, 9223372036854775807, 40000, 20000"
  })
  void aSmallProcessTakesFewerConnections(
      long heapMegabytes, long openFiles, int all, int watchers) {
    ConnectionLimit limit = new ConnectionLimit(heapMegabytes << 20, openFiles);
    assertThat(limit.all()).isEqualTo(all);
    assertThat(limit.watchers()).isEqualTo(watchers);
  }

  @ParameterizedTest
  @CsvSource({"16, 512, 16, 4", "32, 768, 24, 6", "276, 16384, 512, 128"})
  void buffersAndListsFollowTheHeapThatTheNodeLeaves(
      long heapMegabytes, long bufferedKilobytes, int nameWatchers, int lists) {
    ConnectionLimit limit = new ConnectionLimit(heapMegabytes << 20, Long.MAX_VALUE);

    assertThat(limit.bufferedBytes()).isEqualTo(bufferedKilobytes << 10);
    assertThat(limit.nameWatchers()).isEqualTo(nameWatchers);
    assertThat(limit.lists()).isEqualTo(lists);
  }

  @Test
  void nativeTlsLowersTheConnectionsAndTheWatchersAlike() {
    ConnectionLimit limit = new ConnectionLimit(256 << 20, Long.MAX_VALUE).withNativeTls();

    assertThat(limit.all()).isEqualTo(2457);
    assertThat(limit.watchers()).isEqualTo(1638);
  }

  @Test
  void thisProcessTakesSome() {
    assertThat(ConnectionLimit.ofThisProcess().watchers()).isPositive();
  }
}
