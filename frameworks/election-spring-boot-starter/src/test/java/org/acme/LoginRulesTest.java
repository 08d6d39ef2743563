package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.json.JsonValue;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import jakarta.servlet.DispatcherType;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.expression.WebExpressionAuthorizationManager;

/** The endpoint on Tomcat behind Spring Security, with rules that may miss the paths below it. */
@ExtendWith(OutputCaptureExtension.class)
class LoginRulesTest {

  private static final String KEY = "election.security.check-login-rules";
  private static final String ENDPOINT = "/actuator/election";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The tests send an empty action, which gets this status once it has passed all checks. */
  private static final int ADMITTED = 400;

  @RegisterExtension final Contexts contexts = new Contexts();

  private String base = "";
  private ConfigurableApplicationContext context;

  @EnableAutoConfiguration
  static class Secured {
    @Bean
    SecurityFilterChain rules(
        HttpSecurity http,
        @Value("${rule.chain:/**}") String chain,
        @Value("${rule.path:/actuator/election}") String path,
        @Value("${rule.access:isAuthenticated()}") String access,
        @Value("${rule.others:permitAll}") String others,
        @Value("${rule.csrf:false}") boolean checksCsrf,
        @Value("${rule.forwards:false}") boolean admitsForwards)
        throws Exception {
      if (admitsForwards) {
        http.authorizeHttpRequests(
            rules ->
                rules
                    .dispatcherTypeMatchers(DispatcherType.FORWARD, DispatcherType.ERROR)
                    .permitAll());
      }
      return http.securityMatcher(chain)
          .csrf(checksCsrf ? Customizer.withDefaults() : csrf -> csrf.disable())
          .httpBasic(Customizer.withDefaults())
          .authorizeHttpRequests(
              rules ->
                  rules
                      .requestMatchers(path)
                      .access(new WebExpressionAuthorizationManager(access))
                      .anyRequest()
                      .access(new WebExpressionAuthorizationManager(others)))
          .build();
    }
  }

  @Test
  void ruleForEndpointAloneAlsoRefusesAnonymousActions(CapturedOutput output) throws Exception {
    start(ENDPOINT);
    List<String> atStart = logged(output, KEY);

    assertThat(status(request(""))).isEqualTo(401);
    assertThat(status(action())).isEqualTo(403);
    assertThat(status(loggedIn(action()))).isEqualTo(ADMITTED);
    assertThat(status(request("/overview"))).isEqualTo(200);
    assertThat(status(request("/overview?history=x"))).isEqualTo(403);
    assertThat(status(loggedIn(request("/overview?history=x")))).isEqualTo(404);
    assertThat(atStart).singleElement().asString().contains("extend it to /actuator/election/**");
    assertThat(logged(output, KEY)).isEqualTo(atStart);
  }

  @Test
  void rulesThatNeedARealRequestAlsoRefuseAnonymousActions(CapturedOutput output) throws Exception {
    start(
        ENDPOINT,
        "rule.forwards=true",
        "rule.access=hasIpAddress('192.0.2.1') or isAuthenticated()");

    assertThat(status(action())).isEqualTo(403);
    assertThat(status(action().uri(URI.create(base + "/%61ctions")))).isEqualTo(403);
    assertThat(status(request("/overview?history=x"))).isEqualTo(403);
    assertThat(status(loggedIn(action()))).isEqualTo(ADMITTED);
    assertThat(logged(output, KEY)).last().asString().contains("does not cover");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/app"})
  @Tag("long")
  void ruleAfterDispatcherTypesRefusesAnonymousActions(String servlet) throws Exception {
    start(
        servlet + ENDPOINT,
        "rule.forwards=true",
        "spring.mvc.servlet.path=" + (servlet.isEmpty() ? "/" : servlet));

    assertThat(status(request(""))).isEqualTo(401);
    assertThat(status(action())).isEqualTo(403);
    assertThat(status(loggedIn(action()))).isEqualTo(ADMITTED);
  }

  @Test
  void completeRuleGetsNoWarning(CapturedOutput output) throws Exception {
    start(ENDPOINT, "rule.path=/actuator/election/**");

    assertThat(status(action())).isEqualTo(401);
    assertThat(status(loggedIn(action()))).isEqualTo(ADMITTED);
    assertThat(logged(output, KEY)).isEmpty();
  }

  @Test
  void historyNamesTheLoginAndFallsUnderTheRuleForTheOverview() throws Exception {
    start(ENDPOINT, "rule.path=/actuator/election/overview", "spring.application.name=shop");
    context.getBean(Elections.class).runOnce("shop/a#b, c", Instant.now(), () -> {});
    String pause = "{\"action\":\"pause\",\"name\":\"shop/a#b, c\"}";
    HttpRequest.Builder history = request("/overview?history=shop%2Fa%23b%2C%20c");

    assertThat(status(loggedIn(action().POST(HttpRequest.BodyPublishers.ofString(pause)))))
        .isEqualTo(200);

    assertThat(status(history)).isEqualTo(401);
    assertThat(
            List.of(
                status(request("/overview/")),
                status(request("/other?page=overview")),
                status(action().uri(URI.create(base + "/other?page=actions")))))
        .as("other paths than those that a rule names")
        .containsOnly(404);
    assertThat(HTTP.send(loggedIn(history).build(), HttpResponse.BodyHandlers.ofString()).body())
        .contains("SUCCEEDED", "PAUSED", "\"login\":\"user\"");
  }

  @Test
  void pageIsServedAndOnlyItsOwnOriginGetsACsrfToken() throws Exception {
    start(
        ENDPOINT,
        "rule.path=/actuator/election/**",
        "rule.csrf=true",
        "management.endpoints.web.cors.allowed-origins=http://127.0.0.1");
    NodeClient client =
        new NodeClient(
            URI.create(base.replace("/election", "")),
            NodeAccess.ANONYMOUS.withPassword("user", "secret"),
            Contexts.PATIENCE);

    assertThat(status(loggedIn(action()))).isEqualTo(403);
    assertThatThrownBy(() -> client.act(JsonValue.object()))
        .hasMessageContaining("the field action");
    assertThat(bodyOf(request("/csrf").header("Origin", "http://127.0.0.1"))).isEqualTo("{}");
    assertThat(bodyOf(request("/"))).contains("<html");
    assertThat(bodyOf(request(""))).contains("decidedBy");
  }

  private static String bodyOf(HttpRequest.Builder request) throws Exception {
    return HTTP.send(loggedIn(request).build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  @Test
  @Tag("long")
  void movedEndpointIsChecked() throws Exception {
    start(
        "/shop/ops/leader",
        "server.servlet.context-path=/shop",
        "management.endpoints.web.base-path=/ops",
        "management.endpoints.web.path-mapping.election=leader",
        "rule.path=/ops/leader");

    assertThat(status(request(""))).isEqualTo(401);
    assertThat(status(action())).isEqualTo(403);
  }

  @Test
  @Tag("long")
  void managementPortIsChecked() throws Exception {
    start(ENDPOINT, "management.server.port=0", "management.server.address=127.0.0.1");

    assertThat(status(request(""))).isEqualTo(401);
    assertThat(status(action())).isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(strings = {KEY + "=false", "rule.path=/other"})
  @Tag("long")
  void actionsMayBeOpenOnPurpose(String key, CapturedOutput output) throws Exception {
    start(ENDPOINT, key);

    assertThat(status(action())).isEqualTo(ADMITTED);
    assertThat(logged(output, KEY)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rule.access=hasIpAddress('127.0.0.1')", "rule.chain=" + ENDPOINT})
  @Tag("long")
  void admittedAddressAndPathsWithoutAChainGetOneWarning(String key, CapturedOutput output)
      throws Exception {
    start(ENDPOINT, key);

    assertThat(status(action())).isEqualTo(ADMITTED);
    assertThat(logged(output, KEY)).singleElement().asString().contains("cannot tell");
  }

  @Test
  @Tag("long")
  void userWithoutRoleForEndpointCausesWarning(CapturedOutput output) throws Exception {
    start(ENDPOINT, "rule.access=hasRole('ADMIN')", "rule.others=isAuthenticated()");

    assertThat(status(loggedIn(action()))).isEqualTo(ADMITTED);
    assertThat(logged(output, KEY)).singleElement().asString().contains("does not cover");
  }

  private void start(String path, String... keys) {
    String needed =
        ".*\\.(Election|Aop|Jackson|HttpMessageConverters|DispatcherServlet|WebMvc|\\w*Servlet(WebServer\\w*|WebSecurity)|Security(Filter)?|UserDetailsService|(Web|Jackson)?Endpoint|\\w*ManagementContext)AutoConfiguration";
    List<String> all = new ArrayList<>(List.of(keys));
    all.addAll(
        List.of(
            ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> !name.matches(needed))
                .collect(joining(",", "spring.autoconfigure.exclude=", "")),
            "spring.main.web-application-type=servlet",
            "spring.security.user.password=secret",
            "server.address=127.0.0.1",
            "server.port=0",
            "election.engine=jdbc",
            "url=jdbc:h2:mem:logins;DB_CLOSE_DELAY=-1",
            "management.endpoints.web.exposure.include=election",
            "management.endpoint.election.access=unrestricted"));
    context =
        contexts.start(
            List.of(Secured.class, AdminTest.Database.class), all.toArray(String[]::new));
    base =
        context
            .getEnvironment()
            .resolveRequiredPlaceholders("http://127.0.0.1:${local.management.port}" + path);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(base + path));
  }

  private HttpRequest.Builder action() {
    return request("/actions")
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString("{}"));
  }

  private static HttpRequest.Builder loggedIn(HttpRequest.Builder request) {
    return request.header(
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString("user:secret".getBytes(UTF_8)));
  }

  private static int status(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
