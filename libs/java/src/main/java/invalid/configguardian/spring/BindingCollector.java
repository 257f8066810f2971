package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;

/**
 * Collects the bindings as Spring creates singletons. It precedes the application's other
 * post-processors, so a bean is bound and injected between its first and its last callback.
 */
final class BindingCollector implements InstantiationAwareBeanPostProcessor {
  private final ConfigurableListableBeanFactory beanFactory;
  private final PropertyReads reads;
  private final StartupPeriod startup;
  private final Map<String, PropertiesBean> propertiesBeans = new ConcurrentHashMap<>();
  private final Map<String, List<ValueField>> fieldsByBean = new ConcurrentHashMap<>();
  private final Set<String> requestedBeans = ConcurrentHashMap.newKeySet();

  BindingCollector(
      ConfigurableListableBeanFactory beanFactory, PropertyReads reads, StartupPeriod startup) {
    this.beanFactory = beanFactory;
    this.reads = reads;
    this.startup = startup;
  }

  List<PropertyBinding> bindings() {
    List<PropertyBinding> bindings = new ArrayList<>(propertiesBeans.values());
    fieldsByBean.values().forEach(bindings::addAll);
    return bindings;
  }

  /** Returns null if the bean is no singleton that Spring has bound and created itself. */
  PropertiesBean propertiesBean(String beanName) {
    return propertiesBeans.get(beanName);
  }

  void markRequested(String beanName) {
    requestedBeans.add(beanName);
  }

  private boolean isInjected(String beanName) {
    return requestedBeans.contains(beanName) || beanFactory.getDependentBeans(beanName).length > 0;
  }

  @Override
  public Object postProcessBeforeInstantiation(Class<?> beanClass, String beanName) {
    if (isSingleton(beanName)) {
      reads.capture(() -> new ValueCheck(beanFactory, beanName).check(beanClass));
      PropertyNames reader =
          PropertiesClass.of(beanClass, beanFactory.getBeanDefinition(beanName))
              .map(properties -> register(beanName, properties).names())
              .orElse(reads.kept());
      reads.beginCreation(beanName, () -> beanFactory.isCurrentlyInCreation(beanName), reader);
    }
    return null;
  }

  private PropertiesBean register(String beanName, PropertiesClass properties) {
    PropertiesBean bean =
        new PropertiesBean(beanName, properties, () -> isInjected(beanName), reads, startup);
    propertiesBeans.put(beanName, bean);
    return bean;
  }

  @Override
  public boolean postProcessAfterInstantiation(Object bean, String beanName) {
    if (isSingleton(beanName) && isOwn(beanName, bean.getClass())) {
      BeanDefinition definition = beanFactory.getBeanDefinition(beanName);
      fieldsByBean.put(
          beanName, new ValueFields(beanFactory, reads).of(bean, beanName, definition));
    }
    return true;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    if (beanName == null) {
      return bean;
    }
    reads.endCreation(beanName);
    PropertiesBean properties = propertiesBeans.get(beanName);
    // Spring Cloud's refresh initializes existing beans again.
    if (properties == null || properties.current() != null) {
      return bean;
    }
    properties.initialize(bean);
    if (!isOwn(beanName, bean.getClass()) || !properties.properties().canProxy()) {
      return bean;
    }
    try {
      return properties.createProxy();
    } catch (AopConfigException cannotSubclass) {
      // The bean works as before, and its properties need a restart.
      return bean;
    }
  }

  private boolean isSingleton(String beanName) {
    return beanName != null
        && beanFactory.containsBeanDefinition(beanName)
        && beanFactory.getMergedBeanDefinition(beanName).isSingleton();
  }

  /** Libraries do not expect their beans to change, so only the application's own do. */
  private boolean isOwn(String beanName, Class<?> type) {
    if (type.getName().startsWith("org.springframework.")) {
      return false;
    }
    if (beanFactory.getBeanDefinition(beanName) instanceof ScannedGenericBeanDefinition) {
      return true;
    }
    return AutoConfigurationPackages.has(beanFactory)
        && AutoConfigurationPackages.get(beanFactory).stream()
            .anyMatch(name -> (type.getPackageName() + ".").startsWith(name + "."));
  }
}
