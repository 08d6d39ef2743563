package io.election.api.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.store.StoreException.Problem;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PromiseRequest;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is read is exactly what was written, or it is refused in one line (rule T4). */
class ElectionRecordTest {

  private static final Path FILE = Path.of("data", "node-2", "election.record");
  private static final StoreLocation LOCATION =
      new StoreLocation("local", 2, Path.of("data", "node-2"));
  private static final PersistentState STATE = stateOf(7, 3);
  private static final String CONTENT =
      """
      election-record 3
      cluster local
      node 2
      directory 9f86d081884c7d65
      starts 4
      configuration birth 0000000000000000 term 0 version 0 tentative members 1/node-1:7101/voter/-/- 2/node-2:7101/voter/-/- 3/node-3:7101/voter/-/-
      term 7
      vote 3 directory 2c26b46b68ffc68f starts 2 nonce fcde2b2edba56bf4
      promise-cap-millis 4096
      """;
  private static final String TEXT = CONTENT + "checksum 47e112c4\n";

  private static PersistentState stateOf(long term, @Nullable Integer votedFor) {
    Vote vote = votedFor == null ? null : voteFor(votedFor);
    return new PersistentState(0x9f86d081884c7d65L, 4, listing(1, 2, 3), term, vote, 4096);
  }

  static Configuration listing(Integer... ids) {
    return Configuration.first(
        Arrays.stream(ids).map(id -> new Member(id, "node-" + id, 7101)).toList());
  }

  private static Vote voteFor(int member) {
    return new Vote(member, new Incarnation(0x2c26b46b68ffc68fL, 2, 0xfcde2b2edba56bf4L));
  }

  /** The content with the last line behind it, by a rule of its own. */
  private static String withChecksum(String content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content.getBytes(UTF_8));
    return content + "checksum " + String.format("%08x", checksum.getValue()) + "\n";
  }

  @Test
  void recordIsTextThatAnOperatorCanRead() {
    assertThat(ElectionRecord.encode(LOCATION, STATE)).isEqualTo(TEXT);
  }

  @Test
  void everyFieldSurvives() throws Exception {
    Vote vote = voteFor(3);
    Incarnation life = vote.incarnation();
    for (PersistentState state :
        List.of(
            STATE,
            PersistentState.firstStart(0x9f86d081884c7d65L, listing(1, 2, 3)),
            new PersistentState(0, 4, listing(1, 2, 3), 7, vote, 4096),
            new PersistentState(-1, 4, listing(1, 2, 3), 7, vote, 4096),
            STATE.nextStart(),
            STATE.startedAtLeast(Long.MAX_VALUE),
            new PersistentState(STATE.directory(), 4, listing(2), 7, vote, 4096),
            new PersistentState(STATE.directory(), 4, listing(10, 9, 2147483647), 7, vote, 4096),
            stateOf(8, 3),
            stateOf(Long.MAX_VALUE - 1, 3),
            stateOf(7, null),
            stateOf(7, 1),
            stateOf(7, Integer.MAX_VALUE),
            votedFor(new Incarnation(Long.MIN_VALUE, life.starts(), life.nonce())),
            votedFor(new Incarnation(life.directory(), Long.MAX_VALUE, life.nonce())),
            votedFor(new Incarnation(life.directory(), life.starts(), 0)),
            STATE.withPromiseCap(0),
            STATE.withPromiseCap(PromiseRequest.LONGEST.toMillis()))) {
      assertThat(decode(ElectionRecord.encode(LOCATION, state))).isEqualTo(state);
    }
  }

  private static PersistentState votedFor(Incarnation life) {
    return stateOf(7, null).voteFor(new Vote(3, life));
  }

  @Test
  void damageInAnyLineIsNoticed() {
    List<String> lines = TEXT.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      int last = line.length() - 1;
      assertDamaged(TEXT.replace(line, line.substring(0, last) + (char) (line.charAt(last) ^ 1)));
      assertDamaged(TEXT.replace(line, line.substring(0, last)));
      assertDamaged(TEXT.replace(line + "\n", ""));
      assertDamaged(TEXT.replace(line + "\n", line + "\n" + line + "\n"));
      assertDamaged(TEXT.substring(0, TEXT.indexOf(line)));
    }
  }

  @Test
  void nothingBehindTheLastLineIsTaken() {
    assertDamaged(TEXT.stripTrailing());
    assertDamaged(TEXT + "\n");
    assertDamaged("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "election-record 3    | election-record 0",
        "election-record 3    | election-record two",
        "election-record 3    | record 2",
        "cluster local        | cluster",
        "node 2               | node 0",
        "node 2               | node 2147483648",
        "directory 9f86d081884c7d65 | directory 9F86d081884c7d65",
        "directory 9f86d081884c7d65 | directory f86d081884c7d65",
        "directory 9f86d081884c7d65 | directory 9f86d081884c7d650",
        "starts 4             | starts 0",
        "starts 4             | starts 04",
        "tentative            | later",
        "term 0 version       | term -1 version",
        "1/node-1:7101        | 0/node-1:7101",
        "1/node-1:7101        | 2/node-1:7101",
        "1/node-1:7101        | 1/node-1",
        "1/node-1:7101/voter  | 1/node-1:7101/Voter",
        "term 7               | term -7",
        "term 7               | term +7",
        "term 7               | term 07",
        "term 7               | term ٧",
        "term 7               | term 9223372036854775807",
        "term 7               | term 9223372036854775808",
        "vote 3               | vote 0",
        "vote 3               | vote none",
        "vote 3 directory     | vote 3 dir",
        "starts 2             | starts 0",
        "starts 2 nonce       | nonce",
        "nonce fcde2b2edba56bf4 | nonce -fcde2b2edba56bf",
        "nonce fcde2b2edba56bf4 | nonce fcde2b2edba56bf4 more",
        "promise-cap-millis 4096 | promise-cap-millis -1",
        "promise-cap-millis 4096 | promise-cap-millis 10001",
        "promise-cap-millis 4096 | promise-cap 4096"
      })
  void whatThisSoftwareWouldNotHaveWrittenIsRefusedThoughItsChecksumFits(
      String line, String other) {
    assertThat(CONTENT).contains(line);
    assertDamaged(withChecksum(CONTENT.replace(line, other)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
  void missingLineIsRefusedThoughTheChecksumFits(int line) {
    String missing = CONTENT.lines().toList().get(line) + "\n";
    assertDamaged(withChecksum(CONTENT.replace(missing, "")));
  }

  @Test
  void linesOfOtherKindsAreRefusedThoughTheChecksumFits() {
    assertDamaged(withChecksum(""));
    assertDamaged(withChecksum("election-record 3\n"));
    assertDamaged(withChecksum(CONTENT + "more 1\n"));
    assertDamaged(withChecksum(CONTENT.replace("\n", "\r\n")));
    assertDamaged(withChecksum(CONTENT.replace("term 7\n", "term 7 \n")));
    assertDamaged(
        withChecksum(CONTENT.replace("node 2\n", "").replace("term 7\n", "term 7\nnode 2\n")));
  }

  @Test
  void format1KeepsTermAndVoteAndTakesTheRestFromAFirstStart() throws StoreException {
    String content = "election-record 1\ncluster local\nnode 2\nterm 7\nvote 3\n";
    PersistentState first = PersistentState.firstStart(99, listing(1, 2, 3));

    PersistentState read = ElectionRecord.decode(LOCATION, FILE, withChecksum(content));

    assertThat(read.isIncomplete()).isTrue();
    assertThat(read.completedBy(first))
        .isEqualTo(first.advanceTo(7).voteFor(new Vote(3, new Incarnation(0, 1, 0))));
    assertThat(
            ElectionRecord.decode(
                LOCATION, FILE, withChecksum(content.replace("vote 3", "vote none"))))
        .isEqualTo(PersistentState.ofTermAndVote(7, null));
    assertDamaged(withChecksum(content.replace("term 7", "term 07")));
    assertDamaged(withChecksum(content.replace("vote 3", "vote 0")));
    assertDamaged(withChecksum(content + "more\n"));
  }

  @Test
  void format2KeepsEverythingButTheMembers() throws StoreException {
    String content =
        CONTENT.replace("record 3", "record 2").replaceFirst("configuration .*", "members 1 2 3");

    PersistentState read = ElectionRecord.decode(LOCATION, FILE, withChecksum(content));

    assertThat(read.completedBy(PersistentState.firstStart(99, listing(1, 2, 3)))).isEqualTo(STATE);
    assertDamaged(withChecksum(content.replace("members 1 2 3", "members one")));
  }

  @Test
  void thePresentFormatTakesNothingFromAFirstStart() {
    PersistentState waiting = STATE.withConfiguration(Configuration.NONE);
    assertThat(waiting.completedBy(PersistentState.firstStart(99, listing(2)))).isEqualTo(waiting);
  }

  @Test
  void laterFormatIsRefusedWithTheWayOut() {
    assertRefused(
        withChecksum("election-record 4\nwhatever a later version writes\n"),
        Problem.NEWER_FORMAT,
        FILE
            + " was written by a later version of this software (format 4, this version reads up to"
            + " 3); start that version or a later one");
  }

  @Test
  void damageIsNotTakenForAnotherFormat() {
    assertDamaged(TEXT.replace("election-record 3", "election-record 1"));
    assertDamaged(TEXT.replace("election-record 3", "election-record 4"));
  }

  @Test
  void recordOfAnotherNodeIsRefusedWithTheWayOut() {
    for (StoreLocation owner :
        List.of(
            new StoreLocation("other", 2, LOCATION.directory()),
            new StoreLocation("local", 3, LOCATION.directory()))) {
      assertRefused(
          ElectionRecord.encode(owner, STATE),
          Problem.FOREIGN,
          FILE
              + " belongs to node %d of cluster %s".formatted(owner.nodeId(), owner.clusterId())
              + ", not to node 2 of cluster local; correct node.id, election.cluster-id or"
              + " election.data-dir");
    }
  }

  private static PersistentState decode(String text) throws StoreException {
    return ElectionRecord.decode(LOCATION, FILE, text);
  }

  private static void assertDamaged(String text) {
    StoreException refusal = refusal(text);
    assertThat(refusal.problem()).as(refusal.getMessage()).isEqualTo(Problem.DAMAGED);
    assertThat(refusal.getMessage()).startsWith(FILE + " is damaged (").hasLineCount(1);
  }

  private static void assertRefused(String text, Problem problem, String message) {
    StoreException refusal = refusal(text);
    assertThat(refusal.problem()).isEqualTo(problem);
    assertThat(refusal).hasMessage(message);
  }

  private static StoreException refusal(String text) {
    StoreException refusal = catchThrowableOfType(StoreException.class, () -> decode(text));
    assertThat(refusal).as("refusal of " + text).isNotNull();
    return refusal;
  }
}
