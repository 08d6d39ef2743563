package io.election.client.partition;

/** The elections of one client, as a {@link PartitionPlanner} uses them. */
public interface Candidacies {

  /** Stands for this name until it is left, also after a loss. Twice does no harm. */
  void enter(String name);

  /** Stands no more. If the name is held, its work stops and then it is released (rule R2). */
  void leave(String name);

  /** The token by which the name is entered and led at this instant; 0 if it is not. */
  long token(String name);
}
