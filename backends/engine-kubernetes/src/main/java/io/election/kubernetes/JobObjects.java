package io.election.kubernetes;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.client.lease.internal.JobJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps each job record in an annotation of a Lease object of its own. That Lease names no
 * election, so no version takes it for one.
 */
final class JobObjects implements JobStore {
  /** The name of both the annotation and the label. */
  private static final String JOB = "election/job";

  /** More records are read by a list, which also returns those of other applications. */
  private static final int GETS_AT_ONCE = 8;

  /** The answers of a role and of an admission policy. */
  static final Set<Integer> REFUSALS = Set.of(400, HTTP_FORBIDDEN, 422);

  private final LeaseRequests requests;
  private final HistoryAnnotations history;

  /** An update needs the object's uid, and keeps the fields of other tools. */
  private final Map<String, ObjectNode> latest = LeaseObjects.cache();

  JobObjects(LeaseRequests requests) {
    this.requests = requests;
    this.history = new HistoryAnnotations(requests, this::fetch);
  }

  /** The object of an election never has a dot in its name. */
  static String objectName(String id) {
    return "job." + LeaseFormat.objectName(id);
  }

  @Override
  public Map<String, JobStore.Entry> read(Collection<String> ids) throws LeaseException {
    Map<String, ObjectNode> leases = fetch(ids.stream().map(JobObjects::objectName).toList());
    Map<String, JobStore.Entry> found = new HashMap<>();
    for (String id : ids) {
      String name = objectName(id);
      ObjectNode lease = leases.get(name);
      if (lease != null) {
        latest.put(name, lease);
        String place = "the annotation " + JOB + " of the Lease " + name;
        found.put(id, JobJson.read(id, annotation(lease), LeaseFormat.version(lease), place));
      }
    }
    return found;
  }

  @Override
  public Set<String> ids() throws LeaseException {
    List<ObjectNode> leases = new ArrayList<>();
    return requests.listAll(JOB + "=true", leases).isPresent()
        ? Set.of()
        : leases.stream()
            .flatMap(lease -> JobJson.id(annotation(lease)).stream())
            .collect(Collectors.toSet());
  }

  /** Returns at least those of these objects that exist, by name. */
  private Map<String, ObjectNode> fetch(List<String> names) throws LeaseException {
    List<ObjectNode> leases = new ArrayList<>();
    // A role needs the verb list only for partitions.
    if (names.size() <= GETS_AT_ONCE || requests.listAll(JOB + "=true", leases).isPresent()) {
      for (int from = 0; from < names.size(); from += GETS_AT_ONCE) {
        int to = Math.min(from + GETS_AT_ONCE, names.size());
        List<ApiReply> replies = requests.getAll(names.subList(from, to));
        for (int index = from; index < to; index++) {
          ApiReply reply = replies.get(index - from);
          if (reply.status() != HTTP_NOT_FOUND) {
            leases.add(lease(names.get(index), reply));
          }
        }
      }
    }
    Map<String, ObjectNode> byName = new HashMap<>();
    leases.forEach(lease -> byName.put(lease.at("/metadata/name").asText(), lease));
    return byName;
  }

  @Override
  public Optional<String> write(JobRecord record, String version) throws LeaseException {
    String name = objectName(record.id());
    boolean isNew = version.equals(NO_VERSION);
    ObjectNode lease = LeaseFormat.blank(record.id());
    if (!isNew) {
      ObjectNode stored = latest.get(name);
      if (stored == null || !LeaseFormat.version(stored).equals(version)) {
        stored = fetch(List.of(name)).get(name);
      }
      if (stored == null || !LeaseFormat.version(stored).equals(version)) {
        return Optional.empty();
      }
      lease.setAll(stored.deepCopy());
    }
    String json = JobJson.write(record);
    ObjectNode metadata = lease.withObjectProperty("metadata").put("name", name);
    metadata.remove("managedFields");
    metadata.withObjectProperty("labels").put(JOB, "true");
    metadata.withObjectProperty("annotations").put(JOB, json);
    LeaseFormat.renew(lease.withObjectProperty("spec"), Instant.now());
    if (isNew) {
      requireMayUpdate(name, lease.deepCopy());
    }
    ApiReply reply = isNew ? requests.create(lease.toString()) : history.update(record.id(), lease);
    if (reply.status() == HTTP_CONFLICT || (reply.status() == HTTP_NOT_FOUND && !isNew)) {
      return Optional.empty();
    }
    ObjectNode written = lease(name, reply);
    if (LeaseFormat.version(written).equals(version) || !annotation(written).equals(json)) {
      throw LeaseObjects.mutated(name);
    }
    latest.put(name, written);
    return Optional.of(LeaseFormat.version(written));
  }

  /**
   * A role can limit updates to named Leases, but not creations. A record that cannot be updated
   * would stop its job, so an update that the uid makes fail comes first.
   */
  private void requireMayUpdate(String name, ObjectNode probe) throws LeaseException {
    probe.withObjectProperty("metadata").put("uid", "none");
    ApiReply reply = requests.update(name, probe.toString());
    if (reply.status() == HTTP_FORBIDDEN) {
      throw refusal(name, reply);
    }
  }

  private LeaseException refusal(String name, ApiReply reply) {
    return LeaseException.permanent(
        reply.refusal(requests.namespace(), name) + "; allow a Lease named job.* for each job",
        null);
  }

  private ObjectNode lease(String name, ApiReply reply) throws LeaseException {
    if (REFUSALS.contains(reply.status())) {
      throw refusal(name, reply);
    }
    return reply.lease(requests.namespace(), name);
  }

  private static String annotation(JsonNode lease) {
    return lease.at("/metadata/annotations").path(JOB).asText("");
  }

  @Override
  public Optional<JobHistoryStore> history() {
    return Optional.of(history);
  }

  @Override
  public Optional<String> location(String id) {
    return Optional.of("the Lease " + objectName(id) + " in the namespace " + requests.namespace());
  }
}
