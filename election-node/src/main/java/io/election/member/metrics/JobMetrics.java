package io.election.member.metrics;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Shows the meters of scheduled jobs. The job is the value of the tag {@code method}. */
public interface JobMetrics {

  /** Shows how many firings of a job will never run. */
  void showMissedFirings(String job, LongSupplier missed);

  /** Shows whether a job is overdue or cannot run. */
  default void showOverdue(String job, BooleanSupplier isOverdue) {}
}
