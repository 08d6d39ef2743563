package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.bootstrap.app.AdditionalDependency;
import io.quarkus.bootstrap.app.CuratedApplication;
import io.quarkus.bootstrap.app.QuarkusBootstrap;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application with a {@code @LeaderOnly} method that cannot be skipped is built with a warning.
 * The test compiles such an application and has Quarkus build it.
 */
class LeaderOnlyRefusalTest {

  private static final Pattern PROBLEM = Pattern.compile("\\w+\\.\\w+\\(\\) cannot be @.*");

  private static final String WAY_OUT =
      ", so a call could not be skipped where this node does not lead; let it return void, Uni<Void> or CompletionStage<Void>, or write @LeaderOnly(onFollower = THROW), or use @Exclusive to run it on any replica under a lock";

  @TempDir Path temporary;

  @Test
  void methodsThatCannotBeSkippedAreNamed() throws Exception {
    List<String> warnings =
        build(
            """
                    @Singleton
                    class Sweeper {
                      @LeaderOnly(onFollower = OnFollower.SKIP) void sweep() {}
                      @LeaderOnly(onFollower = OnFollower.SKIP) int count() { return 0; }
                      @LeaderOnly(onFollower = OnFollower.SKIP) String name() { return ""; }
                      @LeaderOnly(onFollower = OnFollower.SKIP) Void nothing() { return null; }
                      @LeaderOnly(onFollower = OnFollower.SKIP) Uni<String> later() { return null; }
                      @LeaderOnly(onFollower = OnFollower.SKIP) CompletionStage<String> elsewhere() { return null; }
                      @LeaderOnly(onFollower = OnFollower.SKIP) CompletionStage<?> somewhere() { return null; }
                      @LeaderOnly(onFollower = OnFollower.SKIP) CompletableFuture<Void> future() { return null; }
                    }

                    @Singleton
                    class Inheriting extends ForTheLeader {
                      int own() { return 0; }
                    }

                    @LeaderOnly(onFollower = OnFollower.SKIP)
                    abstract class ForTheLeader {
                      void sweep() {}
                      String inherited() { return ""; }
                    }
                    """);

    assertThat(warnings)
        .containsExactlyInAnyOrder(
            "Sweeper.count() cannot be @LeaderOnly: it returns int" + WAY_OUT,
            "Sweeper.name() cannot be @LeaderOnly: it returns java.lang.String" + WAY_OUT,
            "Sweeper.nothing() cannot be @LeaderOnly: it returns java.lang.Void" + WAY_OUT,
            "Sweeper.later() cannot be @LeaderOnly: it returns io.smallrye.mutiny.Uni<java.lang.String>"
                + WAY_OUT,
            "Sweeper.elsewhere() cannot be @LeaderOnly: it returns java.util.concurrent.CompletionStage<java.lang.String>"
                + WAY_OUT,
            "Sweeper.somewhere() cannot be @LeaderOnly: it returns java.util.concurrent.CompletionStage<?>"
                + WAY_OUT,
            "Sweeper.future() cannot be @LeaderOnly: it returns java.util.concurrent.CompletableFuture<java.lang.Void>"
                + WAY_OUT,
            "Inheriting.own() cannot be @LeaderOnly: it returns int" + WAY_OUT,
            "Inheriting.inherited() cannot be @LeaderOnly: it returns java.lang.String" + WAY_OUT);
  }

  @Test
  void lockAndUnstatedAnswerFailTheBuildWithoutTheExtension() {
    String source =
        """
        @Singleton
        class Sweeper {
          @io.election.api.Exclusive("stock") void sweep() {}
          @LeaderOnly void tidy() {}
          @LeaderOnly Uni<String> later() { return null; }
        }
        """;

    assertThatThrownBy(() -> build(source))
        .hasStackTraceContaining("Sweeper.sweep() cannot be @Exclusive: locks need the extension")
        .hasStackTraceContaining("Sweeper.tidy() cannot be @LeaderOnly: it does not say")
        .hasStackTraceContaining("Sweeper.later() cannot be @LeaderOnly: it returns");
  }

  private List<String> build(String source) throws Exception {
    Path classes = compile(source);
    QuarkusBootstrap bootstrap =
        QuarkusBootstrap.builder()
            .setBaseClassLoader(getClass().getClassLoader())
            .setMode(QuarkusBootstrap.Mode.TEST)
            .setProjectRoot(Path.of("").toAbsolutePath())
            .setTargetDirectory(temporary)
            .setApplicationRoot(Path.of("target", "classes").toAbsolutePath())
            .addAdditionalApplicationArchive(new AdditionalDependency(classes, false, true))
            .build();
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
    handler.setLevel(Level.WARNING);
    Logger.getLogger("").addHandler(handler);
    try (CuratedApplication application = bootstrap.bootstrap()) {
      application.createAugmentor().createInitialRuntimeApplication();
    } finally {
      Logger.getLogger("").removeHandler(handler);
      handler.close();
    }
    return PROBLEM
        .matcher(log.toString(StandardCharsets.UTF_8))
        .results()
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  private Path compile(String source) throws Exception {
    Path file = temporary.resolve("Sweeper.java");
    Files.writeString(
        file,
        """
        import io.election.api.LeaderOnly;
        import io.election.api.LeaderOnly.OnFollower;
        import io.smallrye.mutiny.Uni;
        import jakarta.inject.Singleton;
        import java.util.concurrent.CompletableFuture;
        import java.util.concurrent.CompletionStage;
        """
            + source);
    Path classes = Files.createDirectory(temporary.resolve("classes"));
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    int result =
        compiler.run(
            null,
            null,
            null,
            "-cp",
            System.getProperty("java.class.path"),
            "-d",
            classes.toString(),
            file.toString());
    assertThat(result).as("compiled").isZero();
    return classes;
  }
}
