package io.election.cli.run;

/** Tells a permit again and again how long a lease still runs. */
interface LeaseSource extends AutoCloseable {

  /**
   * Begins, on a thread of its own.
   *
   * @param afterAnswer called on that thread after the permit was told something
   */
  void start(Runnable afterAnswer);

  /** Why nothing is certain, in a few words for people. */
  String failure();

  @Override
  void close();
}
