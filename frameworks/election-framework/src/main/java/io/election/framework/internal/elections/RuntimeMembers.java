package io.election.framework.internal.elections;

import io.election.api.MembersChange;
import io.election.api.MembersControl;
import io.election.api.MembersResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The {@link MembersControl} that beans hold: it asks the node of the latest start. */
public record RuntimeMembers(Supplier<Optional<MembersControl>> running) implements MembersControl {

  @Override
  public CompletionStage<MembersResult> change(MembersChange change) {
    return running.get().map(node -> node.change(change)).orElseGet(RuntimeMembers::noMember);
  }

  @Override
  public CompletionStage<MembersResult> init() {
    return running.get().map(MembersControl::init).orElseGet(RuntimeMembers::noMember);
  }

  private static CompletionStage<MembersResult> noMember() {
    return CompletableFuture.completedStage(
        new MembersResult.Impossible("this replica is not a running member of a cluster"));
  }
}
