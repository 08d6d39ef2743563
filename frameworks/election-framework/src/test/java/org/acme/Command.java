package org.acme;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An application's plain class that carries an entity, beside fields that nobody may iterate. */
public final class Command {
  final Object subject;
  final Map<String, String> remote = new RemoteMap();

  /** It throws as a list does that another thread changes. */
  final List<String> changing;

  public Command(Object subject) {
    this.subject = subject;
    List<String> shared = new ArrayList<>();
    changing = shared.subList(0, 0);
    shared.add("late");
  }

  private static final class RemoteMap extends AbstractMap<String, String> {
    @Override
    public Set<Map.Entry<String, String>> entrySet() {
      throw new AssertionError("a remote map has been read");
    }
  }
}
