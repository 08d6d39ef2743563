package io.election.contracts.lease;

import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;

/** The connection of one client to its backend, which a test can cut. */
public final class BackendLink {
  private volatile boolean isCut;

  /** Returns the same backend, whose requests fail while this link is cut. */
  public LeaseBackend to(LeaseBackend backend) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (isCut && List.of(method.getExceptionTypes()).contains(LeaseException.class)) {
            throw new LeaseException("the test has cut the link", null);
          }
          try {
            return method.invoke(backend, arguments);
          } catch (InvocationTargetException failed) {
            throw failed.getTargetException();
          }
        };
    return (LeaseBackend)
        Proxy.newProxyInstance(
            LeaseBackend.class.getClassLoader(), new Class<?>[] {LeaseBackend.class}, handler);
  }

  /** Cuts the link, or restores it. */
  public void cut(boolean fails) {
    isCut = fails;
  }
}
