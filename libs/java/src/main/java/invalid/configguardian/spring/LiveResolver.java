package invalid.configguardian.spring;

import invalid.configguardian.Live;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Makes {@code Live<T>} injectable for each properties class. A prototype bean that takes the
 * injection point would be simpler, but would break code that gets all beans by name.
 */
final class LiveResolver extends ContextAnnotationAutowireCandidateResolver {
  private final DefaultListableBeanFactory beanFactory;
  private final BindingCollector collector;

  private LiveResolver(DefaultListableBeanFactory beanFactory, BindingCollector collector) {
    this.beanFactory = beanFactory;
    this.collector = collector;
  }

  /** Leaves a resolver in place that the application has chosen. */
  static void install(ConfigurableListableBeanFactory beanFactory, BindingCollector collector) {
    if (beanFactory instanceof DefaultListableBeanFactory factory
        && factory.getAutowireCandidateResolver().getClass()
            == ContextAnnotationAutowireCandidateResolver.class) {
      factory.setAutowireCandidateResolver(new LiveResolver(factory, collector));
    }
  }

  @Override
  public Object getSuggestedValue(DependencyDescriptor point) {
    if (point.getDependencyType() != Live.class) {
      return super.getSuggestedValue(point);
    }
    ResolvableType liveType = point.getResolvableType();
    Class<?> type = liveType.getGeneric(0).toClass();
    // A bean of this type, such as a test's mock, takes precedence.
    if (!AnnotatedElementUtils.hasAnnotation(type, ConfigurationProperties.class)
        || beanFactory.getBeanNamesForType(liveType).length > 0) {
      return super.getSuggestedValue(point);
    }
    return propertiesBean(type).liveFor(point);
  }

  /** Spring records no dependency for an {@code ObjectProvider}, but it calls this method. */
  @Override
  public boolean isAutowireCandidate(BeanDefinitionHolder bean, DependencyDescriptor point) {
    boolean isCandidate = super.isAutowireCandidate(bean, point);
    if (isCandidate) {
      collector.markRequested(bean.getBeanName());
    }
    return isCandidate;
  }

  private PropertiesBean propertiesBean(Class<?> type) {
    PropertiesBean bean =
        beanFactory.getBeanNamesForType(type).length == 1
            ? collector.propertiesBean(beanFactory.resolveNamedBean(type).getBeanName())
            : null;
    if (bean == null) {
      throw refusal(
          type,
          "Register it as one singleton, with @EnableConfigurationProperties or"
              + " @ConfigurationPropertiesScan");
    }
    if (!bean.properties().canReplace()) {
      throw refusal(
          type,
          "Each change creates a new instance, so remove its injected members, callbacks and"
              + " mutable static fields");
    }
    return bean;
  }

  private static IllegalStateException refusal(Class<?> type, String advice) {
    return new IllegalStateException(
        "Cannot inject Live<%s>. %s.".formatted(type.getName(), advice));
  }

  /** A bean factory that copies this one's configuration has other beans. */
  @Override
  public AutowireCandidateResolver cloneIfNecessary() {
    return new ContextAnnotationAutowireCandidateResolver();
  }
}
