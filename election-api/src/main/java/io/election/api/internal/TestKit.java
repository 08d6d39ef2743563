package io.election.api.internal;

import io.election.api.Elections;
import io.election.api.JobRunEvent;
import io.election.api.Leader;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.Registration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Marks a fake of {@code election-test}, on which the frameworks do not depend. */
public interface TestKit {

  /** A fake that runs jobs. */
  interface Jobs extends TestKit {

    /**
     * Shares the events of jobs with an application from now on.
     *
     * @param subscribe adds a listener to those of the application
     * @param send sends an event, and returns when these listeners have handled it
     */
    void shareEventsWith(
        Function<Consumer<JobRunEvent>, Registration> subscribe, Consumer<JobRunEvent> send);
  }

  /** Fake elections, whose free locks the engine in this process can grant. */
  interface Locks extends Jobs {

    /** Returns the replica to which the test has given a key. */
    Optional<Leader> holderOf(String key);

    /** Returns whether the test lets the server be down. */
    boolean hasOutage();

    /** Takes the source of the elections that grant a name at present; empty if the fake does. */
    void grantLocksBy(Function<String, Optional<Elections>> engine);
  }

  /** A run that a test describes. */
  interface Run extends TestKit {

    /** Takes the action that lets the real run reach its time limit. */
    void timeOutBy(Runnable action);
  }

  /** A fake scheduler, which replaces all timers of an application. */
  interface Scheduler extends Jobs {

    /**
     * Passes the jobs in code on from now on.
     *
     * @param fire runs the job that a call describes, and returns whether it ran
     */
    void steer(LeaderScheduler scheduler, Predicate<LeaderCall> fire);
  }
}
