package io.election.kubernetes;

import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * A Lease object for each election, in one namespace. The client is one of its own: that of the
 * application may be busy, and waits longer for an answer.
 */
public final class LeaseObjects implements LeaseRecords {

  private final KubernetesClient client;
  private final String namespace;

  /**
   * @param cluster how to reach and log in at Kubernetes, and the namespace; {@code default} if it
   *     names none
   * @param ttl the shortest that is asked for; a server that does not answer is given up in time
   */
  public LeaseObjects(Config cluster, Duration ttl) {
    int patienceMillis = (int) ttl.dividedBy(8).toMillis();
    this.client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(cluster)
                    .withConnectionTimeout(patienceMillis)
                    .withRequestTimeout(patienceMillis)
                    // Who asks decides when to ask again.
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build();
    this.namespace = cluster.getNamespace() == null ? "default" : cluster.getNamespace();
  }

  private Resource<Lease> object(String election) {
    return client.leases().inNamespace(namespace).withName(LeaseFormat.objectName(election));
  }

  /** Without a version in the question, Kubernetes answers with the latest that there is. */
  @Override
  public Map<String, Stored> read(Collection<String> names) throws LeaseException {
    Map<String, Stored> found = new HashMap<>();
    for (String name : names) {
      try {
        Lease lease = object(name).get();
        if (lease != null) {
          found.put(
              name,
              new Stored(
                  LeaseFormat.record(name, lease), lease.getMetadata().getResourceVersion()));
        }
      } catch (KubernetesClientException failure) {
        throw failed(failure);
      }
    }
    return found;
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    Lease lease = LeaseFormat.lease(record, version);
    Resource<Lease> object = client.resource(lease).inNamespace(namespace);
    try {
      if (version.equals(NO_VERSION)) {
        object.create();
      } else {
        object.update();
      }
      return true;
    } catch (KubernetesClientException failure) {
      boolean isDeleted =
          failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND && !version.equals(NO_VERSION);
      if (failure.getCode() == HttpURLConnection.HTTP_CONFLICT || isDeleted) {
        return false;
      }
      throw failed(failure);
    }
  }

  private LeaseException failed(KubernetesClientException failure) {
    return new LeaseException(cause(failure), failure);
  }

  private String cause(KubernetesClientException failure) {
    int status = failure.getCode();
    if (status == HttpURLConnection.HTTP_NOT_FOUND) {
      return "Kubernetes has no namespace "
          + namespace
          + "; name one with quarkus.kubernetes-client.namespace";
    }
    if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
      return "Kubernetes does not accept the login; the token of the service account is missing, wrong or expired";
    }
    if (status >= 400 && status < 500 && status != 429) {
      return "Kubernetes refuses to read or write Lease objects, with status "
          + status
          + "; the service account needs get, create and update on leases";
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateException) {
        return "the certificate of Kubernetes is not trusted; name its authority with quarkus.kubernetes-client.ca-cert-file";
      }
    }
    return "Kubernetes does not answer";
  }

  @Override
  public String description() {
    return "Lease objects of Kubernetes in the namespace "
        + namespace
        + "; if one is deleted, tokens can begin anew";
  }

  @Override
  public void close() {
    client.close();
  }
}
