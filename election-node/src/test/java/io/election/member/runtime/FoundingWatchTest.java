package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoundingWatchTest {
  @ParameterizedTest
  @CsvSource({
    "1, 1, false",
    "123, 123, false",
    "1234, 123, false",
    "1, 12, true",
    "1, 123, true",
    "123, 12345, true",
    "123, 124, true",
    "123, 1, true"
  })
  void warnsIfAMajorityOfTheFilesIsNoMajorityOfTheCluster(
      String files, String voters, boolean warns) {
    Configuration onRecord = new Configuration(7, 3, 2, true, members(voters));

    assertThat(FoundingWatch.couldFoundAnother(members(files), onRecord)).isEqualTo(warns);
  }

  @Test
  void onlyAVoterOfAFoundedClusterCountsAsNeverJoined() {
    List<Member> files = members("123");
    List<Member> listed =
        List.of(files.get(0).on(5), files.get(1), files.get(2).learningToBe(Member.Kind.VOTER));

    assertThat(new Configuration(7, 1, 0, true, listed).neverJoined())
        .containsExactly(files.get(1));
    assertThat(Configuration.first(files).neverJoined()).isEmpty();
  }

  @Test
  void aNodeDoesNotAskForItsOwnStart() {
    List<Member> files = members("123");
    Configuration list =
        new Configuration(
            7, 1, 0, true, List.of(files.get(0).on(5), files.get(1).on(6), files.get(2)));

    assertThat(FoundingWatch.missedBy(1, list)).containsExactly(files.get(2));
    assertThat(FoundingWatch.missedBy(3, list)).isEmpty();
  }

  private static List<Member> members(String digits) {
    return digits
        .chars()
        .map(digit -> digit - '0')
        .mapToObj(id -> new Member(id, "node-" + id, 7101))
        .toList();
  }
}
