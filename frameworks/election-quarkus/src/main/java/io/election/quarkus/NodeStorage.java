package io.election.quarkus;

import io.election.api.Member;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreLocation;
import io.election.member.keys.Settings;
import io.election.member.runtime.NodeConfiguration;
import io.election.member.runtime.PlugIns;
import io.election.member.runtime.Providers;
import io.election.member.runtime.StoreSwitch;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Where the node that a configuration names keeps its record, for a command that works on it while
 * the node is stopped.
 *
 * @param location its directory
 * @param stores the kind of store that has the latest record; without a record, the configured one
 */
public record NodeStorage(StoreLocation location, ElectionStoreFactory stores) {

  /**
   * Reads those keys alone that matter here.
   *
   * @param choices the kinds of stores besides those that are services
   * @throws StartRefused if one of the keys cannot be used
   */
  public static NodeStorage in(Config config, List<ElectionStoreFactory> choices) {
    Settings keys = KeyValues.settings(config);
    StoreLocation location = StartRefused.translate(() -> NodeConfiguration.storeLocation(keys));
    List<ElectionStoreFactory> all =
        StartRefused.translate(
            () -> Providers.stores(choices, Thread.currentThread().getContextClassLoader()));
    return new NodeStorage(
        location,
        StartRefused.translate(
            () ->
                new StoreSwitch(
                        PlugIns.store(NodeConfiguration.storage(keys), all, keys), all, location)
                    .lastUsed()));
  }

  /**
   * The addresses in {@code election.members.*} and {@code election.join}, as {@code host:port}.
   * The default members are left out, since nobody has said that they are this cluster's.
   *
   * @throws StartRefused if one of them cannot be used
   */
  public static List<String> addressesIn(Config config) {
    Settings keys = KeyValues.settings(config);
    return StartRefused.translate(
        () ->
            Stream.concat(keys.members().stream().map(Member::address), keys.join().stream())
                .toList());
  }
}
