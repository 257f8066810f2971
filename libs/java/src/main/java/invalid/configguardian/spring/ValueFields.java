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
 * <p>This Spring Boot starter can set a field when a config changes, but cannot see who reads it.
 * So it looks for <em>startup code</em>: code that runs once and can reach the field. Such code may
 * have copied the old value, or built something from it. The change then needs a restart, although
 * the field is set.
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

  /**
   * Returns a {@link ValueField} for each field that a change can set. The other fields need a
   * restart. {@code reads} tracks which properties the application looks up.
   */
  List<ValueField> collect(PropertyReads reads) {
    List<ValueField> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        field -> {
          // Resolving the placeholders reveals the names of the properties that the field uses.
          List<String> names = reads.capture(() -> resolvePlaceholders(field));
          // Spring is about to look up the same names to inject the field. Those reads are ignored:
          // the field can be updated, so they do not call for a restart.
          reads.expect(beanName, names);
          fields.add(new ValueField(beanFactory, bean, field, names, () -> mayBeCopied(field)));
        },
        ValueFields::isUpdatable);
    return fields;
  }

  /**
   * Spring injects no static field, and a final one must not change. Each change is first tried in
   * a {@link Sandbox}, which must have no side effects, but a SpEL expression can call any bean.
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
   * The application's own bean post-processors can read any bean's fields at startup. Their effect
   * can be tested on a copy of a {@code @ConfigurationProperties} bean (see {@link
   * PropertiesBean}), but an arbitrary bean cannot be copied.
   */
  private boolean hasOwnPostProcessor() {
    return code.customPostProcessors().stream().map(Object::getClass).anyMatch(code::isOwnType);
  }

  private Stream<Method> methods() {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type));
  }
}
