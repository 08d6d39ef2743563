package io.election.node;

import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreLocation;
import io.election.cli.control.StoppedNode;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.quarkus.NodeStorage;
import io.election.quarkus.StartRefused;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.h2.H2ElectionStoreFactory;
import java.util.List;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** What a command finds with the settings that a node is started with. */
final class ConfiguredNode implements StoppedNode {

  @Override
  public StoreLocation location() {
    return storage().location();
  }

  @Override
  public ElectionStoreFactory stores() {
    return storage().stores();
  }

  @Override
  public List<String> configuredAddresses() {
    return read(NodeStorage::addressesIn);
  }

  private static NodeStorage storage() {
    return read(
        config ->
            NodeStorage.in(
                config, List.of(new FileElectionStoreFactory(), new H2ElectionStoreFactory())));
  }

  private static <T> T read(Function<Config, T> reader) {
    try {
      return reader.apply(ConfigProvider.getConfig());
    } catch (StartRefused unusable) {
      throw new CommandFailure(ExitCode.USAGE, unusable.reason());
    }
  }
}
