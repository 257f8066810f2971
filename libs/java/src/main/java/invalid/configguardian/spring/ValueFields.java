package invalid.configguardian.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The {@code @Value} fields of one of the application's singletons.
 *
 * <p>The starter can set a field, but cannot see who reads it. So it looks for <em>startup
 * code</em>: code that runs once and can reach the field. Such code may have built something from
 * the old value, so a change then needs a restart, although the field is set.
 *
 * <p>{@link #collect} runs on the thread that creates the bean, just before Spring injects the
 * fields. {@link #mayBeCopied} runs on the client's listener thread, at each change.
 */
final class ValueFields {
  /** Spring calls methods with these annotations as it creates a bean or starts the application. */
  private static final Set<String> STARTUP_ANNOTATIONS =
      Set.of("Autowired", "Bean", "EventListener", "Inject", "PostConstruct", "Resource", "Value");

  private final ConfigurableListableBeanFactory beanFactory;
  private final ApplicationCode code;
  private final Object bean;
  private final String beanName;
  private final Class<?> type;

  /** Whether this bean is injected into another, whose constructor can then call any method. */
  private final BooleanSupplier isInjected;

  ValueFields(
      ConfigurableListableBeanFactory beanFactory,
      Object bean,
      String beanName,
      BooleanSupplier isInjected) {
    this.isInjected = isInjected;
    this.beanFactory = beanFactory;
    this.bean = bean;
    this.beanName = beanName;
    code = new ApplicationCode(beanFactory);
    type = ClassUtils.getUserClass(bean);
  }

  /** Returns a binding for each field that a change can set. The other fields need a restart. */
  List<ValueField> collect(PropertyReads reads) {
    List<ValueField> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        field -> {
          List<String> names = reads.capture(() -> resolvePlaceholders(field));
          // Spring is about to look up the same names, and the binding accounts for those reads.
          reads.expect(beanName, names);
          fields.add(new ValueField(beanFactory, bean, field, names, () -> mayBeCopied(field)));
        },
        ValueFields::isUpdatable);
    return fields;
  }

  /**
   * Spring injects no static field, and a final one must not change. A SpEL expression can call any
   * bean, so a {@link Sandbox} must not evaluate it.
   */
  private static boolean isUpdatable(Field field) {
    Value value = field.getAnnotation(Value.class);
    return value != null
        && !value.value().contains("#{")
        && !Modifier.isStatic(field.getModifiers())
        && !Modifier.isFinal(field.getModifiers());
  }

  private void resolvePlaceholders(Field field) {
    try {
      beanFactory.resolveEmbeddedValue(field.getAnnotation(Value.class).value());
    } catch (IllegalArgumentException unresolvable) {
      // Spring reports this with the bean's name when it injects the field.
    }
  }

  /** Whether startup code, in this bean or in another, can reach the field. */
  private boolean mayBeCopied(Field field) {
    return hasStartupMethod()
        || hasLibrarySupertype()
        || isExposed(field)
        || isInjected.getAsBoolean()
        || hasOwnPostProcessor();
  }

  private boolean hasStartupMethod() {
    return beanFactory.getBeanDefinition(beanName).getInitMethodName() != null
        || methods()
            .flatMap(method -> Arrays.stream(method.getAnnotations()))
            .map(Annotation::annotationType)
            .anyMatch(annotation -> STARTUP_ANNOTATIONS.contains(annotation.getSimpleName()));
  }

  /** A library can call any method of its own types at startup, such as {@code Filter.init}. */
  private boolean hasLibrarySupertype() {
    Stream<Class<?>> superclasses = Stream.iterate(type, it -> it != null, Class::getSuperclass);
    return Stream.concat(
            superclasses, withSuperinterfaces(ClassUtils.getAllInterfacesForClass(type)))
        .anyMatch(this::isLibraryType);
  }

  private static Stream<Class<?>> withSuperinterfaces(Class<?>[] interfaces) {
    return Arrays.stream(interfaces)
        .flatMap(it -> Stream.concat(Stream.of(it), withSuperinterfaces(it.getInterfaces())));
  }

  /** A type in the bean's own package is taken to belong to the same code as the bean. */
  private boolean isLibraryType(Class<?> supertype) {
    return !ApplicationCode.isJdkType(supertype)
        && !supertype.getPackageName().equals(type.getPackageName())
        && !code.isOwnType(supertype);
  }

  private boolean isExposed(Field field) {
    return Modifier.isPublic(field.getModifiers())
        || methods().anyMatch(method -> isGetter(method, field.getName()));
  }

  private static boolean isGetter(Method method, String fieldName) {
    String name = method.getName();
    return method.getParameterCount() == 0
        && !Modifier.isPrivate(method.getModifiers())
        && (name.equals(fieldName)
            || name.equalsIgnoreCase("get" + fieldName)
            || name.equalsIgnoreCase("is" + fieldName));
  }

  /**
   * The application's own post-processors can read any bean's fields at startup. Unlike a {@link
   * PropertiesBean}, this bean cannot be copied to test what they do.
   */
  private boolean hasOwnPostProcessor() {
    return code.customPostProcessors().stream().map(Object::getClass).anyMatch(code::isOwnType);
  }

  private Stream<Method> methods() {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type));
  }
}
