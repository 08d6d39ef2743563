package org.acme;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Each request starts the job, and is told that it ran or why not. */
@Component
@ConditionalOnProperty("endpoint")
class SendEndpoint {
  SendEndpoint(OnElection.NamedReport report) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", request -> answer(request, send(report)));
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
    System.out.println("PORT " + server.getAddress().getPort());
  }

  private static String send(OnElection.NamedReport report) {
    try {
      report.send();
      return "ran";
    } catch (RuntimeException failure) {
      return failure.toString();
    }
  }

  private static void answer(HttpExchange request, String text) throws IOException {
    try (request) {
      request.sendResponseHeaders(200, 0);
      request.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
