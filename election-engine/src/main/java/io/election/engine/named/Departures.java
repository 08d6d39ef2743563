package io.election.engine.named;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The clients that gave up last, to recognize one that comes back under the same identity: a copy
 * of its request may still be on its way (rule N23). Only hashes are kept, since a false match
 * costs no more than the wait for one lease.
 */
final class Departures {

  private static final int MOST = 1_000;

  private final Set<Integer> hashes = new LinkedHashSet<>();

  static Departures read(String text) {
    Departures departures = new Departures();
    WordReader words = new WordReader(text);
    while (!words.isAtEnd()) {
      departures.hashes.add((int) words.number());
    }
    return departures;
  }

  String write() {
    StringBuilder text = new StringBuilder();
    WordWriter words = new WordWriter(text);
    hashes.forEach(hash -> words.add(hash));
    return text.toString();
  }

  void add(Session session) {
    add(session.key, session.instance);
  }

  void add(Session.Key key, String instance) {
    hashes.remove(hash(key, instance));
    hashes.add(hash(key, instance));
    if (hashes.size() > MOST) {
      hashes.remove(hashes.iterator().next());
    }
  }

  boolean include(Session session) {
    return hashes.contains(hash(session.key, session.instance));
  }

  private static Integer hash(Session.Key key, String instance) {
    String name = key instanceof Session.Key.OfScript script ? script.name() : "";
    return (name + " " + key.text() + " " + instance).hashCode();
  }
}
