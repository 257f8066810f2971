package invalid.configguardian.spring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Adds the live beans to those that Spring Cloud's refresh does not rebind. It would reset them to
 * their defaults and bind them again, while the application reads them.
 */
final class RebindExclusions extends EnumerablePropertySource<BindingCollector> {
  private static final String PROPERTY = "spring.cloud.refresh.never-refreshable";

  /** The application's own exclusions, or else Spring Cloud's defaults. */
  private final List<String> configured;

  private RebindExclusions(BindingCollector collector, Collection<?> configured) {
    super("configGuardianRebindExclusions", collector);
    this.configured = configured.stream().map(Object::toString).toList();
  }

  /** Uses reflection, because the starter does not depend on Spring Cloud. */
  static void install(ConfigurableApplicationContext context, BindingCollector collector) {
    if (!ClassUtils.isPresent(Callers.REBINDER, context.getClassLoader())) {
      return;
    }
    Class<?> type = ClassUtils.resolveClassName(Callers.REBINDER, context.getClassLoader());
    Object rebinder = context.getBeanProvider(type).getIfUnique();
    Method getter = ReflectionUtils.findMethod(type, "getNeverRefreshable");
    if (rebinder != null
        && getter != null
        && ReflectionUtils.invokeMethod(getter, rebinder) instanceof Collection<?> configured) {
      RebindExclusions source = new RebindExclusions(collector, configured);
      context.getEnvironment().getPropertySources().addFirst(source);
    }
  }

  @Override
  public String[] getPropertyNames() {
    return new String[] {PROPERTY};
  }

  @Override
  public Object getProperty(String name) {
    if (!name.equals(PROPERTY)) {
      return null;
    }
    Set<String> excluded = new TreeSet<>(configured);
    excluded.addAll(getSource().liveBeanNames());
    return String.join(",", excluded);
  }
}
