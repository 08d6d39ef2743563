package io.election.framework.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.election.framework.calls.ClassFile.Code;
import io.election.framework.calls.ThisCallReader.Call;
import java.util.Set;

/**
 * Reading any file ends, at worst with a {@link RuntimeException}. {@link SelfCalls} catches that
 * only in the first reading of a method, so a reading with other arguments must not fail.
 */
class ClassFileFuzzTest {

  private static final String BEAN = String.valueOf(ThisCallReader.BEAN);

  @FuzzTest(maxDuration = "30s")
  void anyFileIsRefusedOrReadWithAnyArguments(byte[] bytes) {
    ClassFile file;
    try {
      file = new ClassFile(bytes);
      file.refersTo(Set.of("runExclusively"));
      file.methods().forEach(code -> ThisCallReader.read(file, code, BEAN));
    } catch (RuntimeException refused) {
      return;
    }
    for (Code code : file.methods()) {
      Call creation = new Call(Call.Kind.NEW_INNER, file.name, code.signature(), "213", true, true);
      assertUsable(ThisCallReader.read(file, code, BEAN.repeat(4)));
      assertUsable(ThisCallReader.readInner(file, creation));
    }
  }

  private static void assertUsable(Set<Call> calls) {
    // Each call passes the bean. Slots of unreached code are 0.
    calls.forEach(call -> assertThat(call.arguments()).matches("[0-3]*[13][0-3]*"));
  }
}
