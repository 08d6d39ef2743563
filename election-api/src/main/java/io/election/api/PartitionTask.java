package io.election.api;

/** The work on one partition, which one worker at a time must do. */
@FunctionalInterface
public interface PartitionTask {

  /**
   * Does the work until its thread is interrupted. After the interrupt it may write a checkpoint
   * unless the ownership {@linkplain Ownership#isLost is lost}. Whatever it writes should carry
   * {@link Ownership#token()}, so that a write which comes late can be refused.
   *
   * @param partition from 0 to one less than the count
   * @throws Exception if the work failed; it is logged, and the task runs again after a pause
   */
  void run(int partition, Ownership ownership) throws Exception;
}
