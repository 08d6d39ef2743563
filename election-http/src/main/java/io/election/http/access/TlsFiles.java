package io.election.http.access;

import io.election.api.file.Pem;
import io.election.api.file.TextFile;
import io.election.api.internal.PemTls;
import java.nio.file.Path;
import java.security.interfaces.EdECKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * The files of one configuration of the Quarkus TLS registry. The registry loads them, but it does
 * not compare a key with its certificate, and does not say which file is wrong.
 */
public final class TlsFiles {

  private static final List<String> OTHER_KEYS =
      List.of(
          "key-store.p12.path",
          "key-store.jks.path",
          "trust-store.p12.path",
          "trust-store.jks.path",
          "certificate-revocation-list");

  private record Pair(Path certificate, Path key, boolean hasPassword) {}

  private final Config config;
  private final String prefix;
  private final List<Pair> pairs = new ArrayList<>();
  private final List<Path> authorities;

  /** Finds the files of {@code quarkus.tls.NAME}, without those on the class path. */
  public TlsFiles(Config config, String name) {
    this.config = config;
    this.prefix = "quarkus.tls." + (name.contains(".") ? '"' + name + '"' : name) + ".";
    this.authorities = files("trust-store.pem.certs").toList();
    Pattern certificate =
        Pattern.compile(Pattern.quote(prefix) + "key[-.]store\\.pem\\.(.+)\\.cert");
    TreeSet<String> ids = new TreeSet<>();
    for (String key : config.getPropertyNames()) {
      Matcher found = certificate.matcher(key);
      if (found.matches()) {
        ids.add(found.group(1));
      }
    }
    ids.forEach(id -> pair("key-store.pem." + id).ifPresent(pairs::add));
  }

  private Optional<Pair> pair(String key) {
    boolean hasPassword =
        config.getOptionalValue(prefix + key + ".password", String.class).isPresent();
    return file(key + ".cert")
        .flatMap(cert -> file(key + ".key").map(own -> new Pair(cert, own, hasPassword)));
  }

  private Optional<Path> file(String key) {
    return config.getOptionalValue(prefix + key, Path.class).filter(TlsFiles::isOnDisk);
  }

  private Stream<Path> files(String key) {
    return config.getOptionalValues(prefix + key, Path.class).orElse(List.of()).stream()
        .filter(TlsFiles::isOnDisk);
  }

  /** The registry prefers a resource of that name. */
  private static boolean isOnDisk(Path path) {
    return Thread.currentThread().getContextClassLoader().getResource(path.toString()) == null;
  }

  /** All files, also key stores and revocation lists. */
  public List<Path> paths() {
    return Stream.of(
            pairs.stream().flatMap(pair -> Stream.of(pair.certificate(), pair.key())),
            authorities.stream(),
            OTHER_KEYS.stream().flatMap(this::files))
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /**
   * All files, and the directories of authorities, which the registry never takes for resources.
   */
  public List<Path> watchedPaths() {
    List<Path> directories =
        config
            .getOptionalValues(prefix + "trust-store.pem.cert-dirs", Path.class)
            .orElse(List.of());
    return Stream.concat(paths().stream(), directories.stream()).toList();
  }

  /** The files with this node's keys and certificates. */
  public List<Path> ownPaths() {
    return Stream.concat(
            pairs.stream().flatMap(pair -> Stream.of(pair.certificate(), pair.key())), keyStores())
        .toList();
  }

  /** Names the files with this node's certificates, or else their configuration. */
  public String nameOfCertificates() {
    String names =
        Stream.concat(pairs.stream().map(Pair::certificate), keyStores())
            .map(Path::toString)
            .collect(Collectors.joining(" or "));
    return names.isEmpty() ? prefix + "key-store" : names;
  }

  private Stream<Path> keyStores() {
    return OTHER_KEYS.stream().filter(key -> key.startsWith("key-store.")).flatMap(this::files);
  }

  /**
   * Checks that all files can be read, and what those in PEM hold.
   *
   * @throws IllegalArgumentException with one line that names the file and the cause
   */
  public void check(Function<Path, TextFile> content) {
    // Reading is the only check of a key store, or of a key with a password.
    paths().stream().map(content).forEach(readable -> {});
    for (Pair pair : pairs) {
      if (pair.hasPassword()) {
        Pem.certificates(content.apply(pair.certificate()));
      } else {
        Pem.privateKeyOf(content.apply(pair.certificate()), content.apply(pair.key()));
      }
    }
    checkAuthorities(content);
  }

  /** The same for the authorities alone. */
  public void checkAuthorities(Function<Path, TextFile> content) {
    authorities.forEach(authority -> Pem.certificates(content.apply(authority)));
  }

  /**
   * Names the file and the cause after the registry has failed; empty if they are not found. What
   * it loads depends on the version of Quarkus, so {@link #check} does not refuse these files.
   */
  public Optional<String> causeOfFailedLoad() {
    try {
      check(TextFile::read);
      pairs.stream().filter(pair -> !pair.hasPassword()).forEach(TlsFiles::checkChainAndKey);
      return aliasWithoutPassword("key-store.p12").or(() -> aliasWithoutPassword("key-store.jks"));
    } catch (IllegalArgumentException unusable) {
      return Optional.ofNullable(unusable.getMessage());
    }
  }

  /** Quarkus does not try the store's password on the key that an alias chooses. */
  private Optional<String> aliasWithoutPassword(String store) {
    if (!isSet(store + ".alias")
        || !isSet(store + ".password")
        || isSet(store + ".alias-password")
        || isSet("key-store.credentials-provider.name")) {
      return Optional.empty();
    }
    String alias = prefix + store + ".alias";
    return Optional.of(
        alias
            + " needs "
            + alias
            + "-password; set it to the key's password, which is usually the store's");
  }

  private boolean isSet(String key) {
    return config.getOptionalValue(prefix + key, String.class).isPresent();
  }

  private static void checkChainAndKey(Pair pair) {
    TextFile key = TextFile.read(pair.key());
    PemTls.keys(TextFile.read(pair.certificate()), key);
    if (Pem.privateKey(key) instanceof EdECKey edwards) {
      throw key.refusal(
          "holds an "
              + edwards.getParams().getName()
              + " key, which Quarkus does not read from PEM; use an EC or RSA key");
    }
  }
}
