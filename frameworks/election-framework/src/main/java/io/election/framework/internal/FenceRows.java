package io.election.framework.internal;

/** The rows that the fenced methods of an application raise. */
public enum FenceRows {
  /** The rows that all replicas share. */
  SHARED,
  /** Separate rows, since dev mode has replaced the configured engine. */
  DEV,
  /** Separate rows, since a test has replaced the configured engine. */
  TEST;

  /** Overrules {@link #DEV} if it is false. {@link #TEST} applies only if it is true. */
  public static final String KEY = "election.fence.separate-rows";
}
