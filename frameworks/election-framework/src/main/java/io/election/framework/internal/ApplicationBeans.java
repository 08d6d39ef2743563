package io.election.framework.internal;

import java.util.stream.Stream;

/** Lists the beans of an application. */
public interface ApplicationBeans {

  /** Returns all beans of a type, whatever their names and qualifiers. */
  <T> Stream<T> all(Class<T> type);
}
