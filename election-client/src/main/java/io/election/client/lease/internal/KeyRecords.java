package io.election.client.lease.internal;

import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecords.Stored;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;

/**
 * The part of a backend with records that locks for keys need. The marks are annotations, because a
 * stable class must not implement an internal interface.
 */
public interface KeyRecords {

  /** Marks the records or the backend of a server that can hand a key over soon (rule O9). */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Quick {}

  /** Marks records that no other process sees. They know nothing about the fences of others. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Private {}

  /** Returns whether the records have one of these marks. */
  boolean hasMark(Class<? extends Annotation> mark);

  /** Reads the records of the keys under a prefix, and so watches their holders (rule G3). */
  List<Stored> list(String prefix) throws LeaseException;

  /** Deletes those of the listed records that were free, and releases those of dead holders. */
  void sweep(List<Stored> listed) throws LeaseException;
}
