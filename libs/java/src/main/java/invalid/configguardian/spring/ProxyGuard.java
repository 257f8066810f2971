package invalid.configguardian.spring;

import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Hides the proxy that method validation or an aspect has put around a live JavaBean. Spring
 * Cloud's refresh would give that proxy a new target, which no change reaches. Having no order,
 * this post-processor runs after those that create such proxies.
 */
record ProxyGuard(BindingCollector collector) implements BeanPostProcessor {
  /** Names the application's class, because Spring copies the interfaces of a generated one. */
  private record Target(Class<?> type, Object bean) implements TargetSource {
    @Override
    public Class<?> getTargetClass() {
      return type;
    }

    @Override
    public Object getTarget() {
      return bean;
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    PropertiesBean properties = beanName == null ? null : collector.propertiesBean(beanName);
    if (properties == null || !properties.hasProxy() || !(bean instanceof Advised)) {
      return bean;
    }
    Class<?> type = properties.properties().type();
    // An interface-based proxy cannot stand in for the class.
    if (!type.isInstance(bean)) {
      return bean;
    }
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetSource(new Target(type, bean));
    factory.setProxyTargetClass(true);
    factory.setOpaque(true);
    Object guard = factory.getProxy(type.getClassLoader());
    PropertiesProxy.copyFields(properties, guard);
    return guard;
  }
}
