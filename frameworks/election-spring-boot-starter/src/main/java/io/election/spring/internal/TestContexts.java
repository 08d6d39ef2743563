package io.election.spring.internal;

import io.election.framework.internal.FenceRows;
import java.io.IOException;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;

/** Keeps an application's tests out of the elections of production. */
public final class TestContexts {

  /** The name of an empty property source that a test's context has. */
  public static final String MARK = "election: context of a test";

  public static final String ENGINE = "election.engine";

  /** The test resources of Maven and Gradle. */
  private static final Pattern TEST_RESOURCE = Pattern.compile("/test-classes/|/resources/test/");

  private TestContexts() {}

  public static boolean isTest(ConfigurableEnvironment environment) {
    return environment.getPropertySources().contains(MARK);
  }

  /** Whether this is a test that has not asked for a server by setting the engine itself. */
  public static boolean staysInProcess(ConfigurableEnvironment environment) {
    return isTest(environment) && !isSetByTest(environment, ENGINE);
  }

  /** A test that stays in process replaces whichever engine production has. */
  public static FenceRows fenceRows(ConfigurableEnvironment environment) {
    return staysInProcess(environment) ? FenceRows.TEST : FenceRows.SHARED;
  }

  private static boolean isSetByTest(ConfigurableEnvironment environment, String key) {
    return environment.getPropertySources().stream()
        .filter(
            source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
        .anyMatch(source -> source.containsProperty(key) && isOfTest(source, key));
  }

  private static boolean isOfTest(PropertySource<?> source, String key) {
    // "Inlined Test Properties" and "Dynamic Test Properties".
    if (source.getName().endsWith("Test Properties")) {
      return true;
    }
    Resource file =
        OriginLookup.getOrigin(source, key) instanceof TextResourceOrigin origin
            ? origin.getResource()
            : null;
    try {
      return file != null && TEST_RESOURCE.matcher(file.getURL().toString()).find();
    } catch (IOException notAFile) {
      return false;
    }
  }

  /** A mock of a bean has the annotations of its class, and rightly has no proxy. */
  public static boolean isMock(Object bean) {
    try {
      ClassLoader loader = bean.getClass().getClassLoader();
      Object details =
          ClassUtils.forName("org.mockito.Mockito", loader)
              .getMethod("mockingDetails", Object.class)
              .invoke(null, bean);
      return (Boolean)
          ClassUtils.forName("org.mockito.MockingDetails", loader)
              .getMethod("isMock")
              .invoke(details);
    } catch (ReflectiveOperationException noMockito) {
      return false;
    }
  }
}
