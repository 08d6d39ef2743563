package io.election.spring.test;

import io.election.spring.ElectionAutoConfiguration;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Lets a test decide who leads. The context gets the beans {@code FakeElection} and {@code
 * FakeElections} in the place of the real ones, also in a test slice. Nobody leads until the test
 * calls {@code grant()}. The test needs {@code io.election:election-test} on its class path.
 *
 * <pre>{@code
 * @SpringBootTest
 * @AutoConfigureFakeElection
 * class BillingTest {
 *   @Autowired FakeElection election;
 * }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration({FakeElectionConfiguration.class, ElectionAutoConfiguration.class})
public @interface AutoConfigureFakeElection {}
