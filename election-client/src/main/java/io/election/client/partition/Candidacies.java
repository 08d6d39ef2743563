package io.election.client.partition;

/** The elections of one client, as a {@link PartitionPlanner} uses them. */
public interface Candidacies {

  /** Stands for this name until it is left, also after a loss. Twice does no harm. */
  void enter(String name);

  /** Stands no more. If the name is held, its work stops and then it is released (rule R2). */
  void leave(String name);

  /** The token by which the name is entered and led at this instant; 0 if it is not. */
  long token(String name);

  /**
   * The version in which the latest list has shown a name. It changes with each renewal. It is
   * empty if the server ends leases by itself, and so lists none that has expired.
   */
  default String seenVersion(String name) {
    return "";
  }
}
