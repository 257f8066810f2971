package invalid.configguardian.spring;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.ReflectionUtils;

/** A field with {@code @Value}. */
final class ValueField implements PropertyBinding {
  private final ConfigurableListableBeanFactory beanFactory;
  private final Object bean;
  private final String beanName;
  private final Field field;
  private final String expression;
  private final PropertyNames names = new PropertyNames();

  ValueField(
      ConfigurableListableBeanFactory beanFactory,
      Object bean,
      String beanName,
      Field field,
      String expression,
      List<String> readNames) {
    this.beanFactory = beanFactory;
    this.bean = bean;
    this.beanName = beanName;
    this.field = field;
    this.expression = expression;
    readNames.forEach(names::add);
    ReflectionUtils.makeAccessible(field);
  }

  @Override
  public String description() {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  @Override
  public boolean dependsOn(String name) {
    return names.covers(name);
  }

  @Override
  public Runnable prepare(Sandbox sandbox) {
    String text =
        sandbox.recording(
            names, () -> sandbox.environment().resolveRequiredPlaceholders(expression));
    Object value =
        beanFactory
            .getTypeConverter()
            .convertIfNecessary(evaluate(text), field.getType(), new TypeDescriptor(field));
    return () -> ReflectionUtils.setField(field, bean, value);
  }

  /** A {@code @Bean} method that receives the bean can use it to build something from the field. */
  @Override
  public boolean needsRestart(String name) {
    return names.covers(name)
        && Arrays.stream(beanFactory.getDependentBeans(beanName))
            .filter(beanFactory::containsBeanDefinition)
            .map(beanFactory::getBeanDefinition)
            .anyMatch(dependent -> dependent.getFactoryMethodName() != null);
  }

  private Object evaluate(String text) {
    BeanExpressionResolver resolver = beanFactory.getBeanExpressionResolver();
    return resolver == null
        ? text
        : resolver.evaluate(text, new BeanExpressionContext(beanFactory, null));
  }
}
