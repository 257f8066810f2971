package invalid.configguardian.spring;

import java.util.Arrays;
import java.util.List;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.util.ReflectionUtils;

/**
 * The beans with Spring Cloud's {@code @RefreshScope}. They may hold each other's values, so all
 * are created again when a property changes that one of them has read.
 */
final class RefreshScopedBeans implements PropertyBinding {
  private static final String SCOPE = "refresh";

  private final ConfigurableListableBeanFactory beanFactory;
  private final PropertyNames names = new PropertyNames();
  private volatile List<String> beanNames;

  RefreshScopedBeans(ConfigurableListableBeanFactory beanFactory) {
    this.beanFactory = beanFactory;
  }

  /** Returns the names that these beans have read if this thread is creating one, or else null. */
  PropertyNames currentReader() {
    for (String beanName : beanNames()) {
      if (beanFactory.isCurrentlyInCreation(beanName)) {
        return names;
      }
    }
    return null;
  }

  /** Without a scoped proxy, other beans would keep the old instance. */
  private List<String> beanNames() {
    if (beanNames == null && beanFactory.isConfigurationFrozen()) {
      beanNames =
          Arrays.stream(beanFactory.getBeanDefinitionNames())
              .filter(ScopedProxyUtils::isScopedTarget)
              .filter(name -> SCOPE.equals(beanFactory.getBeanDefinition(name).getScope()))
              .toList();
    }
    return beanNames == null ? List.of() : beanNames;
  }

  @Override
  public String description() {
    return "A @RefreshScope bean";
  }

  @Override
  public boolean dependsOn(String name) {
    return names.covers(name);
  }

  @Override
  public Runnable prepare(Sandbox sandbox) {
    for (String beanName : beanNames()) {
      PropertiesClass.of(beanFactory.getType(beanName), beanFactory.getBeanDefinition(beanName))
          .filter(PropertiesClass::canCopy)
          .ifPresent(properties -> sandbox.bind(beanName, properties));
    }
    return () -> {};
  }

  /** Creates the beans immediately, so that a failure rejects the change and not each request. */
  @Override
  public void afterCommit() {
    // The starter does not depend on Spring Cloud.
    Scope scope = beanFactory.getRegisteredScope(SCOPE);
    ReflectionUtils.invokeMethod(ReflectionUtils.findMethod(scope.getClass(), "refreshAll"), scope);
    for (String beanName : beanNames()) {
      if (!beanFactory.getBeanDefinition(beanName).isLazyInit()) {
        beanFactory.getBean(beanName);
      }
    }
  }
}
