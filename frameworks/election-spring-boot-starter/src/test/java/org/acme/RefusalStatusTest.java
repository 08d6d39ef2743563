package org.acme;

import static java.util.stream.Collectors.joining;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LockBusyException;
import io.election.api.NotLeaderException;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import jakarta.servlet.http.HttpServlet;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

/** A refused request gets 503 on Tomcat, unless the application has a handler. */
@ExtendWith(OutputCaptureExtension.class)
class RefusalStatusTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @RegisterExtension final Contexts contexts = new Contexts();
  private ConfigurableApplicationContext context;

  @EnableAutoConfiguration
  @RestController
  static class Shop {
    @GetMapping("/blocking")
    @Exclusive("stock")
    String blocking() {
      return "sold";
    }

    @GetMapping("/future")
    @Exclusive("stock")
    CompletableFuture<String> future() {
      return CompletableFuture.completedFuture("sold");
    }

    @GetMapping("/mono")
    @Exclusive("stock")
    Mono<String> mono() {
      return Mono.just("sold");
    }

    @GetMapping("/outage")
    String outage() {
      throw new NotLeaderException("db-1 fails", null, NotLeaderException.Reason.OUTAGE);
    }

    @GetMapping("/broken")
    String broken() {
      throw new IllegalStateException("no stock");
    }
  }

  @RestController
  static class Advised {
    @GetMapping("/advised")
    @Exclusive("stock")
    String advised() {
      return "sold";
    }
  }

  static class Jobs {
    static final String NEVER = "0 0 0 29 2 *";

    @Scheduled(cron = NEVER)
    @LeaderOnly
    void export() {}

    @Scheduled(cron = NEVER)
    @LeaderOnly
    Mono<Void> exportLater() {
      return Mono.empty();
    }

    @Scheduled(cron = NEVER)
    @Async
    @LeaderOnly
    void archive() {}

    @Scheduled(cron = NEVER)
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void optional() {}

    @EventListener
    @LeaderOnly
    void book(String sale) {}
  }

  @Lazy
  static class Cache {
    Cache(Jobs jobs) {
      jobs.export();
    }
  }

  @EnableAsync
  @RestController
  @Import({Jobs.class, Cache.class})
  static class Caller {
    @Autowired Jobs jobs;
    @Autowired ApplicationContext application;
    @Autowired ApplicationEventPublisher events;

    /** An exception would fail the start of this follower. */
    @EventListener(ApplicationReadyEvent.class)
    void atStart() {
      jobs.export();
      jobs.exportLater().block();
      jobs.archive();
    }

    @Bean
    static ServletRegistrationBean<HttpServlet> starting(Jobs jobs) {
      var servlet =
          new ServletRegistrationBean<HttpServlet>(
              new HttpServlet() {
                @Override
                public void init() {
                  jobs.export();
                }
              },
              "/starting");
      servlet.setLoadOnStartup(1);
      return servlet;
    }

    /** It also hears of a child context, such as one that a load balancer makes at first use. */
    @EventListener(ContextRefreshedEvent.class)
    void afterRefresh() {
      jobs.export();
    }

    @GetMapping("/first-use")
    void firstUse() {
      application.getBean(Cache.class);
      try (var child = new GenericApplicationContext(application)) {
        child.refresh();
      }
    }

    @GetMapping("/job")
    void job() {
      jobs.export();
    }

    @GetMapping("/job-mono")
    Mono<Void> mono() {
      return jobs.exportLater();
    }

    @GetMapping("/job-async")
    void async() {
      jobs.archive();
    }

    @GetMapping("/job-in-callable")
    Callable<Void> inCallable() {
      return Executors.callable(jobs::export, null);
    }

    @GetMapping("/job-after-delay")
    Mono<Void> afterDelay() {
      return Mono.delay(Duration.ofMillis(1)).then(jobs.exportLater());
    }

    /** Does what Tomcat's manager does, for an application whose start calls a job. */
    @GetMapping("/deploy")
    void deploy() {
      StandardContext added = new StandardContext();
      added.setPath("/added");
      added.addLifecycleListener(new Tomcat.FixContextListener());
      added.addServletContainerInitializer((_, _) -> jobs.export(), null);
      TomcatWebServer server =
          (TomcatWebServer) ((WebServerApplicationContext) application).getWebServer();
      server.getTomcat().getHost().addChild(added);
    }

    @GetMapping("/event")
    void event() {
      events.publishEvent("sale");
    }

    @GetMapping("/optional")
    void optional() {
      jobs.optional();
    }
  }

  @RestControllerAdvice(assignableTypes = Advised.class)
  static class Advice {
    @ExceptionHandler(LockBusyException.class)
    ResponseEntity<String> busy() {
      return ResponseEntity.status(HttpStatus.CONFLICT).build();
    }
  }

  /** The handlers of the guide to locks. */
  @RestControllerAdvice(assignableTypes = Shop.class)
  static class CatchAll {
    @ExceptionHandler(Exception.class)
    ResponseEntity<String> failed(Exception failure) {
      return ResponseEntity.internalServerError().body(failure.getMessage());
    }

    @ExceptionHandler(NotLeaderException.class)
    ResponseEntity<String> refused() {
      return ResponseEntity.status(503).header("Retry-After", "1").body("try again");
    }
  }

  /** It takes the outage, and stands before Boot's handler as that one's manual advises. */
  @Order(-2)
  static class EarlyHandler implements WebExceptionHandler {
    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable failure) {
      if (!(failure instanceof NotLeaderException) || failure instanceof LockBusyException) {
        return Mono.error(failure);
      }
      exchange.getResponse().setStatusCode(HttpStatus.BAD_GATEWAY);
      return exchange.getResponse().setComplete();
    }
  }

  /** It has the place of Boot's handler. */
  @Order(-1)
  static class LateHandler extends EarlyHandler {}

  private void start(String stack, Class<?> handler) {
    String ofStack =
        stack.equals("servlet")
            ? "HttpMessageConverters|DispatcherServlet|WebMvc|ErrorMvc|\\w*ServletWebServer\\w*"
            : "Codecs|(Error)?WebFlux|HttpHandler|\\w*ReactiveWebServer\\w*";
    String needed = ".*\\.(Election|Aop|Jackson|" + ofStack + ")AutoConfiguration";
    context =
        contexts.start(
            List.of(
                Contexts.Fake.class,
                Shop.class,
                Advised.class,
                Advice.class,
                Caller.class,
                handler),
            ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> !name.matches(needed))
                .collect(joining(",", "spring.autoconfigure.exclude=", "")),
            "spring.main.web-application-type=" + stack,
            "spring.web.error.include-message=always",
            "server.address=127.0.0.1",
            "server.port=0");
    context.getBean(FakeElections.class).occupyLock("stock");
  }

  private HttpResponse<String> get(String path) throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    return HTTP.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private void assertStatuses(CapturedOutput output) throws Exception {
    for (String path : List.of("/blocking", "/future", "/mono")) {
      HttpResponse<String> answer = get(path);
      assertThat(answer.statusCode()).as(path).isEqualTo(503);
      assertThat(answer.headers().allValues("Retry-After")).as(path).containsExactly("1");
      assertThat(answer.body()).contains("the reason is BUSY").doesNotContain("stock");
    }
    assertThat(logged(output, "gets 503: org.acme.RefusalStatusTest$Shop.mono() does not run"))
        .hasSize(1);
    assertThat(get("/advised").statusCode()).isEqualTo(409);
    assertThat(get("/broken").statusCode()).isEqualTo(500);
  }

  private void assertOnlyTheLeaderServesJobs(int refusal, String onOtherThread) throws Exception {
    List<String> paths = List.of("/job", "/job-mono", "/job-async", "/event", onOtherThread);
    for (String path : paths) {
      assertThat(get(path).statusCode()).as(path).isEqualTo(refusal);
    }
    assertThat(get("/optional").statusCode()).isEqualTo(200);
    assertThat(get("/first-use").statusCode()).isEqualTo(200);

    context.getBean(FakeElection.class).grant();
    for (String path : paths) {
      assertThat(get(path).statusCode()).as(path).isEqualTo(200);
    }
  }

  @Test
  void mvcAnswersAfterTheApplicationsHandlers(CapturedOutput output) throws Exception {
    start("servlet", EarlyHandler.class);

    assertStatuses(output);
    assertThat(get("/outage").statusCode()).isEqualTo(503);
    assertThat(get("/deploy").statusCode()).isEqualTo(200);
    assertOnlyTheLeaderServesJobs(503, "/job-in-callable");
  }

  @Test
  void guidesHandlerComesBeforeACatchAll() throws Exception {
    start("servlet", CatchAll.class);

    assertThat(get("/broken").body()).isEqualTo("no stock");
    assertThat(get("/blocking").statusCode()).isEqualTo(503);
    assertThat(get("/blocking").body()).isEqualTo("try again");
  }

  @Test
  void webFluxAnswersAfterTheApplicationsHandlers(CapturedOutput output) throws Exception {
    start("reactive", EarlyHandler.class);

    assertStatuses(output);
    assertThat(get("/outage").statusCode()).isEqualTo(502);
    assertOnlyTheLeaderServesJobs(502, "/job-after-delay");
  }

  @Test
  void handlerInThePlaceOfBootsSeesTheRefusalItself() throws Exception {
    start("reactive", LateHandler.class);

    assertThat(get("/outage").statusCode()).isEqualTo(502);
  }
}
