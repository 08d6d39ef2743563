package io.election.spring;

import io.election.spring.internal.TestContexts;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Marks the contexts that Spring's test framework makes, unless a file of
 * {@code @TestPropertySource} sets the engine; only that framework loads this class.
 */
class TestContextMarker implements ContextCustomizerFactory {

  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return Marker.INSTANCE;
  }

  /** Customizers are a part of the key under which contexts are cached, so there is only one. */
  private enum Marker implements ContextCustomizer {
    INSTANCE;

    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      // The files have no mark of their origin, so they are loaded once more to tell them apart.
      StandardEnvironment copy = new StandardEnvironment();
      copy.merge(context.getEnvironment());
      Set<PropertySource<?>> before = Collections.newSetFromMap(new IdentityHashMap<>());
      copy.getPropertySources().forEach(before::add);
      TestPropertySourceUtils.addPropertySourcesToEnvironment(
          copy, context, configuration.getPropertySourceDescriptors());
      if (copy.getPropertySources().stream()
          .anyMatch(file -> !before.contains(file) && file.containsProperty(TestContexts.ENGINE))) {
        return;
      }
      context
          .getEnvironment()
          .getPropertySources()
          .addLast(new MapPropertySource(TestContexts.MARK, Map.of()));
    }
  }
}
