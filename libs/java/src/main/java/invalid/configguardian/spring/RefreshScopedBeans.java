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
 *
 * <p>Other beans hold a <em>scoped proxy</em>, which forwards each call to the current instance,
 * the <em>target</em>. {@link PropertyBinding} describes the steps of a change.
 */
final class RefreshScopedBeans
    implements PropertyBinding, ApplicationListener<ContextRefreshedEvent>, Ordered {
  private static final String SCOPE = "refresh";

  private final ConfigurableApplicationContext context;
  private final ConfigurableListableBeanFactory beanFactory;
  private final PropertyReads reads;

  /** The properties that any of these beans has read. */
  private final PropertyNames names = new PropertyNames();

  /** The properties whose values a caller of these beans may keep. */
  private final Predicate<String> copiedNames = names::covers;

  private volatile List<String> targetBeanNames = List.of();
  private volatile boolean hasCreatedAny;

  RefreshScopedBeans(ConfigurableApplicationContext context, PropertyReads reads) {
    this.context = context;
    this.reads = reads;
    beanFactory = context.getBeanFactory();
  }

  void install() {
    context.addBeanFactoryPostProcessor(_ -> targetBeanNames = findTargetBeanNames());
    context.addApplicationListener(this);
    reads.setScopedReader(this::currentReader);
  }

  /** Without a scoped proxy, other beans would keep the old instance. */
  private List<String> findTargetBeanNames() {
    return Arrays.stream(beanFactory.getBeanDefinitionNames())
        .filter(ScopedProxyUtils::isScopedTarget)
        .filter(name -> SCOPE.equals(beanFactory.getBeanDefinition(name).getScope()))
        .toList();
  }

  /** Returns the names that these beans have read if this thread is creating one, or else null. */
  private PropertyNames currentReader() {
    for (String beanName : targetBeanNames) {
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
    targetBeanNames = findTargetBeanNames();
    for (String targetName : targetBeanNames) {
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

  /** Only validates the properties beans. {@link #afterCommit} replaces the instances. */
  @Override
  public Runnable prepare(Sandbox accepted, Sandbox proposed) {
    for (String beanName : targetBeanNames) {
      PropertiesClass.of(beanFactory.getType(beanName), beanFactory.getBeanDefinition(beanName))
          .filter(PropertiesClass::canCopy)
          .ifPresent(properties -> proposed.bind(beanName, properties));
    }
    return () -> {};
  }

  /** Creates the beans immediately, so that a failure rejects the change and not each request. */
  @Override
  public void afterCommit() {
    // This uses reflection, because the starter does not depend on Spring Cloud.
    Scope scope = beanFactory.getRegisteredScope(SCOPE);
    ReflectionUtils.invokeMethod(ReflectionUtils.findMethod(scope.getClass(), "refreshAll"), scope);
    for (String beanName : targetBeanNames) {
      if (!beanFactory.getBeanDefinition(beanName).isLazyInit()) {
        beanFactory.getBean(beanName);
      }
    }
  }
}
