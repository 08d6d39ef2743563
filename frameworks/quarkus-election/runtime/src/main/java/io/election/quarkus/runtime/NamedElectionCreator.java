package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.internal.ReenterableElections;
import io.election.quarkus.NameExpression;
import io.quarkus.arc.BeanCreator;
import io.quarkus.arc.SyntheticCreationalContext;
import java.util.Objects;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Makes the bean of an election that the application names somewhere. The bean has the name as it
 * is written, and its election has the {@linkplain NameExpression expanded} one.
 */
public class NamedElectionCreator implements BeanCreator<Election> {

  /** The parameter that is its name. */
  public static final String NAME = "name";

  /** The parameter that says whether the election is never held on demand. */
  public static final String IS_LASTING = "isLasting";

  @Override
  public Election create(SyntheticCreationalContext<Election> context) {
    String written = (String) Objects.requireNonNull(context.getParams().get(NAME));
    String name = NameExpression.expand(written, ConfigProvider.getConfig());
    Elections all = context.getInjectedReference(Elections.class);
    if (Boolean.TRUE.equals(context.getParams().get(IS_LASTING))) {
      all.election(name);
    }
    return all instanceof ReenterableElections ours ? ours.pin(name) : all.election(name);
  }
}
