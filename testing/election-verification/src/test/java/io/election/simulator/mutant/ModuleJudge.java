package io.election.simulator.mutant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The test of another module that a mutant names as {@code MODULE CLASS#METHOD}. */
record ModuleJudge(String module, String simpleName, String method) {

  private static final Pattern SEEN_BY = Pattern.compile("(\\S+/\\S+) (\\w+)#(\\w+)");

  enum Verdict {
    PASSED,
    /** An assertion has failed while the test's method ran. */
    OBJECTED,
    /** The test is missing, was skipped, could not start, or ended with another exception. */
    NONE
  }

  static Optional<ModuleJudge> of(Mutant mutant) {
    Matcher words = SEEN_BY.matcher(mutant.seenBy());
    return words.matches()
        ? Optional.of(new ModuleJudge(words.group(1), words.group(2), words.group(3)))
        : Optional.empty();
  }

  /** Returns the qualified name of the test's class, and fails if the module has none. */
  String className() {
    Path root = Modules.project().resolve(module).resolve("src/test/java");
    return Modules.javaFiles(root).stream()
        .filter(file -> file.endsWith(simpleName + ".java"))
        .map(file -> root.relativize(file).toString().replaceFirst("\\.java$", ""))
        .map(path -> path.replace(root.getFileSystem().getSeparator(), "."))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(module + " has no " + simpleName));
  }

  /** Reads a report of JUnit's console, which calls only an {@link AssertionError} a failure. */
  Verdict verdict(Path report) throws IOException, ParserConfigurationException, SAXException {
    Document xml = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile());
    if (texts(xml, "failure").anyMatch(trace -> trace.contains("." + method + "("))) {
      return Verdict.OBJECTED;
    }
    // Without any test, the report shows the engine as one that has passed.
    boolean hasRun = texts(xml, "testcase").anyMatch(text -> text.contains(":" + method + "("));
    boolean isClean =
        Stream.of("failure", "error", "skipped")
            .flatMap(tag -> texts(xml, tag))
            .findAny()
            .isEmpty();
    return hasRun && isClean ? Verdict.PASSED : Verdict.NONE;
  }

  private static Stream<String> texts(Document xml, String tag) {
    NodeList elements = xml.getElementsByTagName(tag);
    return IntStream.range(0, elements.getLength())
        .mapToObj(elements::item)
        .map(Node::getTextContent);
  }
}
