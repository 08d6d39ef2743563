package io.election.quarkus.internal;

import io.election.framework.calls.internal.Deliveries;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import java.util.List;

/** The message listeners that the build has found for the {@link Deliveries}. */
public record FoundListeners(List<String> competing, List<String> broadcasts) {

  static final String COMPETING = "competing";
  static final String BROADCASTS = "broadcasts";

  /** Makes the bean from the parameters of {@link ConsumerValidation}. */
  public static class Creator implements SyntheticBeanCreator<FoundListeners> {
    @Override
    public FoundListeners create(Instance<Object> lookup, Parameters given) {
      return new FoundListeners(
          List.of(given.get(COMPETING, String[].class)),
          List.of(given.get(BROADCASTS, String[].class)));
    }
  }

  void addTo(Deliveries deliveries) {
    competing.forEach(listener -> deliveries.add(listener, true));
    broadcasts.forEach(listener -> deliveries.add(listener, false));
  }
}
