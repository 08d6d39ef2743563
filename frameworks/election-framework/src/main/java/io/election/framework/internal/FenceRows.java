package io.election.framework.internal;

/** The rows that the fenced methods of an application raise. */
public enum FenceRows {
  /** The rows that all replicas share. */
  SHARED,
  /** Separate rows, since dev mode has replaced the configured engine. */
  DEV,
  /** Separate rows, since a test has replaced the configured engine. */
  TEST;

  /** Switches separate rows on or off; see {@link FenceRowChoice}. */
  public static final String KEY = "election.fence.separate-rows";
}
