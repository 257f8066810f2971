package invalid.configguardian.spring;

import java.util.function.Supplier;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ObjectUtils;

/** The properties of one config. All sources of an application read the same snapshot. */
final class GuardianPropertySource extends EnumerablePropertySource<ImportedConfigs> {
  private static final String NAME_PREFIX = "guardian:";
  private static final String CONDITION = "spring.config.activate.on-profile";

  /** Is told about each lookup, also of a missing property. */
  interface ReadListener {
    void onRead(String name, boolean exists);
  }

  private final ConfigSelection.Source config;
  private final Supplier<PropertyValues> values;
  private final ReadListener listener;

  GuardianPropertySource(
      ConfigSelection.Source config,
      ImportedConfigs configs,
      Supplier<PropertyValues> values,
      ReadListener listener) {
    super(NAME_PREFIX + config.key(), configs);
    this.config = config;
    this.values = values;
    this.listener = listener;
  }

  /** Also recognizes a source that a library has wrapped, for example to decrypt its values. */
  static boolean isConfig(PropertySource<?> source) {
    return source.getName().startsWith(NAME_PREFIX);
  }

  String key() {
    return config.key();
  }

  /** Returns a copy that has other values. */
  GuardianPropertySource with(PropertyValues otherValues, ReadListener otherListener) {
    return new GuardianPropertySource(config, getSource(), () -> otherValues, otherListener);
  }

  @Override
  public Object getProperty(String name) {
    Object value = values.get().propertiesOf(key()).get(name);
    listener.onRead(name, value != null);
    return value == null && name.equals(CONDITION) ? config.condition() : value;
  }

  @Override
  public boolean containsProperty(String name) {
    return getProperty(name) != null;
  }

  @Override
  public String[] getPropertyNames() {
    String[] names = values.get().namesOf(key());
    return config.condition() == null ? names : ObjectUtils.addObjectToArray(names, CONDITION);
  }
}
