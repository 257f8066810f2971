package invalid.configguardian.spring;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Replaces the application's JavaBeans with proxies that follow changes. Having no order, it runs
 * after the other post-processors, so they work on the real instance as without the starter.
 *
 * @param isEnabled the value of {@code cg.live-beans}
 */
record ProxyPostProcessor(
    ConfigurableListableBeanFactory beanFactory, BindingCollector collector, boolean isEnabled)
    implements BeanPostProcessor {
  @Override
  @SuppressWarnings("ReferenceEquality") // A copy of the bean may be equal to it.
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    PropertiesBean properties = collector.propertiesBeanInCreation(beanName);
    if (properties == null || !properties.properties().type().isInstance(bean)) {
      return bean;
    }
    Object instance = instanceBehind(bean);
    // Another post-processor has replaced the bean, for example with a decrypted copy or a mock.
    if (instance != properties.current()) {
      properties.initialize(instance);
      return bean;
    }
    if (!isEnabled
        || !new ApplicationCode(beanFactory).isOwnBean(beanName, instance.getClass())
        || !properties.properties().canProxy()) {
      return bean;
    }
    try {
      return properties.createProxy(bean);
    } catch (AopConfigException cannotSubclass) {
      // The bean works as before, and its properties need a restart.
      return bean;
    }
  }

  /** Looks through the proxy that method validation or an aspect has put around a bean. */
  static Object instanceBehind(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : target;
  }
}
