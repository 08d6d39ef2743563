package io.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a record looks as a Lease object. Its own fields say who leads, so that other tools show it;
 * what they have no field for stands in annotations. There is one for who is wanted, since most
 * servers drop {@code preferredHolder}.
 */
final class LeaseFormat {

  private static final String ELECTION = "election/name";
  private static final String ADDRESS = "election/address";
  private static final String INSTANCE = "election/instance";
  private static final String WANTED = "election/wanted";

  /** Holds a token that does not fit into the 32 bits of {@code leaseTransitions} (rule F2). */
  private static final String TOKEN = "election/token";

  /** What an object may be called. */
  private static final Pattern OBJECT_NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  private static final int LONGEST_BEGINNING = 40;
  private static final int BYTES_OF_HASH = 8;

  private LeaseFormat() {}

  /** The election's own name, or one made of it if no object may be called so. */
  static String objectName(String election) {
    if (OBJECT_NAME.matcher(election).matches()) {
      return election;
    }
    String readable = election.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return "e-"
        + readable.substring(0, Math.min(LONGEST_BEGINNING, readable.length()))
        + "-"
        + HexFormat.of().formatHex(hash(election), 0, BYTES_OF_HASH);
  }

  private static byte[] hash(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  static Lease lease(LeaseRecord record, String version) {
    Owner holder = record.holder();
    LeaseSpec spec = new LeaseSpec();
    // A replica of 0.1.0 cannot count on from the highest int, so it never grants a lower token.
    spec.setLeaseTransitions((int) Math.min(record.token(), Integer.MAX_VALUE));
    // For people and other tools; nobody here decides by it.
    spec.setRenewTime(ZonedDateTime.now(ZoneOffset.UTC));
    if (!record.ttl().isZero()) {
      spec.setLeaseDurationSeconds(
          Math.toIntExact(record.ttl().plusSeconds(1).minusNanos(1).toSeconds()));
    }
    if (holder != null) {
      spec.setHolderIdentity(holder.name());
    }
    return new LeaseBuilder()
        .withNewMetadata()
        .withName(objectName(record.name()))
        .withResourceVersion(version.isEmpty() ? null : version)
        .withAnnotations(
            Map.of(
                ELECTION,
                record.name(),
                ADDRESS,
                holder == null ? "" : holder.address(),
                INSTANCE,
                holder == null ? "" : holder.instance(),
                WANTED,
                record.wanted()))
        .addToAnnotations(
            record.token() > Integer.MAX_VALUE
                ? Map.of(TOKEN, Long.toString(record.token()))
                : Map.of())
        .endMetadata()
        .withSpec(spec)
        .build();
  }

  /** Somebody else may have made it, so anything may be missing. */
  static LeaseRecord record(String name, Lease lease) throws LeaseException {
    LeaseSpec spec = Objects.requireNonNullElseGet(lease.getSpec(), LeaseSpec::new);
    Map<String, String> annotations =
        Objects.requireNonNullElse(lease.getMetadata().getAnnotations(), Map.of());
    String holder = spec.getHolderIdentity();
    return new LeaseRecord(
        name,
        holder == null || holder.isEmpty()
            ? null
            : new Owner(
                holder,
                annotations.getOrDefault(ADDRESS, ""),
                annotations.getOrDefault(INSTANCE, "")),
        Math.max(number(spec.getLeaseTransitions()), token(name, annotations)),
        Duration.ofSeconds(number(spec.getLeaseDurationSeconds())),
        annotations.getOrDefault(WANTED, ""));
  }

  private static long token(String name, Map<String, String> annotations) throws LeaseException {
    try {
      return Long.parseLong(annotations.getOrDefault(TOKEN, "0"));
    } catch (NumberFormatException noNumber) {
      throw new LeaseException(
          "the annotation "
              + TOKEN
              + " of the Lease "
              + objectName(name)
              + " is no number; set it to the highest token that was granted",
          noNumber);
    }
  }

  private static int number(@Nullable Integer written) {
    return written == null ? 0 : written;
  }
}
