package io.election.api.transport;

import java.util.Optional;

/** The paths of a node's HTTP endpoints, for metrics. Applications do not need this type. */
@FunctionalInterface
public interface RouteTemplates {

  /**
   * Returns the template that a path matches, such as <code>/elections/{name}</code>.
   *
   * @param path from the root of the server
   * @return empty if no endpoint of the node has this path
   */
  Optional<String> templateOf(String path);
}
