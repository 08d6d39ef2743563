package io.election.node;

import io.election.api.file.TextFile;
import io.election.api.internal.OperatingSystem;
import io.election.quarkus.MovedDataDirectory;
import io.election.quarkus.PropertiesFile;
import io.election.quarkus.StartRefused;
import io.quarkus.runtime.annotations.StaticInitSafe;
import io.smallrye.config.AbstractLocationConfigSourceLoader;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Converters;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.PropertiesConfigSourceLoader;
import io.smallrye.config.PropertiesLocationConfigSourceFactory;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import io.smallrye.config.SysPropConfigSource;
import io.smallrye.config.common.MapBackedConfigSource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code node.jar} read its configuration files through {@link PropertiesFile}. Their places,
 * profiles and precedence are those of Quarkus. An application that embeds a node does not have
 * this class.
 */
@StaticInitSafe
public final class ConfigurationFiles implements SmallRyeConfigBuilderCustomizer {

  static final String MAIN_FILE = "config/application.properties";

  /** Two names of one key. */
  private static final List<String> LOCATIONS =
      List.of("quarkus.config.locations", SmallRyeConfig.SMALLRYE_CONFIG_LOCATIONS);

  /** In a path of Windows it is a separator, which the syntax of lists would drop. */
  private static final Pattern LONE_BACKSLASH = Pattern.compile("(?<!\\\\)\\\\(?![\\\\, ])");

  private static final int DOT_ENV_ORDINAL = 295;
  private static final int MAIN_FILE_ORDINAL = 260;

  private final Path directory;

  /** Reads the files in the working directory. */
  public ConfigurationFiles() {
    this(Path.of(System.getProperty("user.dir")));
  }

  ConfigurationFiles(Path directory) {
    this.directory = directory;
  }

  /** After Quarkus has added the sources that this replaces. */
  @Override
  public int priority() {
    return Integer.MAX_VALUE;
  }

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    ClassLoader loader = builder.getClassLoader();
    if (builder.isAddDefaultSources() || builder.isAddSystemSources()) {
      builder.withSources(
          new SysPropConfigSource(), new EnvConfigSource(System.getenv(), EnvConfigSource.ORDINAL));
      builder.withSources(refusing(this::dotEnv));
    }
    if (builder.isAddDefaultSources() || builder.isAddPropertiesSources()) {
      builder.withSources(refusing(this::mainFile));
      builder.withSources(inClassPath("application.properties", 250, loader));
      builder.withSources(inClassPath("META-INF/microprofile-config.properties", 100, loader));
    }
    builder.setAddDefaultSources(false).setAddSystemSources(false).setAddPropertiesSources(false);
    String replaced = PropertiesLocationConfigSourceFactory.class.getName();
    builder.getSources().removeIf(source -> replaced.equals(source.getName()));
    builder.withSources((ConfigSourceFactory) context -> refusing(() -> locations(context)));
    builder.withInterceptors(
        new RoleLists(),
        new TlsVersions(),
        MovedDataDirectory.interceptor(),
        ConfigurationFiles::withLocationsAsUris);
  }

  /**
   * SmallRye indexes the whole jar anew for each file and profile that it looks for, which takes a
   * tenth of a start. It is needed only where the class path has more than {@code node.jar}, whose
   * profiles have no files.
   */
  private static List<ConfigSource> inClassPath(String name, int ordinal, ClassLoader loader) {
    URL jar = ConfigurationFiles.class.getProtectionDomain().getCodeSource().getLocation();
    List<URL> found = loader.resources(name).toList();
    if (found.size() != 1 || !found.get(0).toString().equals("jar:" + jar + "!/" + name)) {
      return PropertiesConfigSourceLoader.inClassPath(name, ordinal, loader);
    }
    try {
      return List.of(new PropertiesConfigSource(found.get(0), ordinal));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The files that were read for this configuration, in the order of their precedence. */
  static List<String> readFor(Config config) {
    return StreamSupport.stream(config.getConfigSources().spliterator(), false)
        .filter(FileSource.class::isInstance)
        .map(source -> ((FileSource) source).file())
        .distinct()
        .toList();
  }

  /** Why each file that seems meant for this node was not read. */
  static List<String> skippedFor(Config config) {
    return StreamSupport.stream(config.getConfigSources().spliterator(), false)
        .filter(SkippedFile.class::isInstance)
        .map(ConfigSource::getName)
        .distinct()
        .toList();
  }

  /** A directory of that name is a virtual environment of Python. */
  private List<ConfigSource> dotEnv() {
    Path file = directory.resolve(".env");
    if (Files.isDirectory(file) || !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    return Files.isReadable(file)
        ? new Loader("").file(file, DOT_ENV_ORDINAL)
        : skipped(file, "cannot be read");
  }

  private List<ConfigSource> mainFile() {
    Path file = directory.resolve(MAIN_FILE);
    Path fromNotepad = directory.resolve(MAIN_FILE + ".txt");
    List<ConfigSource> sources = new ArrayList<>();
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      sources.addAll(new Loader("properties").file(file, MAIN_FILE_ORDINAL));
    } else if (Files.exists(fromNotepad)) {
      sources.addAll(skipped(fromNotepad, "is not read; remove .txt from its name"));
    }
    for (String name : List.of("application.yaml", "application.yml")) {
      Path yaml = file.resolveSibling(name);
      if (Files.isRegularFile(yaml)) {
        sources.addAll(
            skipped(yaml, "is not read: a node reads no YAML; write the keys into " + MAIN_FILE));
      }
    }
    return sources;
  }

  private static List<ConfigSource> skipped(Path file, String cause) {
    return List.of(new SkippedFile(file + " " + cause));
  }

  private List<ConfigSource> locations(ConfigSourceContext context) {
    ConfigValue written = context.getValue(SmallRyeConfig.SMALLRYE_CONFIG_LOCATIONS);
    List<ConfigSource> sources = new ArrayList<>();
    if (written != null && written.getValue() != null && !written.getValue().isBlank()) {
      for (URI location : asUris(written.getValue())) {
        sources.addAll(location(location, written.getConfigSourceOrdinal()));
      }
    }
    return sources;
  }

  /** Quarkus converts this key to URIs too, and would refuse a path with a space. */
  private static @Nullable ConfigValue withLocationsAsUris(
      ConfigSourceInterceptorContext context, String name) {
    ConfigValue written = context.proceed(name);
    return written == null || written.getValue() == null || !LOCATIONS.contains(name)
        ? written
        : written.withValue(
            asUris(written.getValue()).stream()
                .map(uri -> uri.toString().replace(",", "%2C"))
                .collect(Collectors.joining(",")));
  }

  private static List<URI> asUris(String list) {
    String[] locations =
        Converters.newArrayConverter(Converters.getImplicitConverter(String.class), String[].class)
            .convert(
                OperatingSystem.isWindows()
                    ? LONE_BACKSLASH.matcher(list).replaceAll("$0$0")
                    : list);
    return Stream.ofNullable(locations)
        .flatMap(Stream::of)
        .map(each -> asUri(each.strip()))
        .toList();
  }

  private List<ConfigSource> location(URI uri, int ordinal) {
    Loader loader = new Loader("properties");
    if (uri.getScheme() != null && !uri.getScheme().equals("file")) {
      return loader.location(uri, ordinal);
    }
    Path path = uri.getScheme() == null ? directory.resolve(uri.getPath()) : Path.of(uri);
    if (Files.isDirectory(path)) {
      return loader.location(path.toUri(), ordinal);
    }
    if (!Files.exists(path) && getClass().getClassLoader().getResource(uri.getPath()) != null) {
      return loader.location(uri, ordinal);
    }
    return loader.file(path, ordinal);
  }

  private static URI asUri(String location) {
    if (OperatingSystem.isWindows() && location.matches("[A-Za-z]:.*")) {
      // A drive letter is no scheme.
      return Path.of(location).toUri();
    }
    try {
      return new URI(location.startsWith("file:") ? location.replace(" ", "%20") : location);
    } catch (URISyntaxException pathWithBlanks) {
      return Path.of(location).toUri();
    }
  }

  private static <T> T refusing(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException unusable) {
      throw new StartRefused(unusable, "%s", unusable.getMessage());
    }
  }

  /** A source without keys, whose name says why a file was not read. */
  private static final class SkippedFile extends MapBackedConfigSource {

    private static final long serialVersionUID = 1L;

    SkippedFile(String cause) {
      super(cause, Map.of());
    }
  }

  /** A source that this class has read. */
  private interface FileSource {

    String file();
  }

  /** Finds the files of a location and their profiles as Quarkus does. */
  private static final class Loader extends AbstractLocationConfigSourceLoader {

    /** Empty for {@code .env}. */
    private final String extension;

    Loader(String extension) {
      this.extension = extension;
    }

    List<ConfigSource> location(URI location, int ordinal) {
      return loadConfigSources(location.toString(), ordinal);
    }

    /** Skips the same files as Quarkus, but keeps the cause. */
    List<ConfigSource> file(Path file, int ordinal) {
      if (!Files.exists(file)) {
        return skipped(file, "does not exist");
      }
      if (!Files.isRegularFile(file)) {
        // A pipe could not be read a second time.
        return skipped(file, Files.isDirectory(file) ? "is a directory" : "is not a regular file");
      }
      return file.toString().endsWith(extension)
          ? location(file.toUri(), ordinal)
          : skipped(file, "is not read: its name must end in ." + extension);
    }

    @Override
    protected String[] getFileExtensions() {
      return new String[] {extension};
    }

    @Override
    protected ConfigSource loadConfigSource(URL url, int ordinal) throws IOException {
      try {
        TextFile file = read(url);
        return extension.isEmpty()
            ? new DotEnvSource(file, url, ordinal)
            : new PropertiesSource(file, url, ordinal);
      } catch (IllegalArgumentException unusable) {
        throw new StartRefused(unusable, "%s", unusable.getMessage());
      }
    }

    private static TextFile read(URL url) throws IOException {
      if (!url.getProtocol().equals("file")) {
        try (InputStream content = url.openStream()) {
          return TextFile.read(url.getProtocol() + ":" + url.getPath(), content);
        }
      }
      Path file = Path.of(URI.create(url.toString()));
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        // A profile need not have a file.
        throw new FileNotFoundException(file.toString());
      }
      return TextFile.read(file);
    }
  }

  private static Map<String, String> withFormerDirectory(TextFile file, Map<String, String> keys) {
    return MovedDataDirectory.mark(keys, file.asPlainUtf8());
  }

  private static final class PropertiesSource extends PropertiesConfigSource implements FileSource {

    private static final long serialVersionUID = 1L;

    private final String file;

    PropertiesSource(TextFile file, URL url, int ordinal) {
      super(withFormerDirectory(file, PropertiesFile.configuration(file)), url.toString(), ordinal);
      this.file = file.name();
    }

    @Override
    public String file() {
      return file;
    }
  }

  private static final class DotEnvSource extends EnvConfigSource implements FileSource {

    private static final long serialVersionUID = 1L;

    private final String file;
    private final String url;

    DotEnvSource(TextFile file, URL url, int ordinal) {
      super(withFormerDirectory(file, PropertiesFile.environment(file)), ordinal);
      this.file = file.name();
      this.url = url.toString();
    }

    @Override
    public String getName() {
      return super.getName() + "[source=" + url + "]";
    }

    @Override
    public String file() {
      return file;
    }
  }
}
