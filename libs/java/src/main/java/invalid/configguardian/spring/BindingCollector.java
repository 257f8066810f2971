package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;

/**
 * Collects the bindings as Spring creates singletons. It precedes the application's other
 * post-processors, so a bean is bound and injected between its first and its last callback.
 */
final class BindingCollector implements InstantiationAwareBeanPostProcessor {
  private final ConfigurableListableBeanFactory beanFactory;
  private final ApplicationCode code;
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
    code = new ApplicationCode(beanFactory);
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

  /** Returns null for an existing bean too, which Spring Cloud's refresh initializes again. */
  PropertiesBean propertiesBeanInCreation(String beanName) {
    PropertiesBean bean = beanName == null ? null : propertiesBeans.get(beanName);
    return bean != null && beanFactory.isCurrentlyInCreation(beanName) ? bean : null;
  }

  /** The properties beans that the application reads through a proxy or a {@code Live<T>}. */
  List<String> liveBeanNames() {
    return propertiesBeans.keySet().stream()
        .filter(beanName -> propertiesBeans.get(beanName).hasViews())
        .toList();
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
        new PropertiesBean(beanName, properties, () -> isInjected(beanName), code, reads, startup);
    propertiesBeans.put(beanName, bean);
    return bean;
  }

  @Override
  public boolean postProcessAfterInstantiation(Object bean, String beanName) {
    if (isSingleton(beanName) && code.isOwnBean(beanName, bean.getClass())) {
      ValueFields fields = new ValueFields(beanFactory, bean, beanName, () -> isInjected(beanName));
      fieldsByBean.put(beanName, fields.collect(reads));
    }
    return true;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    if (beanName == null) {
      return bean;
    }
    reads.endCreation(beanName);
    PropertiesBean properties = propertiesBeanInCreation(beanName);
    if (properties != null) {
      properties.initialize(bean);
    }
    return bean;
  }

  private boolean isSingleton(String beanName) {
    return beanName != null
        && beanFactory.containsBeanDefinition(beanName)
        && beanFactory.getMergedBeanDefinition(beanName).isSingleton();
  }
}
