package io.election.quarkus.runtime;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.http.access.Endpoints;
import jakarta.inject.Inject;

/** What the card of the extension says in the Dev UI. */
public class DevUiState {

  @Inject ElectionMonitor monitor;

  /** The role of this node and its term, in a few words. */
  public String role() {
    ElectionStatus status = monitor.status();
    return (status.isLeader() ? "leads" : "does not lead") + ", term " + status.term();
  }

  /** Where its status is. */
  public String statusUrl() {
    return Endpoints.prefix() + "/election";
  }

  /** Where the dashboard is. */
  public String dashboardUrl() {
    return Endpoints.prefix() + "/" + DashboardRoute.PAGE;
  }
}
