package io.election.node;

import io.election.quarkus.StartRefused;
import io.netty.handler.ssl.OpenSsl;
import io.netty.util.internal.NativeLibraryLoader;
import io.netty.util.internal.PlatformDependent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/**
 * Chooses what serves HTTPS: BoringSSL, whose handshakes are cheaper, or the JDK. Without the key,
 * nothing is loaded.
 */
@Singleton
class NativeTls implements HttpServerOptionsCustomizer {

  private static final String KEY = "election.security.native-tls";

  private volatile boolean isLoaded;

  /** Marks the refusal of a start that no restart can mend. */
  static final class NotLoadedException extends Exception {
    NotLoadedException(Throwable cause) {
      super(cause);
    }
  }

  /** Runs before the node opens its store, and before the server starts. */
  void load(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup,
      Config config) {
    if (!config.getOptionalValue(KEY, String.class).orElse("").strip().equalsIgnoreCase("true")) {
      return;
    }
    loadRenamedLibrary();
    if (!OpenSsl.isAvailable()) {
      throw new StartRefused(
          new NotLoadedException(OpenSsl.unavailabilityCause()),
          "%s=true cannot load BoringSSL, which needs Linux with glibc on x86-64 or ARM64, and a directory that is writable and not mounted noexec; name one with -Dio.netty.native.workdir, or remove the key",
          KEY);
    }
    isLoaded = true;
    // A client with another key sends no certificate, so the node cannot report that case itself.
    Logger.getLogger(NativeTls.class)
        .info(
            "HTTPS, if it is configured, uses BoringSSL; the certificates of members and clients need RSA, P-256 or P-384 keys");
  }

  /**
   * The jar has the library under a name that Netty does not look for. Otherwise BoringSSL would
   * become the default of each plug-in and program that shares its class path.
   */
  private static void loadRenamedLibrary() {
    try {
      NativeLibraryLoader.load(
          "netty_tcnative_election_linux_" + PlatformDependent.normalizedArch(),
          OpenSsl.class.getClassLoader());
    } catch (UnsatisfiedLinkError notLoaded) {
      // Netty still tries the usual name, which the library has in dev mode.
    }
  }

  @Override
  public void customizeHttpsServer(HttpServerOptions options) {
    if (isLoaded) {
      options.setSslEngineOptions(new OpenSSLEngineOptions());
    } else if (options.getSslEngineOptions() == null) {
      // N31: the JDK's handshake takes so long that heartbeats must not wait behind it.
      options.setSslEngineOptions(new JdkSSLEngineOptions().setUseWorkerThread(true));
    }
  }
}
