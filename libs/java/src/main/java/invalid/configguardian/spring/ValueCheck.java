package invalid.configguardian.spring;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.time.Duration;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodParameter;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Fails a bean with an invalid {@code @Value} just before Spring would, which logs the value. */
record ValueCheck(ConfigurableListableBeanFactory beanFactory, String beanName) {
  void check(Class<?> beanClass) {
    ReflectionUtils.doWithFields(
        beanClass,
        field -> check(field.getAnnotation(Value.class), new TypeDescriptor(field)),
        field ->
            field.isAnnotationPresent(Value.class) && !Modifier.isStatic(field.getModifiers()));
    Executable creator = creatorOf(beanClass);
    for (Parameter parameter : creator == null ? new Parameter[0] : creator.getParameters()) {
      if (parameter.isAnnotationPresent(Value.class)) {
        MethodParameter target = MethodParameter.forParameter(parameter);
        check(parameter.getAnnotation(Value.class), new TypeDescriptor(target));
      }
    }
  }

  /** Returns null unless it is certain which method or constructor Spring calls. */
  private Executable creatorOf(Class<?> beanClass) {
    if (!(beanFactory.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition)
        || definition.getInstanceSupplier() != null
        || definition.hasConstructorArgumentValues()) {
      return null;
    }
    if (definition.getFactoryMethodName() != null) {
      return definition.getResolvedFactoryMethod();
    }
    Constructor<?>[] constructors = ClassUtils.getUserClass(beanClass).getDeclaredConstructors();
    return constructors.length == 1 ? constructors[0] : null;
  }

  private void check(Value value, TypeDescriptor target) {
    Class<?> type = target.getType();
    if (type == String.class || !(ClassUtils.isSimpleValueType(type) || type == Duration.class)) {
      return;
    }
    try {
      String text = beanFactory.resolveEmbeddedValue(value.value());
      if (text != null && !text.contains("#{") && !text.contains("${")) {
        beanFactory.getTypeConverter().convertIfNecessary(text, type, target);
      }
    } catch (TypeMismatchException invalid) {
      throw new BeanCreationException(
          beanName,
          "%s is not a valid %s. Correct the property in its config or local file"
              .formatted(value.value(), type.getSimpleName()));
    } catch (IllegalArgumentException unresolvable) {
      // Spring reports a missing property itself.
    }
  }
}
