package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers.pathMatchers;

import io.election.api.Elections;
import io.election.api.json.JsonValue;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.spring.internal.actuator.DashboardPlace;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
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
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.expression.WebExpressionAuthorizationManager;
import org.springframework.security.web.server.MatcherSecurityWebFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import reactor.core.publisher.Mono;

/** The endpoint on Tomcat behind Spring Security, with rules that name only some of its paths. */
@ExtendWith(OutputCaptureExtension.class)
class LoginRulesTest {

  private static final String KEY = "election.security.check-login-rules";
  private static final String ENDPOINT = "/actuator/election";
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String VISITOR = "";
  private static final String ADMIN = "admin";
  private static final String OPERATOR = "operator";

  /** The tests send an empty action, which gets this status once it has passed all checks. */
  private static final int ADMITTED = 400;

  private static final List<Integer> ALL_ADMITTED = List.of(200, 404, ADMITTED, 204);

  @RegisterExtension final Contexts contexts = new Contexts();

  private String base = "";
  private ConfigurableApplicationContext context;

  enum Stack {
    SERVLET,
    REACTIVE
  }

  /** The paths that need the role {@code admin}. A test may change them while the server runs. */
  static class Rule {
    volatile String path = ENDPOINT;

    /** Null stands for all. */
    volatile HttpMethod method;

    /** The paths of a first filter chain, which admits each of its own logins. */
    volatile String ownChain = "/none";

    /** The paths of a filter chain whose rules cannot be asked. */
    volatile String unknownChain = "/none";

    /** The paths to which only the role {@code operator} may post. */
    volatile String operated = "/none";

    /** Whether the remaining paths need a login of any role. */
    volatile boolean restNeedsLogin;

    boolean isInOwnChain(HttpServletRequest request) {
      return request.getRequestURI().equals(ownChain);
    }
  }

  /** Has the name of the filter that spring-security-access has. */
  static class FilterSecurityInterceptor implements Filter {
    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain next)
        throws IOException, ServletException {
      next.doFilter(request, response);
    }
  }

  /** Each user has the role of the same name. */
  private static UserDetails user(String name) {
    return User.withUsername(name).password("{noop}secret").roles(name).build();
  }

  @EnableAutoConfiguration
  static class Secured {
    @Bean
    UserDetailsService users() {
      return LoginRulesTest::user;
    }

    @Bean
    @Order(1)
    SecurityFilterChain ownChain(HttpSecurity http, Rule rule) throws Exception {
      return http.securityMatcher(rule::isInOwnChain)
          .csrf(csrf -> csrf.disable())
          .authorizeHttpRequests(rules -> rules.anyRequest().authenticated())
          .build();
    }

    @Bean
    @Order(2)
    SecurityFilterChain unknownChain(Rule rule) {
      return new DefaultSecurityFilterChain(
          request -> request.getRequestURI().startsWith(rule.unknownChain),
          new FilterSecurityInterceptor());
    }

    @Bean
    SecurityFilterChain rules(
        HttpSecurity http,
        Rule rule,
        @Value("${rule.chain:/**}") String chain,
        @Value("${rule.fixed:/none}") String fixed,
        @Value("${rule.access:hasRole('admin')}") String access,
        @Value("${rule.csrf:false}") boolean checksCsrf)
        throws Exception {
      return http.securityMatcher(chain)
          .csrf(checksCsrf ? Customizer.withDefaults() : csrf -> csrf.disable())
          .httpBasic(Customizer.withDefaults())
          .authorizeHttpRequests(
              rules ->
                  rules
                      .dispatcherTypeMatchers(DispatcherType.FORWARD, DispatcherType.ERROR)
                      .permitAll()
                      .requestMatchers(fixed)
                      .access(new WebExpressionAuthorizationManager(access))
                      .requestMatchers(
                          request ->
                              PathPatternRequestMatcher.withDefaults()
                                  .matcher(rule.method, rule.path)
                                  .matches(request))
                      .access(new WebExpressionAuthorizationManager(access))
                      .requestMatchers(
                          request ->
                              PathPatternRequestMatcher.withDefaults()
                                  .matcher(HttpMethod.POST, rule.operated)
                                  .matches(request))
                      .hasRole(OPERATOR)
                      .requestMatchers(request -> rule.restNeedsLogin)
                      .authenticated()
                      .anyRequest()
                      .permitAll())
          .build();
    }
  }

  @EnableAutoConfiguration
  static class SecuredReactive {
    @Bean
    ReactiveUserDetailsService users() {
      return name -> Mono.just(user(name));
    }

    @Bean
    @Order(1)
    SecurityWebFilterChain ownChain(ServerHttpSecurity http, Rule rule) {
      return http.securityMatcher(exchange -> pathMatchers(rule.ownChain).matches(exchange))
          .csrf(csrf -> csrf.disable())
          .authorizeExchange(rules -> rules.anyExchange().authenticated())
          .build();
    }

    @Bean
    @Order(2)
    SecurityWebFilterChain unknownChain(Rule rule) {
      return new MatcherSecurityWebFilterChain(
          exchange -> pathMatchers(rule.unknownChain).matches(exchange),
          List.of((exchange, next) -> next.filter(exchange)));
    }

    @Bean
    SecurityWebFilterChain rules(
        ServerHttpSecurity http, Rule rule, @Value("${rule.chain:/**}") String chain) {
      return http.securityMatcher(pathMatchers(chain))
          .csrf(csrf -> csrf.disable())
          .httpBasic(Customizer.withDefaults())
          .authorizeExchange(
              rules ->
                  rules
                      .matchers(exchange -> pathMatchers(rule.method, rule.path).matches(exchange))
                      .hasRole(ADMIN)
                      .matchers(
                          exchange ->
                              pathMatchers(HttpMethod.POST, rule.operated).matches(exchange))
                      .hasRole(OPERATOR)
                      .matchers(
                          exchange ->
                              pathMatchers(rule.restNeedsLogin ? "/**" : "/none").matches(exchange))
                      .authenticated()
                      .anyExchange()
                      .permitAll())
          .build();
    }
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheRoleReadsAndActsWhicheverPathTheRuleNames(Stack stack, CapturedOutput output)
      throws Exception {
    Rule rule = start(stack, ENDPOINT);

    for (String below : List.of("", "/", "/index.html", "/overview", "/*", "/**")) {
      rule.path = ENDPOINT + below;
      assertOnlyAdminIsAdmitted(rule.path);
    }

    rule.path = ENDPOINT;
    assertThat(List.of(status(request("/index.html")), status(request("/csrf")))).containsOnly(403);
    assertThat(status(request("/%6Fverview"))).isEqualTo(403);
    assertThat(status(action().uri(URI.create(base.replace("/el", "/%65l") + "/%61ctions"))))
        .isEqualTo(403);
    assertThat(bodyOf(request("/overview"))).contains(ENDPOINT + "/** one rule", KEY + "=false");

    rule.path = ENDPOINT + "/actions";
    assertThat(statuses("user")).as("a rule for actions").containsExactly(200, 404, 403, 403);
    assertThat(status(post("/other", "{\"page\":\"actions\"}"))).isEqualTo(404);
    assertThat(status(request("/other?page=overview"))).isEqualTo(404);

    rule.path = ENDPOINT + "/**";
    assertThat(statuses(VISITOR)).as("the complete rule asks for a login").containsOnly(401);
    rule.method = HttpMethod.POST;
    assertThat(statuses("user")).as("a rule for changes").containsExactly(200, 404, 403, 403);
    assertRuleForReadsCoversChangesWithoutARole(rule);

    rule.path = "/other";
    assertThat(statuses(VISITOR)).as("no rule").isEqualTo(ALL_ADMITTED);
    rule.ownChain = ENDPOINT;
    assertThat(statuses(ADMIN)).as("the login of another chain").isSubsetOf(401, 403);

    rule.ownChain = "/none";
    assertThat(Contexts.logged(output, KEY)).as("a denial is not logged").isEmpty();
    rule.unknownChain = ENDPOINT;
    assertThat(statuses(ADMIN).subList(0, 3)).as("rules that cannot be asked").containsOnly(403);
    assertThat(Contexts.logged(output, KEY + "=false"))
        .singleElement()
        .asString()
        .contains("FilterSecurityInterceptor", "authorizeHttpRequests");
  }

  private void assertRuleForReadsCoversChangesWithoutARole(Rule rule) throws Exception {
    rule.method = HttpMethod.GET;
    for (boolean restNeedsLogin : List.of(true, false)) {
      rule.restNeedsLogin = restNeedsLogin;
      for (String below : List.of("/overview", "/**")) {
        rule.path = ENDPOINT + below;
        assertOnlyAdminIsAdmitted("GET " + rule.path);
      }
    }
    for (String below : List.of("/actions", "/**")) {
      rule.operated = ENDPOINT + below;
      assertThat(statuses(OPERATOR))
          .as("a role for changes")
          .containsExactly(403, 403, ADMITTED, 204);
      assertThat(statuses(ADMIN)).as("a role for reads").containsExactly(200, 404, 403, 403);
    }
    rule.operated = "/none";
    rule.method = null;
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void pathsWithoutAChainAreRefused(Stack stack) throws Exception {
    Rule rule = start(stack, ENDPOINT, "rule.chain=" + ENDPOINT);

    assertThat(statuses(VISITOR)).containsExactly(403, 403, 403, 401);
    rule.path = "/other";
    assertThat(statuses(VISITOR)).isEqualTo(ALL_ADMITTED);
  }

  @Test
  @Tag("long")
  void ruleSeesTheAddressOfTheRealRequest() throws Exception {
    start(Stack.SERVLET, ENDPOINT, "rule.access=hasIpAddress('127.0.0.1') and hasRole('admin')");

    assertOnlyAdminIsAdmitted("an address");
  }

  @Test
  @Tag("long")
  void pathOfTheServletIsKept() throws Exception {
    start(
                Stack.SERVLET,
                "/app" + ENDPOINT,
                "spring.mvc.servlet.path=/app",
                "rule.fixed=" + ENDPOINT)
            .path =
        "/app" + ENDPOINT;

    assertOnlyAdminIsAdmitted("below the servlet");
  }

  @Test
  void historyNamesTheLoginAndFallsUnderTheRuleForTheOverview() throws Exception {
    start(Stack.SERVLET, ENDPOINT, "spring.application.name=shop", "rule.access=isAuthenticated()")
            .path =
        ENDPOINT + "/overview";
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
        Stack.SERVLET,
        ENDPOINT,
        "rule.fixed=/actuator/election/**",
        "rule.access=isAuthenticated()",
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

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void movedEndpointIsChecked(Stack stack) throws Exception {
    Rule rule =
        start(
            stack,
            "/shop/ops/leader",
            "server.servlet.context-path=/shop",
            "spring.webflux.base-path=/shop",
            "management.endpoints.web.base-path=/ops",
            "management.endpoints.web.path-mapping.election=leader");
    rule.path = "/ops/leader";

    assertThat(context.getBean(DashboardPlace.class).find().orElseThrow())
        .startsWith("/shop/ops/leader/index.html on port ");
    assertOnlyAdminIsAdmitted(rule.path);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void managementPortIsChecked(Stack stack) throws Exception {
    start(stack, ENDPOINT, "management.server.port=0", "management.server.address=127.0.0.1");

    assertOnlyAdminIsAdmitted("the management port");
    assertThat(context.getBean(DashboardPlace.class).find())
        .hasValue(
            ENDPOINT
                + "/index.html on port "
                + context.getEnvironment().getProperty("local.management.port"));
    String main = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
    assertThat(status(HttpRequest.newBuilder(URI.create(main + ENDPOINT + "/overview"))))
        .as("the application's own path")
        .isEqualTo(404);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void pathsBelowTheEndpointMayBeOpenOnPurpose(Stack stack) throws Exception {
    start(stack, ENDPOINT, KEY + "=false");

    assertThat(statuses(VISITOR)).containsExactly(200, 404, ADMITTED, 401);
  }

  private void assertOnlyAdminIsAdmitted(String rule) throws Exception {
    assertThat(statuses(VISITOR)).as("a visitor, with %s", rule).isSubsetOf(401, 403);
    assertThat(statuses("user")).as("a user, with %s", rule).containsOnly(403);
    assertThat(statuses(ADMIN)).as("the role, with %s", rule).isEqualTo(ALL_ADMITTED);
  }

  /** Asks for the overview, an unknown job's history, an empty action and a transfer. */
  private List<Integer> statuses(String login) throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (HttpRequest.Builder request :
        List.of(
            request("/overview"),
            request("/overview?history=x"),
            action(),
            post("", "{\"to\":\"\"}"))) {
      statuses.add(status(login.equals(VISITOR) ? request : as(login, request)));
    }
    return statuses;
  }

  private Rule start(Stack stack, String path, String... keys) {
    String ofStack =
        stack == Stack.SERVLET
            ? "HttpMessageConverters|DispatcherServlet|WebMvc|\\w*Servlet(WebServer\\w*|WebSecurity)|Security(Filter)?"
            : "Codecs|WebFlux|HttpHandler|\\w*Reactive(WebServer\\w*|(Web)?Security)";
    String needed =
        ".*\\.(Election|Aop|Jackson|(Web|Jackson)?Endpoint|\\w*ManagementContext|"
            + ofStack
            + ")AutoConfiguration";
    List<String> all = new ArrayList<>(List.of(keys));
    all.addAll(
        List.of(
            ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> !name.matches(needed))
                .collect(joining(",", "spring.autoconfigure.exclude=", "")),
            "spring.main.web-application-type=" + stack,
            "server.address=127.0.0.1",
            "server.port=0",
            "election.engine=jdbc",
            "url=jdbc:h2:mem:logins;DB_CLOSE_DELAY=-1",
            "management.endpoints.web.exposure.include=election",
            "management.endpoint.election.access=unrestricted"));
    context =
        contexts.start(
            List.of(
                stack == Stack.SERVLET ? Secured.class : SecuredReactive.class,
                Rule.class,
                AdminTest.Database.class),
            all.toArray(String[]::new));
    base =
        context
            .getEnvironment()
            .resolveRequiredPlaceholders("http://127.0.0.1:${local.management.port}" + path);
    return context.getBean(Rule.class);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(base + path));
  }

  private HttpRequest.Builder action() {
    return post("/actions", "{}");
  }

  private HttpRequest.Builder post(String path, String body) {
    return request(path)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder loggedIn(HttpRequest.Builder request) {
    return as("user", request);
  }

  private static HttpRequest.Builder as(String login, HttpRequest.Builder request) {
    return request.header(
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString((login + ":secret").getBytes(UTF_8)));
  }

  private static int status(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
