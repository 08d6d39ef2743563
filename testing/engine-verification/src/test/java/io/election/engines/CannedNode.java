package io.election.engines;

import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNode.Answer;
import java.net.URI;

/** Answers like a leader that grants the name {@code billing} to the first wish of any session. */
final class CannedNode {

  private static final String STATUS = "{'nodeId':1,'role':'LEADER','term':1,'isLeader':true}";
  private static final String ELECTION =
      "{'name':'billing','state':'HELD','token':'4294967297','holder':{'name':'a'}}";
  private static final String GRANT =
      "{'op':1,'event':1,'events':[{'event':'GRANTED','name':'billing','wish':1,"
          + "'token':'4294967297','ticket':'t'}]}";

  private CannedNode() {}

  static ScriptedNode start() {
    return new ScriptedNode().otherwise(CannedNode::answer);
  }

  private static Answer answer(HeardRequest heard) {
    String path = URI.create(heard.target()).getPath();
    String request = heard.body();
    String text =
        switch (path.replaceFirst("/named/v1/sessions/[^/]*", "")) {
          case "/election" -> STATUS;
          case "/election/events" -> "event: leader-changed\ndata: {'term':1}\n\n";
          case "/elections/billing" -> ELECTION;
          case "/elections/events" -> "event: election-changed\ndata: " + ELECTION + "\n\n";
          case "/attach" -> "{'incarnation':'4294967297','leaseMs':60000,'inheritingMs':0}";
          case "/keep-alive" -> request.contains("WISH") ? GRANT : "{'op':0,'event':1,'events':[]}";
          default -> "{}";
        };
    String type = path.endsWith("/events") ? "text/event-stream" : "application/json";
    return new Answer(200, type, text.replace('\'', '"'));
  }
}
