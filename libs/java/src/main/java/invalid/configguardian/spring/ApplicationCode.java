package invalid.configguardian.spring;

import java.util.List;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;

/** Tells the application's own classes from those of the JDK, of Spring and of other libraries. */
record ApplicationCode(ConfigurableListableBeanFactory beanFactory) {
  static boolean isJdkType(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  static boolean isSpringType(Class<?> type) {
    return type.getName().startsWith("org.springframework.");
  }

  /** Libraries do not expect their beans to change, so only the application's own are live. */
  boolean isOwnBean(String beanName, Class<?> type) {
    boolean isScanned =
        beanFactory.getBeanDefinition(beanName) instanceof ScannedGenericBeanDefinition;
    return !isSpringType(type) && (isScanned || isOwnType(type));
  }

  /** Whether the type is in the package of the {@code @SpringBootApplication}, or below it. */
  boolean isOwnType(Class<?> type) {
    return AutoConfigurationPackages.has(beanFactory)
        && AutoConfigurationPackages.get(beanFactory).stream()
            .anyMatch(name -> (type.getPackageName() + ".").startsWith(name + "."));
  }

  /** The post-processors that belong neither to Spring nor to the starter, in their order. */
  List<BeanPostProcessor> customPostProcessors() {
    if (!(beanFactory instanceof AbstractBeanFactory factory)) {
      return List.of();
    }
    return factory.getBeanPostProcessors().stream()
        .filter(processor -> !isSpringType(processor.getClass()) && !belongsToStarter(processor))
        .toList();
  }

  private static boolean belongsToStarter(BeanPostProcessor processor) {
    return processor instanceof BindingCollector || processor instanceof ProxyPostProcessor;
  }
}
