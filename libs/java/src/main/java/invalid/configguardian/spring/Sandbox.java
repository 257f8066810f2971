package invalid.configguardian.spring;

import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.ConstructorBound;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySources;

/**
 * A private copy of the application's Spring {@code Environment}, in which the configs have other
 * values. Our Spring Boot starter binds and validates a change here, without affecting the
 * application. Each imported config is one {@link GuardianPropertySource}.
 */
final class Sandbox implements AutoCloseable {
  private final ConfigurableApplicationContext application;
  private final ConfigurableEnvironment environment = new AbstractEnvironment() {};

  /** The throwaway context in which properties are bound. It is null until the first binding. */
  private GenericApplicationContext scratch;

  /** Collects the property names that are looked up during {@link #recording}, or else is null. */
  private PropertyNames reader;

  /** Copies the environment, but gives the configs the contents in {@code values}. */
  Sandbox(ConfigurableApplicationContext application, PropertyValues values) {
    this.application = application;
    environment.setConversionService(application.getEnvironment().getConversionService());
    copy(sourcesOf(application), values);
    ConfigurationPropertySources.attach(environment);
  }

  /**
   * Chooses as Spring Boot does: if there is exactly one placeholder configurer, its sources apply,
   * because it can add properties.
   */
  private static PropertySources sourcesOf(ConfigurableApplicationContext application) {
    var configurers =
        application.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false);
    return configurers.size() == 1
        ? configurers.values().iterator().next().getAppliedPropertySources()
        : application.getEnvironment().getPropertySources();
  }

  /**
   * Appends the sources in their order of precedence. A placeholder configurer wraps the whole
   * environment in one source, which is unwrapped here.
   */
  private void copy(PropertySources sources, PropertyValues values) {
    MutablePropertySources copies = environment.getPropertySources();
    for (PropertySource<?> source : sources) {
      if (source.getSource() instanceof ConfigurableEnvironment nested) {
        copy(nested.getPropertySources(), values);
      } else if (source instanceof GuardianPropertySource config) {
        copies.addLast(config.with(values, this::onRead));
      } else if (!ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
        // Spring Boot's attached source is skipped, because it reads the application's own sources.
        copies.addLast(source);
      }
    }
  }

  /** Also records a missing property, because a later change may add it. */
  private void onRead(String name, boolean exists) {
    if (reader != null) {
      reader.add(name);
    }
  }

  ConfigurableEnvironment environment() {
    return environment;
  }

  /** Runs the action, and adds the property names that it looks up to {@code names}. */
  <T> T recording(PropertyNames names, Supplier<T> action) {
    reader = names;
    try {
      return action.get();
    } finally {
      reader = null;
    }
  }

  /**
   * Whether a source with a higher precedence, such as an environment variable, hides the changed
   * property, or Spring Boot has dropped its config because of the active profiles.
   */
  boolean isHidden(PropertyChange change) {
    return isOutranked(change, (source, name) -> source.getConfigurationProperty(name) != null);
  }

  /**
   * Whether a source with a higher precedence has a list that encloses the changed property. Spring
   * Boot binds a whole list from the first source that has it. This is not certain to hide the
   * change, because a map with numeric keys has the same names, and a placeholder can name an item.
   */
  boolean mayBeInReplacedList(PropertyChange change) {
    return isOutranked(change, Sandbox::hasEnclosingList);
  }

  private static boolean hasEnclosingList(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    for (int size = 1; size <= name.getNumberOfElements(); size++) {
      // A prefix of the name may be a list if an index follows it, or if it is the whole name.
      boolean mayBeList = size == name.getNumberOfElements() || name.isNumericIndex(size);
      if (mayBeList && hasList(source, name.chop(size))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasList(
      ConfigurationPropertySource source, ConfigurationPropertyName list) {
    ConfigurationPropertyName firstItem = list.append("[0]");
    return source.getConfigurationProperty(list) != null
        || source.getConfigurationProperty(firstItem) != null
        || source.containsDescendantOf(firstItem) == ConfigurationPropertyState.PRESENT;
  }

  /**
   * Returns whether {@code hides} is true for any source that precedes the change's config. Also
   * returns true if that config is not among the sources, because the active profiles exclude it.
   */
  private boolean isOutranked(
      PropertyChange change,
      BiPredicate<ConfigurationPropertySource, ConfigurationPropertyName> hides) {
    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(change.name(), '.');
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source.getUnderlyingSource() instanceof GuardianPropertySource config
          && config.key().equals(change.key())) {
        return false;
      }
      if (hides.test(source, name)) {
        return true;
      }
    }
    return true;
  }

  /** Binds and validates a new instance. No other post-processor or callback runs on it. */
  Object bind(String beanName, PropertiesClass properties) {
    GenericApplicationContext context = scratchContext();
    if (properties.isConstructorBound()) {
      return ConstructorBound.from(context, beanName, properties.type());
    }
    return context
        .getBean(
            ConfigurationPropertiesBindingPostProcessor.BEAN_NAME,
            ConfigurationPropertiesBindingPostProcessor.class)
        .postProcessBeforeInitialization(BeanUtils.instantiateClass(properties.type()), beanName);
  }

  /**
   * The context has a parent bean factory but no parent context, so it finds the application's
   * converters, and sends the application no events.
   */
  private GenericApplicationContext scratchContext() {
    if (scratch == null) {
      ConfigurableListableBeanFactory parent = application.getBeanFactory();
      scratch = new GenericApplicationContext();
      scratch.setEnvironment(environment);
      scratch.setClassLoader(application.getClassLoader());
      scratch.getBeanFactory().setParentBeanFactory(parent);
      scratch.getBeanFactory().setConversionService(parent.getConversionService());
      scratch.getBeanFactory().addPropertyEditorRegistrar(parent::copyRegisteredEditorsTo);
      // This context creates the constraint validators, which can have injected members.
      AnnotationConfigUtils.registerAnnotationConfigProcessors(scratch);
      ConfigurationPropertiesBindingPostProcessor.register(scratch);
      scratch.refresh();
    }
    return scratch;
  }

  @Override
  public void close() {
    if (scratch != null) {
      scratch.close();
    }
  }
}
