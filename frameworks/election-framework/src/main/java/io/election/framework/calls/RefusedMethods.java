package io.election.framework.calls;

import io.election.member.keys.StartRefusedException;
import java.util.ArrayList;
import java.util.List;

/** Collects the refusals of several methods, so that one failed start lists them all. */
public final class RefusedMethods {

  private final List<StartRefusedException> refusals = new ArrayList<>();

  /** Notes a line that names the method and the remedy. */
  public void add(String line) {
    refusals.add(new StartRefusedException("%s", line));
  }

  /** Runs a check, and notes its refusal. */
  public void attempt(Runnable check) {
    try {
      check.run();
    } catch (StartRefusedException refused) {
      refusals.add(refused);
    }
  }

  public boolean isEmpty() {
    return refusals.isEmpty();
  }

  /** Throws one {@link StartRefusedException} with all lines, if there are any. */
  public void throwAny() {
    if (!refusals.isEmpty()) {
      throw refusals.size() == 1 ? refusals.get(0) : new StartRefusedException(refusals);
    }
  }
}
