package io.election.framework.internal.elections;

import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Engine;
import io.election.api.work.ShownLease;
import java.util.List;
import java.util.function.Supplier;

/** The monitor that beans hold: it asks that of the latest start. */
public record RuntimeMonitor(Supplier<ElectionMonitor> latest, Runnable onUse, UsedElections used)
    implements ElectionMonitor {

  @Override
  public ElectionStatus status() {
    onUse.run();
    return latest.get().status();
  }

  @Override
  public ShownLease shownLease() {
    return latest.get().shownLease();
  }

  @Override
  public boolean mayCrashEndLease(long term) {
    return latest.get().mayCrashEndLease(term);
  }

  @Override
  public boolean isDraining() {
    return latest.get().isDraining();
  }

  @Override
  public List<ElectionEvent> history() {
    onUse.run();
    return latest.get().history();
  }

  @Override
  public Engine engine() {
    return latest.get().engine();
  }

  @Override
  public List<String> warnings() {
    return latest.get().warnings();
  }

  @Override
  public boolean isInUse() {
    return used.hasDefault();
  }
}
