package invalid.configguardian.spring;

import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.Validator;

/**
 * A class with {@code @ConfigurationProperties}, and what the starter can safely do with it. Each
 * level requires the one before:
 *
 * <ol>
 *   <li>{@link #canCopy}: bind a new instance, the <em>copy</em>, to validate a change.
 *   <li>{@link #canReplace}: use that copy instead of the <em>original</em> that Spring created.
 *   <li>{@link #canProxy}: inject a subclass that forwards each call to the latest instance.
 * </ol>
 */
record PropertiesClass(Class<?> type, String prefix, boolean isConstructorBound) {
  /** Implementing these interfaces does not make the container call a bean or register it. */
  private static final Set<Class<?>> PASSIVE_INTERFACES =
      Set.of(Serializable.class, Validator.class);

  /** Annotations from these packages make the container inject into a member, or call it. */
  private static final List<String> CONTAINER_PACKAGES =
      List.of(
          "org.springframework.beans.",
          "org.springframework.context.",
          "org.springframework.scheduling.",
          "jakarta.annotation.PostConstruct",
          "jakarta.annotation.PreDestroy",
          "jakarta.annotation.Resource",
          "jakarta.inject.");

  /** Returns nothing for another kind of bean, or for one that a {@code @Bean} method creates. */
  static Optional<PropertiesClass> of(Class<?> beanClass, BeanDefinition definition) {
    if (beanClass == null || definition.getFactoryMethodName() != null) {
      return Optional.empty();
    }
    Class<?> type = ClassUtils.getUserClass(beanClass);
    boolean isConstructorBound =
        definition.getAttribute(BindMethod.class.getName()) == BindMethod.VALUE_OBJECT;
    return Optional.ofNullable(
            AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class))
        .map(annotation -> new PropertiesClass(type, annotation.prefix(), isConstructorBound));
  }

  /** Whether binding a copy works as the original did, and leaves the application untouched. */
  boolean canCopy() {
    return (isConstructorBound || usesDefaultConstructor())
        && fields().noneMatch(PropertiesClass::isGlobalState)
        && fields().noneMatch(PropertiesClass::involvesContainer)
        && methods().noneMatch(PropertiesClass::involvesContainer);
  }

  /** Spring calls the default constructor unless another one is annotated. */
  private boolean usesDefaultConstructor() {
    List<Constructor<?>> constructors = List.of(type.getDeclaredConstructors());
    return constructors.stream().anyMatch(constructor -> constructor.getParameterCount() == 0)
        && constructors.stream().noneMatch(PropertiesClass::involvesContainer);
  }

  /** Whether a copy can replace the original, because no callback completes or registers it. */
  boolean canReplace() {
    return canCopy()
        && ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .allMatch(it -> PASSIVE_INTERFACES.contains(it) || !isFrameworkType(it));
  }

  /**
   * Whether a subclass can forward every access. The proxy's own fields are never updated, so no
   * code may read them directly, and serialization must not either.
   */
  boolean canProxy() {
    return canReplace()
        && !isConstructorBound
        && !Serializable.class.isAssignableFrom(type)
        && !Modifier.isFinal(type.getModifiers())
        && fields().filter(PropertiesClass::isOfInstance).allMatch(PropertiesClass::isPrivate)
        && methods()
            .filter(method -> isOfInstance(method) && !isPrivate(method))
            .noneMatch(method -> Modifier.isFinal(method.getModifiers()));
  }

  private Stream<Field> fields() {
    List<Field> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(type, fields::add, field -> !field.isSynthetic());
    return fields.stream();
  }

  private Stream<Method> methods() {
    return Arrays.stream(
        ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
  }

  /** Some setters store their value in a static field, which a sandbox must not change. */
  private static boolean isGlobalState(Field field) {
    return Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers());
  }

  private static boolean involvesContainer(AnnotatedElement member) {
    return Arrays.stream(member.getAnnotations())
        .map(Annotation::annotationType)
        .anyMatch(it -> CONTAINER_PACKAGES.stream().anyMatch(it.getName()::startsWith));
  }

  private static boolean isFrameworkType(Class<?> type) {
    return type == AutoCloseable.class || ApplicationCode.isSpringType(type);
  }

  private static boolean isOfInstance(Member member) {
    return !Modifier.isStatic(member.getModifiers());
  }

  private static boolean isPrivate(Member member) {
    return Modifier.isPrivate(member.getModifiers());
  }
}
