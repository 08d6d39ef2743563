package io.election.framework.calls.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stand-ins with the names of the servers' classes put their frames on the stack. */
class CallStackTest {

  private static final String WILDFLY = "org.jboss.as.ejb3.component.singleton.SingletonComponent";
  private static final String PAYARA = "com.sun.ejb.containers.AbstractSingletonContainer";

  @ParameterizedTest
  @CsvSource({
    WILDFLY + ", getComponentInstance, true",
    WILDFLY + "InstanceAssociationInterceptor, processInvocation, false",
    PAYARA + ", instantiateSingletonInstance, true",
    "com.sun.ejb.containers.BaseContainer, intercept, false"
  })
  void creationOfASingletonEjbIsStartUpButItsCallsAreNot(
      String type, String method, boolean isStartUp) throws ReflectiveOperationException {
    Supplier<Boolean> check = () -> CallStack.ofThisThread().isInStartUp();

    assertThat(
            new StandIns()
                .define(type, method)
                .getMethod(method, Supplier.class)
                .invoke(null, check))
        .isEqualTo(isStartUp);
  }

  private static final class StandIns extends ClassLoader {
    /** Defines a class whose static method returns the value of a supplier. */
    Class<?> define(String type, String method) {
      ClassDesc supplier = ClassDesc.of(Supplier.class.getName());
      MethodTypeDesc get = MethodTypeDesc.of(ConstantDescs.CD_Object);
      byte[] bytes =
          ClassFile.of()
              .build(
                  ClassDesc.of(type),
                  file ->
                      file.withMethodBody(
                          method,
                          get.insertParameterTypes(0, supplier),
                          ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                          code -> code.aload(0).invokeinterface(supplier, "get", get).areturn()));
      return defineClass(type, bytes, 0, bytes.length);
    }
  }
}
