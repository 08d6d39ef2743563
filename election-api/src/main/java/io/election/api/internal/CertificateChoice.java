package io.election.api.internal;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member uses the key and the chain in its files, or keeps the present ones (rule
 * C13). It keeps them only while they pass every check of the new {@link MemberTrust} and the new
 * ones fail one. A member that starts, or has no peers, always uses its files. The caller always
 * uses the new trust. Any thread may call this class.
 *
 * @param <K> the key and the chain, in the form that the caller needs
 */
public final class CertificateChoice<K> {

  /**
   * A key with its chain.
   *
   * @param file names the file of the chain in a warning
   */
  public record Candidate<K>(String file, List<X509Certificate> chain, K keys) {}

  private record Warning(List<X509Certificate> chain, String line) {}

  /** The chain that waits, the one that stays, and the trust that has judged both. */
  private record Wait(
      List<X509Certificate> offered, List<X509Certificate> kept, MemberTrust trust) {}

  private final BooleanSupplier isAlone;
  private final InstantSource clock;
  private final Consumer<String> log;

  private @Nullable Candidate<K> present;
  private @Nullable Wait wait;
  private @Nullable Warning warned;

  /** Uses the system's clock, as TLS does, and logs its warnings. */
  public CertificateChoice(BooleanSupplier isAlone) {
    this(isAlone, InstantSource.system(), line -> QueuedLogger.create().log(Level.WARNING, line));
  }

  public CertificateChoice(BooleanSupplier isAlone, InstantSource clock, Consumer<String> log) {
    this.isAlone = isAlone;
    this.clock = clock;
    this.log = log;
  }

  /** Returns the keys to use from now on. It warns once if the offered ones fail a check. */
  public synchronized K choose(Candidate<K> offered, MemberTrust trust) {
    Instant now = clock.instant();
    Optional<String> fault = trust.faultOf(offered.chain(), now);
    if (fault.isPresent() && present != null && mayKeep(present.chain(), trust, now)) {
      wait = new Wait(offered.chain(), present.chain(), trust);
      warn(
          offered,
          fault.get() + "; the previous certificate stays in use, but a restart adopts the files");
      return present.keys();
    }
    present = offered;
    wait = null;
    if (fault.isPresent()) {
      warn(offered, fault.get() + "; this node uses it, but other members may refuse it");
    } else {
      warned = null;
    }
    return offered.keys();
  }

  /** Whether the latest offer is not in use. */
  public synchronized boolean isWaiting() {
    return wait != null;
  }

  /** Whether the offer that waits would be chosen now, so the caller should repeat it. */
  public synchronized boolean isDue() {
    Instant now = clock.instant();
    return wait != null
        && (wait.trust().faultOf(wait.offered(), now).isEmpty()
            || !mayKeep(wait.kept(), wait.trust(), now));
  }

  private boolean mayKeep(List<X509Certificate> chain, MemberTrust trust, Instant now) {
    return !isAlone.getAsBoolean() && trust.faultOf(chain, now).isEmpty();
  }

  private void warn(Candidate<K> offered, String text) {
    Warning warning = new Warning(offered.chain(), offered.file() + " " + text);
    if (!warning.equals(warned)) {
      warned = warning;
      log.accept(warning.line());
    }
  }
}
