package io.election.transport.rest.client;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Warns of a store with several keys of one algorithm for this node (rule E4). TLS takes any of
 * them, so a renewal under a second alias can leave the old certificate in use.
 */
final class SecondKeys {

  private SecondKeys() {}

  /**
   * @param own the distinct certificates of the store that identify this node
   */
  static List<String> warnings(String file, KeyStore store, List<X509Certificate> own) {
    Map<String, List<X509Certificate>> byAlgorithm =
        own.stream()
            .collect(
                Collectors.groupingBy(
                    leaf -> leaf.getPublicKey().getAlgorithm(), TreeMap::new, Collectors.toList()));
    return byAlgorithm.entrySet().stream()
        .filter(keys -> keys.getValue().size() > 1)
        .map(keys -> warning(file, store, keys.getKey(), keys.getValue()))
        .toList();
  }

  private static String warning(
      String file, KeyStore store, String algorithm, List<X509Certificate> leaves) {
    return String.format(
        Locale.ROOT,
        "%s has %d %s keys for this node, and TLS may use any of them: %s; keep only the renewed one",
        file,
        leaves.size(),
        algorithm,
        leaves.stream().map(leaf -> entry(store, leaf)).sorted().collect(Collectors.joining(", ")));
  }

  private static String entry(KeyStore store, X509Certificate leaf) {
    try {
      return "'"
          + store.getCertificateAlias(leaf)
          + "' (until "
          + leaf.getNotAfter().toInstant()
          + ")";
    } catch (KeyStoreException unloaded) {
      throw new IllegalStateException(unloaded);
    }
  }
}
