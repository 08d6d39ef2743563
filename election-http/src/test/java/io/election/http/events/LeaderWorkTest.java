package io.election.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionStatus;
import io.election.api.HandOverResult;
import io.election.http.RecordingControl;
import io.election.http.SettableElection;
import io.election.http.SettableMonitor;
import io.election.http.StreamReader;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@QuarkusTest
@Timeout(60)
class LeaderWorkTest {

  private static final Pattern START =
      Pattern.compile(
          "event: start\ndata: \\{\"term\":7,\"nodeId\":1,\"leaderAddress\":\"127.0.0.1:7101\","
              + "\"workId\":\"(.+)\"}\n\n");

  private String id = "";

  @TestHTTPResource("/election/work")
  URI work;

  @Inject SettableElection election;
  @Inject SettableMonitor monitor;
  @Inject LeaderWork leaderWork;
  @Inject RecordingControl control;

  @BeforeEach
  void leads() {
    election.forgetTasks();
    monitor.set(leading(Duration.ofMinutes(1)));
  }

  /** Ends the tasks that still wait for the lease. */
  @AfterEach
  void leaseRunsOut() {
    monitor.set(afterwards(Duration.ofMinutes(2)));
    if (!id.isEmpty()) {
      acknowledge();
    }
  }

  @Test
  void aProgramIsToldToStartWhenThisNodeLeads() throws Exception {
    try (StreamReader program = StreamReader.open(work)) {
      assertThat(program.status()).isEqualTo("HTTP/1.1 200 OK");
      assertThat(program.headers()).containsEntry("content-type", "text/event-stream");
      assertThat(program.next()).isEqualTo(":\n\n");
      SettableElection.Task task = election.nextTask();
      leaderWork.keepAlive();
      assertThat(program.next()).isEqualTo(":\n\n");
      task.start(7);
      id = startOf(program);
      assertThat(task.ended).isNotDone();
    }
  }

  /** Rule H1: a hand-over waits for the end of the task, and that is the end of the program. */
  @Test
  void theTaskLastsUntilTheProgramThatWasToldToStopHasStopped() throws Exception {
    SettableElection.Task task;
    try (StreamReader program = started()) {
      task = election.nextTask();
      task.start(7);
      id = startOf(program);
      task.interrupt();
      assertThat(program.nextEvent()).isEqualTo(stop(54_000));
      assertThat(task.ended).isNotDone();
      acknowledge();
    }
    task.ended.get();
    task.withdrawn.get();
  }

  /** A program that hangs must not hold up a hand-over for ever. */
  @Test
  void theTaskLastsNoLongerThanTheTimeThatTheProgramHas() throws Exception {
    monitor.set(leading(Duration.ofMillis(50)));
    try (StreamReader program = started()) {
      SettableElection.Task task = election.nextTask();
      task.start(7);
      id = startOf(program);
      task.interrupt();
      assertThat(program.nextEvent()).isEqualTo(stop(45));
      monitor.set(afterwards(Duration.ofMinutes(2)));
      task.ended.get();
      assertThat(program.nextEvent()).as("the end of the answer").isNull();
    }
  }

  @Test
  void aProgramThatHasNoTimeLeftIsToldSo() throws Exception {
    try (StreamReader program = started()) {
      SettableElection.Task task = election.nextTask();
      task.start(7);
      id = startOf(program);
      monitor.set(afterwards(Duration.ofMinutes(2)));
      task.interrupt();
      assertThat(program.nextEvent()).isEqualTo(stop(0));
      task.ended.get();
    }
  }

  @Test
  void aClosedConnectionEndsTheTaskOnlyWithAnAcknowledgement() throws Exception {
    SettableElection.Task task;
    try (StreamReader program = started()) {
      task = election.nextTask();
      task.start(7);
      id = startOf(program);
    }
    task.withdrawn.get();
    task.interrupt();
    RestAssured.delete("/election/work/another").then().statusCode(204);
    assertThat(task.ended).isNotDone();
    acknowledge();
    task.ended.get();
  }

  @Test
  void aProgramThatGoesBeforeItWasStartedIsForgotten() throws Exception {
    SettableElection.Task task;
    try (StreamReader program = started()) {
      task = election.nextTask();
    }
    task.withdrawn.get();
  }

  @Test
  void oneClientDoesNotTakeAllPlaces() throws Exception {
    List<StreamReader> programs = new ArrayList<>();
    List<SettableElection.Task> tasks = new ArrayList<>();
    try {
      for (int program = 0; program < 20; program++) {
        programs.add(started());
        tasks.add(election.nextTask());
      }
      try (StreamReader oneMore = StreamReader.open(work)) {
        assertThat(oneMore.status()).isEqualTo("HTTP/1.1 503 Service Unavailable");
        assertThat(oneMore.headers()).containsEntry("content-type", "application/problem+json");
      }
      try (StreamReader another = StreamReader.open(work, "User-Agent: another program")) {
        assertThat(another.status()).isEqualTo("HTTP/1.1 200 OK");
        tasks.add(election.nextTask());
      }
    } finally {
      for (StreamReader program : programs) {
        program.close();
      }
    }
    for (SettableElection.Task task : tasks) {
      task.withdrawn.get();
    }
    try (StreamReader program = started()) {
      election.nextTask();
    }
  }

  /**
   * Rule R5. Node 2 cannot take over, so node 3 is asked. An uncounted end neither adds to the row
   * nor ends it.
   */
  @Test
  void theThirdQuickFailureInARowAsksEachOtherVoterToLead() throws Exception {
    control.answerWith(new HandOverResult.NotHandedOver("it does not answer"));
    for (String report : List.of("5", "5", "", "5", "5", "5&counted=false", "&counted=false")) {
      runAndReport(report);
    }
    assertThat(control.wishes()).isEmpty();

    runAndReport("5");

    assertThat(control.wishes()).containsExactly("transfer to 2", "transfer to 3");
  }

  /** A report that is repeated counts once. */
  private void runAndReport(String failedAfterMs) throws Exception {
    SettableElection.Task task;
    try (StreamReader program = started()) {
      task = election.nextTask();
      task.start(7);
      String path = "/election/work/" + startOf(program) + "?failedAfterMs=" + failedAfterMs;
      RestAssured.delete(path).then().statusCode(204);
      RestAssured.delete(path).then().statusCode(204);
    }
    task.ended.get();
    task.withdrawn.get();
  }

  private void acknowledge() {
    RestAssured.delete("/election/work/" + id).then().statusCode(204);
  }

  private static String startOf(StreamReader program) throws IOException {
    Matcher start = START.matcher(program.nextEvent());
    assertThat(start.matches()).isTrue();
    return start.group(1);
  }

  private StreamReader started() throws IOException {
    StreamReader program = StreamReader.open(work);
    assertThat(program.next()).isEqualTo(":\n\n");
    return program;
  }

  private static String stop(long withinMillis) {
    return "event: stop\ndata: {\"term\":7,\"withinMs\":" + withinMillis + "}\n\n";
  }

  private static ElectionStatus leading(Duration lease) {
    return SettableMonitor.withLease(lease, SettableMonitor.UPTIME);
  }

  /** The same node without a lease, later. */
  private static ElectionStatus afterwards(Duration later) {
    return SettableMonitor.withLease(Duration.ZERO, SettableMonitor.UPTIME.plus(later));
  }
}
