import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/**
 * Runs javac once for each file of arguments, and writes its output beside that file. All runs
 * share one JVM because Error Prone takes seconds to load.
 */
@SuppressWarnings("DefaultPackage")
final class CompileEach {

  private CompileEach() {}

  public static void main(String[] files) throws IOException {
    for (String file : files) {
      try (OutputStream output = Files.newOutputStream(Path.of(file + ".out"))) {
        ToolProvider.getSystemJavaCompiler().run(null, output, output, "@" + file);
      }
    }
  }
}
