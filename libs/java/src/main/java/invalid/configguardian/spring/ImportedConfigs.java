package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import invalid.configguardian.Integration.Snapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/** One application's client and committed values. Its property sources carry it to the context. */
final class ImportedConfigs {
  private static final Log log = LogFactory.getLog(ImportedConfigs.class);

  private final Guardian guardian;
  private final Optional<ConnectionSettings> settings;
  private final Snapshot initialSnapshot;
  private final PropertyValues initialValues;
  private final PropertyReads reads = new PropertyReads();
  private final Map<String, GuardianPropertySource> sources = new ConcurrentSkipListMap<>();
  private final AtomicBoolean isClaimed = new AtomicBoolean();
  private final Set<String> warnedKeys = ConcurrentHashMap.newKeySet();
  private volatile PropertyValues values;

  ImportedConfigs(Guardian guardian) {
    this(guardian, Optional.empty());
  }

  ImportedConfigs(Guardian guardian, Optional<ConnectionSettings> settings) {
    this.guardian = guardian;
    this.settings = settings;
    initialSnapshot = guardian.integration().snapshot();
    initialValues = new PropertyValues(initialSnapshot.texts());
    values = initialValues;
    reads.onRead(ConfigSelection.EXPAND_DEFAULT_PROFILE, false);
  }

  /** A nested application can inherit the sources of another, whose connection it must not take. */
  static Optional<ImportedConfigs> claimFrom(ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream()
        .filter(GuardianPropertySource.class::isInstance)
        .map(source -> (ImportedConfigs) source.getSource())
        .filter(configs -> configs.isClaimed.compareAndSet(false, true))
        .findFirst();
  }

  /** Throws if the complete environment asks for another connection than this one. */
  void verifyImport(ConfigurableEnvironment environment) {
    settings.ifPresent(used -> new ImportCheck(environment).verify(used, guardian.status()));
  }

  /** Creates the sources for those of the configs that have none yet. */
  List<GuardianPropertySource> addSources(List<ConfigSelection.Source> selected) {
    List<GuardianPropertySource> added =
        selected.stream()
            .filter(config -> !sources.containsKey(config.key()))
            .map(config -> new GuardianPropertySource(config, this, this::values, reads))
            .toList();
    added.forEach(source -> sources.put(source.key(), source));
    return added;
  }

  /** YAML that is stored as a string looks like a config, but sets none of its properties. */
  void warnAboutNonObjects(PropertyValues snapshot) {
    for (String key : keys()) {
      String text = snapshot.textOf(key);
      if (text != null && !text.stripLeading().startsWith("{") && warnedKeys.add(key)) {
        log.warn(
            "The config %s is not a JSON object, so its content is not read as properties."
                    .formatted(key)
                + " Store it as an object, not as a string or a list.");
      }
    }
  }

  Collection<GuardianPropertySource> sources() {
    return sources.values();
  }

  Collection<String> keys() {
    return sources.keySet();
  }

  Guardian guardian() {
    return guardian;
  }

  PropertyReads reads() {
    return reads;
  }

  Snapshot initialSnapshot() {
    return initialSnapshot;
  }

  PropertyValues initialValues() {
    return initialValues;
  }

  PropertyValues values() {
    return values;
  }

  void commit(PropertyValues next) {
    values = next;
  }
}
