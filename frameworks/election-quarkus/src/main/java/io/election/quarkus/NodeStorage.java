package io.election.quarkus;

import io.election.api.Member;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreLocation;
import io.smallrye.config.SmallRyeConfig;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Where the node that a configuration names keeps its record, for a command that works on it while
 * the node is stopped.
 *
 * @param location its directory
 * @param stores the kind of store
 */
public record NodeStorage(StoreLocation location, ElectionStoreFactory stores) {

  /**
   * Reads those keys alone that matter here.
   *
   * @param choices the kinds of stores that there are
   * @throws StartRefused if one of the keys cannot be used
   */
  public static NodeStorage in(Config config, List<ElectionStoreFactory> choices) {
    SmallRyeConfig written = config.unwrap(SmallRyeConfig.class);
    return new NodeStorage(
        NodeConfiguration.storeLocation(written),
        ElectionNode.chooseStore(NodeConfiguration.storage(KeyValues.keys(written)), choices));
  }

  /**
   * The addresses in {@code election.members.*} and {@code election.join}, as {@code host:port}.
   * The default members are left out, since nobody has said that they are this cluster's.
   *
   * @throws StartRefused if one of them cannot be used
   */
  public static List<String> addressesIn(Config config) {
    ElectionKeys keys = KeyValues.keys(config.unwrap(SmallRyeConfig.class));
    return Stream.concat(
            MemberAddresses.written(keys.members()).stream().map(Member::address),
            KeyValues.optional(keys.join(), KeyFormat::addresses).orElse(List.of()).stream())
        .toList();
  }
}
