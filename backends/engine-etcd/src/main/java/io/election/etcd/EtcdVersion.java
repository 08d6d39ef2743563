package io.election.etcd;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of a member of etcd. */
record EtcdVersion(int major, int minor, int patch) {

  private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

  /** Reads a version such as {@code 3.6.0-rc.1}; empty if the text begins with none. */
  static Optional<EtcdVersion> parse(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.lookingAt()
        ? Optional.of(
            new EtcdVersion(
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3))))
        : Optional.empty();
  }

  /**
   * Warns of a version in which a former leader of etcd still revokes leases after a stall. See
   * https://github.com/etcd-io/etcd/issues/15247.
   */
  Optional<String> warning() {
    boolean isAffected =
        major == 3 && (minor < 4 || (minor == 4 && patch < 31) || (minor == 5 && patch < 13));
    return isAffected
        ? Optional.of(
            "etcd "
                + this
                + " can revoke a live lease when the disk of its leader stalls, and then two"
                + " replicas lead at once; upgrade to 3.4.31, 3.5.13 or later")
        : Optional.empty();
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
