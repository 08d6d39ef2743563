package io.election.quarkus.internal;

import io.election.member.keys.ListKeys;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Presents the items of {@link ListKeys} as one value, since the mapping refuses their names. */
public final class ListKeysInterceptor implements ConfigSourceInterceptor {

  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue whole = context.proceed(name);
    if (!name.startsWith("election.")
        || (whole != null && !"".equals(whole.getValue()))
        || !ListKeys.isItem(name + "[0]", item -> text(context, item))) {
      return whole;
    }
    return context
        .proceed(name + "[0]")
        .withName(name)
        .withValue(ListKeys.value(name, item -> text(context, item)));
  }

  @Override
  public Iterator<String> iterateNames(ConfigSourceInterceptorContext context) {
    List<String> names = new ArrayList<>();
    context.iterateNames().forEachRemaining(names::add);
    names.removeIf(name -> ListKeys.isItem(name, item -> text(context, item)));
    return names.iterator();
  }

  private static @Nullable String text(ConfigSourceInterceptorContext context, String name) {
    ConfigValue found = context.proceed(name);
    return found == null ? null : found.getValue();
  }
}
