package io.election.engines;

import io.election.contracts.FaultyLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Links to several ports that fail together. */
final class Links implements AutoCloseable {

  private final List<FaultyLink> links = new ArrayList<>();

  /** Opens a link to each port, and returns the ports of the links. */
  List<Integer> to(List<Integer> ports) {
    try {
      for (int port : ports) {
        links.add(new FaultyLink(port));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return links.stream().map(FaultyLink::port).toList();
  }

  void become(FaultyLink.State state) throws IOException {
    for (FaultyLink link : links) {
      link.become(state);
    }
  }

  void silenceConnectionsThatSay(String text) {
    links.forEach(link -> link.silenceConnectionsThatSay(text));
  }

  @Override
  public void close() throws IOException {
    for (FaultyLink link : links) {
      link.close();
    }
  }
}
