package io.election.framework.internal;

import java.util.function.BooleanSupplier;

/**
 * What a framework knows about the present run of an application. {@link FenceRowChoice} chooses
 * the rows of the fence from these facts. The suppliers may read files, and are asked only if the
 * choice depends on them.
 *
 * @param replacesEngine whether the application has an engine or a cluster outside this run
 * @param hasOwnDatabase whether the test has a database that production does not use
 */
public record RunFacts(Kind kind, BooleanSupplier replacesEngine, BooleanSupplier hasOwnDatabase) {

  /** The facts of a run in production. */
  public static final RunFacts ORDINARY = new RunFacts(Kind.ORDINARY, () -> false, () -> false);

  /** Where the tokens of a run come from. */
  public enum Kind {
    /** The run uses the configured engine, or an election bean of the application. */
    ORDINARY,
    /** Dev mode elects in its own process. */
    LONE_DEV_MODE,
    /** A test elects in its own process. */
    LONE_TEST
  }
}
