package org.acme.stock;

import io.election.api.LeaderOnly;
import org.springframework.scheduling.annotation.Async;

/** Does work under one lock, at once or on the executor. */
public class Stock {

  @LeaderOnly("stock")
  public void change(Runnable work) {
    work.run();
  }

  @Async
  @LeaderOnly("stock")
  public void changeLater(Runnable work) {
    work.run();
  }
}
