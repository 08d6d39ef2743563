package io.election.cli.watch;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.ClusterEvent;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.JsonTree;
import io.election.cli.output.OutputReader;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TimeText;
import io.election.cli.watch.NodeNews.Connected;
import io.election.cli.watch.NodeNews.Disconnected;
import io.election.cli.watch.NodeNews.Told;
import io.election.client.NodeAccess;
import io.election.client.NodeEvents.NodeEvent;
import io.election.client.Survey;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code election watch}: tells every change as it happens, until nobody reads it any more. */
@Command(
    name = "watch",
    description = {
      "Print the leader, and then every change as it happens.",
      "Listens to all nodes, reconnects to a lost one, and runs until it is stopped."
    },
    footer = {
      "",
      "With --json: one object a line, and nothing is folded: every node's own",
      "events as it tells them, with \"url\", \"nodeId\", \"event\" and \"id\" before",
      "them, and the events \"connected\" and \"disconnected\" of the connections.",
      "",
      "Exit codes: 1 the login is refused, 2 usage, 5 no node answered at the start."
    })
public final class WatchCommand implements Callable<Integer> {

  /** Each node tells of a change by itself; what brought it about may be heard last. */
  private static final Duration UNTIL_ALL_HAVE_TOLD = Duration.ofMillis(200);

  @Spec private CommandSpec spec;

  @Mixin private NodeAddresses addresses;

  @Mixin private AccessOptions login;

  @Option(names = "--json", description = "Print one JSON object a line.")
  private boolean asJson;

  private final ClusterStory story = new ClusterStory();
  private final Palette palette = Palette.ofStandardOutput();
  private final ObjectMapper mapper = new ObjectMapper();

  @Override
  public Integer call() throws InterruptedException {
    List<URI> nodes = addresses.toAsk();
    NodeAccess access = login.access(nodes);
    Survey survey = Survey.of(nodes, access);
    CommandFailure.requireAnswer(survey);
    PrintWriter out = spec.commandLine().getOut();
    if (!asJson) {
      out.println(line(story.begin(survey.leader().or(survey::followerOfOther).orElse(null))));
    }
    BlockingQueue<NodeNews> heard = new LinkedBlockingQueue<>();
    ClusterListener listener = ClusterListener.start(nodes, access, heard::add);
    try (listener;
        OutputReader reader = OutputReader.find()) {
      // checkError flushes.
      while (!out.checkError() && !reader.isGone()) {
        tell(next(heard), out);
      }
    }
    return ExitCode.DONE.number();
  }

  /**
   * What is heard at about the same time.
   *
   * @return empty if that is nothing for a while
   */
  private List<NodeNews> next(BlockingQueue<NodeNews> heard) throws InterruptedException {
    List<NodeNews> news = new ArrayList<>();
    NodeNews first = heard.poll(500, TimeUnit.MILLISECONDS);
    if (first != null) {
      news.add(first);
      if (!asJson) {
        Thread.sleep(UNTIL_ALL_HAVE_TOLD.toMillis());
      }
      heard.drainTo(news);
    }
    return news;
  }

  private void tell(List<NodeNews> news, PrintWriter out) {
    if (asJson) {
      news.forEach(each -> out.println(TerminalText.json(json(each))));
    } else {
      story.hear(news, System.nanoTime()).forEach(event -> out.println(line(event)));
    }
  }

  private String line(ClusterEvent event) {
    String time = TimeText.ofDay(Clock.systemDefaultZone());
    return palette.paint(Ink.DIM, time) + "  " + palette.paint(event);
  }

  private ObjectNode json(NodeNews news) {
    ObjectNode json = mapper.createObjectNode().put("url", news.url().toString());
    switch (news) {
      case Connected connected -> json.put("nodeId", connected.nodeId()).put("event", "connected");
      case Disconnected disconnected ->
          json.put("event", "disconnected").put("reason", disconnected.reason());
      case Told told -> {
        NodeEvent event = told.event();
        json.put("nodeId", told.nodeId()).put("event", event.name()).put("id", event.id());
        json.setAll(JsonTree.of(event.json()));
      }
    }
    return json;
  }
}
