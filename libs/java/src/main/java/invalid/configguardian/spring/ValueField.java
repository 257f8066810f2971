package invalid.configguardian.spring;

import java.lang.reflect.Field;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.ReflectionUtils;

/**
 * A field with {@code @Value}. A change sets it, on the client's listener thread, only if it still
 * has the value that was injected. The change also needs a restart if {@code mayBeCopied} finds
 * startup code that could have kept the old value.
 */
final class ValueField implements PropertyBinding {
  private final ConfigurableListableBeanFactory beanFactory;
  private final Object bean;
  private final Field field;
  private final BooleanSupplier mayBeCopied;
  private final PropertyNames names = new PropertyNames();

  /** Whether the last change left the field alone, because other code had assigned to it. */
  private volatile boolean isFrozen;

  ValueField(
      ConfigurableListableBeanFactory beanFactory,
      Object bean,
      Field field,
      List<String> readNames,
      BooleanSupplier mayBeCopied) {
    this.beanFactory = beanFactory;
    this.bean = bean;
    this.field = field;
    this.mayBeCopied = mayBeCopied;
    readNames.forEach(names::add);
    ReflectionUtils.makeAccessible(field);
  }

  @Override
  public String description() {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  @Override
  public PropertyNames names() {
    return names;
  }

  @Override
  public Runnable prepare(Sandbox accepted, Sandbox proposed) {
    Object value = proposed.recording(names, () -> valueIn(proposed));
    if (!hasValueOf(accepted)) {
      return () -> isFrozen = true;
    }
    return () -> {
      ReflectionUtils.setField(field, bean, value);
      isFrozen = false;
    };
  }

  private boolean hasValueOf(Sandbox accepted) {
    try {
      return BeanComparison.haveSameValues(
          ReflectionUtils.getField(field, bean), valueIn(accepted));
    } catch (RuntimeException noLongerValid) {
      // This must not reject the change, which may be the one that corrects the value.
      return false;
    }
  }

  private Object valueIn(Sandbox sandbox) {
    String expression = field.getAnnotation(Value.class).value();
    String text = sandbox.environment().resolveRequiredPlaceholders(expression);
    return beanFactory
        .getTypeConverter()
        .convertIfNecessary(evaluate(text), field.getType(), new TypeDescriptor(field));
  }

  private Object evaluate(String text) {
    BeanExpressionResolver resolver = beanFactory.getBeanExpressionResolver();
    return resolver == null
        ? text
        : resolver.evaluate(text, new BeanExpressionContext(beanFactory, null));
  }

  @Override
  public boolean needsRestart(String name) {
    return names.covers(name) && (isFrozen || mayBeCopied.getAsBoolean());
  }

  @Override
  public BooleanSupplier track(PropertyChange change) {
    boolean hasNewValue = !isFrozen && names.contains(change.name());
    return () -> hasNewValue;
  }
}
