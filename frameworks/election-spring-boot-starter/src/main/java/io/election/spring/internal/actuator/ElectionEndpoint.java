package io.election.spring.internal.actuator;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.framework.ElectionRuntime;
import io.election.framework.internal.elections.Candidacy;
import io.election.spring.internal.guard.RuntimeHolder;
import io.election.spring.internal.jobs.ScheduledJobs;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * Shows the default election. Its answers are plain maps, which every version of Jackson writes.
 */
@Endpoint(id = "election", defaultAccess = Access.READ_ONLY)
public class ElectionEndpoint {

  private final ElectionMonitor monitor;
  private final RuntimeHolder holder;
  private final ScheduledJobs jobs;

  public ElectionEndpoint(ElectionMonitor monitor, RuntimeHolder holder, ScheduledJobs jobs) {
    this.monitor = Candidacy.passive(monitor);
    this.holder = holder;
    this.jobs = jobs;
  }

  @ReadOperation
  public Map<String, Object> status() {
    ElectionStatus status = monitor.status();
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("election", status.clusterId());
    shown.putAll(jobs.health(monitor).details());
    Impediment impediment = status.impediment();
    if (impediment != null) {
      shown.put("detail", impediment.detail());
    }
    shown.put("decidedBy", monitor.engine().description());
    shown.put("leaseRemainingMillis", status.leaseRemaining().toMillis());
    shown.put("members", status.members().stream().map(ElectionEndpoint::member).toList());
    return shown;
  }

  private static Map<String, Object> member(ElectionStatus.MemberStatus member) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("id", member.id());
    shown.put("address", member.address());
    shown.put("self", member.self());
    shown.put("reachable", member.reachable());
    return shown;
  }

  /** See {@link ElectionRuntime#transfer}. */
  @WriteOperation
  public void transfer(String to) {
    try {
      holder
          .application()
          .existing()
          .orElseThrow(() -> new IllegalArgumentException("the application's own bean decides"))
          .transfer(to);
    } catch (IllegalArgumentException refused) {
      String line = String.valueOf(refused.getMessage());
      throw new InvalidEndpointRequestException(line, line, refused);
    }
  }
}
