package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NoticesTest {

  @Test
  void aFullStandardErrorBlocksNobodyAndTheLostLinesAreCounted() throws InterruptedException {
    CompletableFuture<Void> room = new CompletableFuture<>();
    CompletableFuture<String> firstFlush = new CompletableFuture<>();
    StringWriter full =
        new StringWriter() {
          @Override
          public void write(String text, int offset, int length) {
            room.join();
            super.write(text, offset, length);
          }

          @Override
          public void flush() {
            firstFlush.complete(toString());
          }
        };
    try (Notices notices = new Notices(new PrintWriter(full))) {
      for (int line = 0; line < 1 + Notices.MOST_WAITING + 7; line++) {
        notices.say("line " + line);
      }
      room.complete(null);

      assertThat(firstFlush.join()).contains("line 0", "so 7 lines are missing");
    }
  }
}
