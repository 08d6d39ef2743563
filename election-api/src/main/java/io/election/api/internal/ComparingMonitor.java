package io.election.api.internal;

import io.election.api.ElectionMonitor;
import java.util.List;

/** A monitor whose warnings include a comparison with the other members (rule E4). */
public interface ComparingMonitor extends ElectionMonitor {

  /** Returns the ids of added members that answer, but that the warnings do not cover yet. */
  List<Integer> uncompared();
}
