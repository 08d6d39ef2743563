package org.acme;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Prints each handled message. It is slow until it reads "hurry", so that the backlog lasts. */
@Component
public class Ledger {

  private static volatile long millis = 1000;

  /** Sends each other line of the input as a message. */
  static void readInput(Consumer<String> sender) {
    new Thread(
            () -> {
              Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
              while (input.hasNextLine()) {
                String line = input.nextLine();
                if (line.equals("hurry")) {
                  millis = 5;
                } else {
                  sender.accept(line);
                  System.out.println("SENT " + line);
                }
              }
            })
        .start();
  }

  /** An inner guarded call must not be skipped in a drain either. */
  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void write(String message) throws InterruptedException {
    long began = System.currentTimeMillis();
    Thread.sleep(millis);
    System.out.println(
        "HANDLED %s %d %d %d"
            .formatted(message, began, System.currentTimeMillis(), LeaderCall.current().token()));
  }
}
