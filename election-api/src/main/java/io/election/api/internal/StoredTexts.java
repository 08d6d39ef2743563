package io.election.api.internal;

/**
 * The facts that are stored inside texts, because all versions share the fields of a record. Each
 * is a format that released replicas read, so none may change. {@code
 * docs/internals/persistence-order.md} lists them.
 */
public final class StoredTexts {

  /** Begins the instance of a lease's owner that keeps job records (rule J14). */
  public static final String MARKED_INSTANCE = "jobs-";

  /** Begins the successor of a lease that is reserved for such owners (rule J14). */
  public static final String RESERVED_FOR_MARKED = "(keeps job records)";

  /** The successor of a lease that any replica but its holder may take (rule G18). */
  public static final String RELEASED = "(released)";

  /** Begins the id of a lease that overlapping runs share. A successor may declare no overlap. */
  public static final String SHARED_RUN = "shared-";

  /** Ends the id of a lease whose claimed firing has ended, while earlier runs go on. */
  public static final String EARLIER_RUNS = "-earlier";

  /** The error of an abandoned run that no later version of the job repeats (rule J10). */
  public static final String NOT_REPEATED = "the run was abandoned, and its firing is not repeated";

  /** Ends the error of a failed run whose firing is to be repeated (rule J20). */
  public static final String RETRY_OWED = "; a retry is owed";

  /** Ends the error of any other failed run. Versions up to 0.5.0 store neither text. */
  public static final String NO_RETRY_OWED = "; no retry is owed";

  /** Begins the schedule of a record whose job goes on under another id (rule J18). */
  public static final String REPLACED = "replaced: ";

  /** Begins the schedule of a job that was cancelled or forgotten. */
  public static final String FORGOTTEN = "forgotten: ";

  /** Follows the replica of a claim that the job of another election has made (rule J21). */
  public static final String CLAIMED_FOR = " for the election ";

  private StoredTexts() {}
}
