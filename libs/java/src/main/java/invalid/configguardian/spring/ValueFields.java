package invalid.configguardian.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the {@code @Value} fields of a bean, before Spring injects them. */
final class ValueFields {
  private static final Set<String> STARTUP_ANNOTATIONS =
      Set.of("Autowired", "Bean", "EventListener", "Inject", "PostConstruct");

  private final ConfigurableListableBeanFactory beanFactory;
  private final PropertyReads reads;

  ValueFields(ConfigurableListableBeanFactory beanFactory, PropertyReads reads) {
    this.beanFactory = beanFactory;
    this.reads = reads;
  }

  List<ValueField> of(Object bean, String beanName, BeanDefinition definition) {
    Class<?> type = ClassUtils.getUserClass(bean);
    List<ValueField> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        field -> {
          String expression = field.getAnnotation(Value.class).value();
          List<String> names = reads.capture(() -> resolve(expression));
          fields.add(new ValueField(beanFactory, bean, beanName, field, expression, names));
          // Reads of a field are invisible. If it may be copied, Spring's own read stays on record,
          // so that a change needs a restart.
          if (!hasStartupCode(type, definition) && !isExposed(field, type)) {
            reads.expect(beanName, names);
          }
        },
        ValueFields::isUpdatable);
    return fields;
  }

  private void resolve(String expression) {
    try {
      beanFactory.resolveEmbeddedValue(expression);
    } catch (IllegalArgumentException unresolvable) {
      // Spring reports this with the bean's name when it injects the field.
    }
  }

  /** An expression can call any bean, so a trial must not evaluate it. */
  private static boolean isUpdatable(Field field) {
    Value value = field.getAnnotation(Value.class);
    return value != null
        && !value.value().contains("#{")
        && !Modifier.isStatic(field.getModifiers())
        && !Modifier.isFinal(field.getModifiers());
  }

  private static boolean hasStartupCode(Class<?> type, BeanDefinition definition) {
    return definition.getInitMethodName() != null
        || ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .anyMatch(callback -> callback.getName().startsWith("org.springframework."))
        || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
            .flatMap(method -> Arrays.stream(method.getAnnotations()))
            .map(Annotation::annotationType)
            .anyMatch(annotation -> STARTUP_ANNOTATIONS.contains(annotation.getSimpleName()));
  }

  private static boolean isExposed(Field field, Class<?> type) {
    return Modifier.isPublic(field.getModifiers())
        || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
            .anyMatch(method -> isGetter(method, field.getName()));
  }

  private static boolean isGetter(Method method, String fieldName) {
    String name = method.getName();
    return method.getParameterCount() == 0
        && !Modifier.isPrivate(method.getModifiers())
        && (name.equals(fieldName)
            || name.equalsIgnoreCase("get" + fieldName)
            || name.equalsIgnoreCase("is" + fieldName));
  }
}
