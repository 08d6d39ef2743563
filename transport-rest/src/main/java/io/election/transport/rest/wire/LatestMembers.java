package io.election.transport.rest.wire;

import io.election.api.Configuration;
import io.election.http.json.JsonFields;

/**
 * Reads the list of members that each message carries. It is nearly always that of the message
 * before, and is then not parsed again. Safe for use by any thread.
 */
final class LatestMembers {

  private record Parsed(String text, Configuration members) {}

  private volatile Parsed latest = new Parsed(Configuration.NONE.toText(), Configuration.NONE);

  Configuration read(JsonFields fields, String name) {
    Parsed known = latest;
    String text = fields.text(name);
    if (!known.text().equals(text)) {
      known = new Parsed(text, fields.configuration(name));
      latest = known;
    }
    return known.members();
  }
}
