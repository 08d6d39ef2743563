package io.election.member.runtime;

import io.election.api.store.ElectionStoreFactory;
import io.election.api.transport.PeerTransportFactory;
import io.election.member.keys.StartRefusedException;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.zip.ZipFile;

/** Finds stores and transports. One that the caller brings hides a service of the same name. */
public final class Providers {

  private Providers() {}

  /** Returns these stores and those that are services. */
  public static List<ElectionStoreFactory> stores(
      List<ElectionStoreFactory> given, ClassLoader loader) {
    return withServices(given, ElectionStoreFactory.class, ElectionStoreFactory::name, loader);
  }

  /** Returns these transports and those that are services. */
  public static List<PeerTransportFactory> transports(
      List<PeerTransportFactory> given, ClassLoader loader) {
    return withServices(given, PeerTransportFactory.class, PeerTransportFactory::name, loader);
  }

  private static <T> List<T> withServices(
      List<T> given, Class<T> type, Function<T, String> nameOf, ClassLoader loader) {
    List<T> all = new ArrayList<>(given);
    try {
      for (T service : ServiceLoader.load(type, loader)) {
        if (all.stream().map(nameOf).noneMatch(nameOf.apply(service)::equals)) {
          all.add(service);
        }
      }
    } catch (ServiceConfigurationError | LinkageError | RuntimeException broken) {
      throw new StartRefusedException(
          broken, "an installed %s cannot be loaded: %s", type.getSimpleName(), describe(broken));
    }
    return all;
  }

  /** Returns the end of a refusal that names the jars which Java has skipped without a word. */
  static String damagedJars() {
    StringBuilder words = new StringBuilder();
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      if (entry.endsWith(".jar") && new File(entry).isFile()) {
        try {
          new ZipFile(entry).close();
        } catch (IOException unreadable) {
          words.append("; ").append(entry).append(" cannot be read as a jar");
        }
      }
    }
    return words.toString();
  }

  /** Names a failure and its cause. The bare name of a missing class would explain nothing. */
  static String describe(Throwable failure) {
    if (failure instanceof NoClassDefFoundError
        && failure.getCause() instanceof ClassNotFoundException missing) {
      String name = String.valueOf(missing.getMessage());
      return "the class " + name + " is missing; " + remedyFor(name);
    }
    String own = failure.toString().lines().findFirst().orElse("");
    Throwable cause = failure.getCause();
    return cause == null || own.endsWith(cause.toString()) ? own : own + ": " + describe(cause);
  }

  /** An automatic module, such as a store, cannot require the modules of Java that it uses. */
  private static String remedyFor(String missingClass) {
    String packageName = missingClass.substring(0, Math.max(0, missingClass.lastIndexOf('.')));
    return ModuleFinder.ofSystem().findAll().stream()
        .map(ModuleReference::descriptor)
        .filter(module -> module.packages().contains(packageName))
        .findFirst()
        .map(module -> "start Java with --add-modules " + module.name())
        .orElseGet(() -> "add its jar to the class path" + damagedJars());
  }
}
