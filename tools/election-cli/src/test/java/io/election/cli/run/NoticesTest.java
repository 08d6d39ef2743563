package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NoticesTest {

  @Test
  void aFullStandardErrorBlocksNobodyAndTheLostLinesAreCounted() {
    CompletableFuture<Void> room = new CompletableFuture<>();
    CompletableFuture<String> reported = new CompletableFuture<>();
    StringWriter full =
        new StringWriter() {
          @Override
          public void write(String text, int offset, int length) {
            room.join();
            super.write(text, offset, length);
          }

          @Override
          public void flush() {
            if (toString().contains("missing")) {
              reported.complete(toString());
            }
          }
        };
    try (Notices notices = new Notices(new PrintWriter(full))) {
      int said = Notices.CAPACITY_BYTES / 8;
      for (int line = 0; line < said; line++) {
        notices.say("line " + line);
      }
      room.complete(null);

      List<String> lines = reported.join().lines().toList();
      int written = lines.size() - 1;
      assertThat(lines)
          .startsWith("election: line 0")
          .endsWith(
              "election: line " + (written - 1),
              "election: standard error was full, so " + (said - written) + " lines are missing");
    }
  }
}
