package io.election.framework.internal;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Decides which rows the fenced methods of an application raise, in every framework (rule X5). */
public enum FenceRowChoice {
  SHARED(FenceRows.SHARED),
  DEV(FenceRows.DEV),
  TEST(FenceRows.TEST),
  /** The shared rows with a warning, because the test's tokens could lock production out. */
  SHARED_AT_RISK(FenceRows.SHARED);

  private final FenceRows rows;

  FenceRowChoice(FenceRows rows) {
    this.rows = rows;
  }

  /** Reads {@link FenceRows#KEY}. An ordinary run does not call it, and so accepts any value. */
  public interface Key {
    Optional<Boolean> value();
  }

  /** Chooses by the first check that applies. */
  public static FenceRowChoice of(RunFacts run, Key key, BooleanSupplier hasFakeElection) {
    // Such a run has the same tokens as the other replicas.
    if (run.kind() == RunFacts.Kind.ORDINARY) {
      return SHARED;
    }
    boolean isDevMode = run.kind() == RunFacts.Kind.LONE_DEV_MODE;

    // The user knows best whether the database is shared.
    Optional<Boolean> wantsSeparateRows = key.value();
    if (wantsSeparateRows.isPresent()) {
      FenceRowChoice separate = isDevMode ? DEV : TEST;
      return wantsSeparateRows.get() ? separate : SHARED;
    }
    // The application elects alone in production too, so no other tokens exist.
    if (!run.replacesEngine().getAsBoolean()) {
      return SHARED;
    }
    // A test with a fake chooses its own tokens, and may expect them in the shared rows.
    if (hasFakeElection.getAsBoolean()) {
      return SHARED;
    }
    if (isDevMode) {
      return DEV;
    }
    // A test may read the shared rows, so it gets separate rows only on request.
    return run.hasOwnDatabase().getAsBoolean() ? SHARED : SHARED_AT_RISK;
  }

  public FenceRows rows() {
    return rows;
  }
}
