package io.election.node;

import java.util.ResourceBundle;
import java.util.logging.Logger;
import org.jboss.logmanager.JBossLoggerFinder;
import org.jspecify.annotations.Nullable;

/**
 * Gives a node JBoss' log manager, even if the JMX agent logs before {@link Main} runs. Any other
 * program with this jar on its class path logs through the JDK, because that manager would hold its
 * lines back until Quarkus starts.
 */
public final class NodeLoggerFinder extends System.LoggerFinder {

  @Override
  public System.Logger getLogger(String name, Module module) {
    String command = System.getProperty("sun.java.command", "");
    // With -jar, the command begins with the class path.
    boolean isNode =
        command.startsWith(System.getProperty("java.class.path", ""))
            || command.startsWith(Main.class.getName())
            || System.getProperty("java.util.logging.manager", "").startsWith("org.jboss.");
    return isNode
        ? new JBossLoggerFinder().getLogger(name, module)
        : new JdkLogger(Logger.getLogger(name));
  }

  private record JdkLogger(Logger target) implements System.Logger {

    @Override
    public String getName() {
      return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
      return target.isLoggable(convert(level));
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
      target.logrb(convert(level), getName(), null, bundle, message, thrown);
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
      target.logrb(convert(level), getName(), null, bundle, format, values);
    }

    private static java.util.logging.Level convert(Level level) {
      return java.util.logging.Level.parse(String.valueOf(level.getSeverity()));
    }
  }
}
