package invalid.configguardian.spring;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;
import org.springframework.util.ReflectionUtils;

/**
 * The beans with Spring Cloud's {@code @RefreshScope}. They may hold each other's values, so they
 * count as one: all are created again when a property changes that one of them has read, and all
 * their properties need a restart once startup code has called one of them.
 */
final class RefreshScopedBeans
    implements PropertyBinding, ApplicationListener<ContextRefreshedEvent>, Ordered {
  private static final String SCOPE = "refresh";

  private final ConfigurableApplicationContext context;
  private final ConfigurableListableBeanFactory beanFactory;
  private final PropertyReads reads;
  private final PropertyNames names = new PropertyNames();
  private final Predicate<String> copiedNames = names::covers;
  private volatile List<String> targetNames = List.of();
  private volatile boolean hasCreatedAny;

  RefreshScopedBeans(ConfigurableApplicationContext context, PropertyReads reads) {
    this.context = context;
    this.reads = reads;
    beanFactory = context.getBeanFactory();
  }

  void install() {
    context.addBeanFactoryPostProcessor(_ -> targetNames = findTargetNames());
    context.addApplicationListener(this);
    reads.setScopedReader(this::currentReader);
  }

  /** Without a scoped proxy, other beans would keep the old instance. */
  private List<String> findTargetNames() {
    return Arrays.stream(beanFactory.getBeanDefinitionNames())
        .filter(ScopedProxyUtils::isScopedTarget)
        .filter(name -> SCOPE.equals(beanFactory.getBeanDefinition(name).getScope()))
        .toList();
  }

  /** Returns the names that these beans have read if this thread is creating one, or else null. */
  private PropertyNames currentReader() {
    for (String beanName : targetNames) {
      if (beanFactory.isCurrentlyInCreation(beanName)) {
        hasCreatedAny = true;
        return names;
      }
    }
    return null;
  }

  /** Precedes Spring Cloud, which creates the beans on the same event. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  /** Follows the calls of the scoped proxies from now on. No post-processor ever sees those. */
  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    if (!context.equals(event.getApplicationContext())) {
      return;
    }
    // So far, only a call from startup code can have created a bean.
    if (hasCreatedAny) {
      reads.kept().include(copiedNames);
    }
    // A later post-processor, such as that of a test's mocks, may have removed a definition.
    targetNames = findTargetNames();
    for (String targetName : targetNames) {
      Object bean = beanFactory.getBean(ScopedProxyUtils.getOriginalBeanName(targetName));
      if (bean instanceof Advised proxy) {
        // Spring Cloud's own advice calls the target directly, so this one must come first.
        proxy.addAdvice(0, (MethodInterceptor) this::onCall);
      }
    }
  }

  private Object onCall(MethodInvocation call) throws Throwable {
    if (!ReflectionUtils.isObjectMethod(call.getMethod())) {
      reads.onCopyFromScopedBean(copiedNames);
    }
    return call.proceed();
  }

  @Override
  public String description() {
    return "A @RefreshScope bean";
  }

  @Override
  public PropertyNames names() {
    return names;
  }

  @Override
  public Runnable prepare(Sandbox accepted, Sandbox proposed) {
    for (String beanName : targetNames) {
      PropertiesClass.of(beanFactory.getType(beanName), beanFactory.getBeanDefinition(beanName))
          .filter(PropertiesClass::canCopy)
          .ifPresent(properties -> proposed.bind(beanName, properties));
    }
    return () -> {};
  }

  /** Creates the beans immediately, so that a failure rejects the change and not each request. */
  @Override
  public void afterCommit() {
    // The starter does not depend on Spring Cloud.
    Scope scope = beanFactory.getRegisteredScope(SCOPE);
    ReflectionUtils.invokeMethod(ReflectionUtils.findMethod(scope.getClass(), "refreshAll"), scope);
    for (String beanName : targetNames) {
      if (!beanFactory.getBeanDefinition(beanName).isLazyInit()) {
        beanFactory.getBean(beanName);
      }
    }
  }
}
