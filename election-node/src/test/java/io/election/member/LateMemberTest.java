package io.election.member;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.LogLines;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** B5: the warning on real members, which give a late one ten seconds. */
@Tag("long")
class LateMemberTest {

  @Test
  void eachFounderWarnsOnceAndUntilTheLastMemberHasJoined(@TempDir Path directory) {
    try (LocalMembers members = new LocalMembers(directory);
        LogLines log = LogLines.open()) {
      String[] addresses = {members.address(1), members.address(2), members.address(3)};
      ElectionNode first = members.start(members.builder(1, addresses));
      members.start(members.builder(2, addresses));

      await("both founders warn", () -> warnings(log) == 2);
      assertThat(first.monitor().warnings())
          .singleElement()
          .asString()
          .contains("node 3 has never joined", "two leaders", "start it or remove it");

      members.start(members.builder(3, addresses));

      await("the warning ends", () -> first.monitor().warnings().isEmpty());
      assertThat(warnings(log)).isEqualTo(2);
    }
  }

  private static long warnings(LogLines log) {
    return log.told().stream().filter(line -> line.contains("has never joined")).count();
  }
}
