package invalid.configguardian.spring;

import java.util.List;
import java.util.Random;

/**
 * A part of a generated application: a holder of four properties, a bean that reads them, and
 * perhaps code that modifies them. The reader is a {@code Supplier} of the values that it uses.
 */
record GeneratedFeature(
    String prefix, Holder holder, Access access, Reader reader, Modifier modifier) {
  /** The class that Spring binds or injects. */
  enum Holder {
    RECORD,
    LOMBOK_VALUE,
    INJECTED_VALIDATOR,
    LOMBOK_DATA,
    CHAINED_SETTERS,
    INHERITED_FIELDS,
    TWO_CONSTRUCTORS,
    REFRESH_SCOPE,
    VALUE_FIELDS;

    boolean isImmutable() {
      return this == RECORD || this == LOMBOK_VALUE || this == INJECTED_VALIDATOR;
    }

    boolean supportsLive() {
      return this != REFRESH_SCOPE && this != VALUE_FIELDS;
    }
  }

  /** How the reader gets to the holder. */
  enum Access {
    INJECTED,
    LIVE,
    /** The reader has the {@code @Value} fields itself. */
    OWN_FIELDS
  }

  /** When the reader takes the values. */
  enum Reader {
    ON_EVERY_USE,
    IN_LISTENER,
    IN_CONSTRUCTOR,
    IN_POST_CONSTRUCT,
    IN_RUNNER,
    IN_FILTER_INIT
  }

  /** A post-processor that decrypts the property {@code secret}, if it is encrypted. */
  enum Modifier {
    NONE,
    BEFORE_INITIALIZATION,
    AFTER_INITIALIZATION
  }

  static GeneratedFeature random(String prefix, Random random) {
    Holder holder = pick(List.of(Holder.values()), random);
    Access access = Access.INJECTED;
    if (holder.supportsLive() && random.nextBoolean()) {
      access = Access.LIVE;
    } else if (holder == Holder.VALUE_FIELDS && random.nextInt(3) > 0) {
      access = Access.OWN_FIELDS;
    }
    Reader reader = pick(List.of(Reader.values()), random);
    if (random.nextInt(3) == 0 || !isPossible(access, reader)) {
      reader = Reader.ON_EVERY_USE;
    }
    boolean isModified = holder != Holder.REFRESH_SCOPE && random.nextInt(7) == 0;
    Modifier modifier =
        isModified
            ? pick(List.of(Modifier.BEFORE_INITIALIZATION, Modifier.AFTER_INITIALIZATION), random)
            : Modifier.NONE;
    return new GeneratedFeature(prefix, holder, access, reader, modifier);
  }

  static <T> T pick(List<T> items, Random random) {
    return items.get(random.nextInt(items.size()));
  }

  private static boolean isPossible(Access access, Reader reader) {
    return switch (reader) {
      case IN_LISTENER -> access == Access.LIVE;
      case IN_CONSTRUCTOR -> access != Access.OWN_FIELDS;
      default -> true;
    };
  }

  /** Whether the starter's page promises that every change applies without a restart. */
  boolean isLive(boolean hasAnyPostProcessor, boolean hasScopedBeanCopy) {
    if (modifier != Modifier.NONE || copiesAtStartup()) {
      return false;
    }
    return switch (holder) {
      case VALUE_FIELDS -> access == Access.OWN_FIELDS && !hasAnyPostProcessor;
      case REFRESH_SCOPE -> !hasScopedBeanCopy;
      default -> access == Access.LIVE || !holder.isImmutable();
    };
  }

  boolean copiesAtStartup() {
    return reader != Reader.ON_EVERY_USE && reader != Reader.IN_LISTENER;
  }

  String className() {
    return "Feature_" + prefix;
  }

  String readerBeanName() {
    return prefix + "Reader";
  }

  /** Returns the source of a class that imports the feature's beans. */
  String source() {
    boolean isBound = holder.supportsLive();
    String imports = "Reader.class";
    if (!isBound && access == Access.INJECTED) {
      imports += ", Holder.class";
    }
    if (modifier != Modifier.NONE) {
      imports += ", Decryptor.class";
    }
    String source =
        """
        %s
        @Import({%s})
        class CLASS {
        %s
        %s
        %s
        }
        """
            .formatted(
                isBound ? "@EnableConfigurationProperties(CLASS.Holder.class)" : "",
                imports.replaceAll("(\\w+\\.class)", "CLASS.$1"),
                holderSource(),
                readerSource(),
                decryptorSource());
    return source.replace("CLASS", className()).replace("PREFIX", prefix);
  }

  private static final String SHOW =
      "public String show() { return size + \" \" + secret + \" \" + hosts + \" \" + retry; }";

  private static final String FIELDS =
      "private int size; private String secret; private List<String> hosts; private Retry retry;";

  /** A list in a config does not reach {@code hosts} here. */
  private static final String VALUE_FIELDS =
      """
      @Value("${PREFIX.size:0}") private int size;
      @Value("${PREFIX.secret:none}") private String secret;
      @Value("${PREFIX.hosts:none}") private String hosts;
      @Value("${PREFIX.retry.max-attempts:0}") private int retry;
      """;

  private String holderSource() {
    String bound = "@ConfigurationProperties(\"PREFIX\") ";
    String components = "int size, String secret, List<String> hosts, Retry retry";
    String source =
        switch (holder) {
          case RECORD -> bound + "record Holder(" + components + ") { SHOW }";
          case INJECTED_VALIDATOR ->
              bound + "@Validated record Holder(@NotBlocked " + components + ") { SHOW }";
          case LOMBOK_VALUE -> bound + "@lombok.Value static class Holder { FIELDS SHOW }";
          case LOMBOK_DATA -> bound + "@Data static class Holder { FIELDS SHOW }";
          case CHAINED_SETTERS ->
              bound + "@Data @Accessors(chain = true) static class Holder { FIELDS SHOW }";
          case TWO_CONSTRUCTORS ->
              bound
                  + "@Data @NoArgsConstructor @AllArgsConstructor static class Holder { FIELDS SHOW }";
          case INHERITED_FIELDS ->
              "@Data static class Parent { FIELDS SHOW }\n"
                  + bound
                  + "@Data static class Holder extends Parent { private int other; }";
          case REFRESH_SCOPE -> "@RefreshScope static class Holder { INJECTED SHOW }";
          case VALUE_FIELDS -> "static class Holder { INJECTED SHOW }";
        };
    return source.replace("FIELDS", FIELDS).replace("INJECTED", VALUE_FIELDS).replace("SHOW", SHOW);
  }

  private String readerSource() {
    String inConstructor =
        switch (reader) {
          case IN_CONSTRUCTOR -> "copy = show();";
          case IN_LISTENER ->
              "copy = show(); holder.onChange((before, after) -> copy = after.show());";
          default -> "";
        };
    String throughHolder =
        """
        private final %1$s holder;
        Reader(%1$s holder) { this.holder = holder; %2$s }
        private String show() { return %3$s.show(); }
        """;
    String members =
        switch (access) {
          case INJECTED -> throughHolder.formatted("Holder", inConstructor, "holder");
          case LIVE -> throughHolder.formatted("Live<Holder>", inConstructor, "holder.get()");
          case OWN_FIELDS -> VALUE_FIELDS + SHOW;
        };
    String supertype =
        switch (reader) {
          case IN_RUNNER -> ", CommandLineRunner";
          case IN_FILTER_INIT -> ", Filter";
          default -> "";
        };
    String startupMethod =
        switch (reader) {
          case IN_POST_CONSTRUCT -> "@PostConstruct void prepare() { copy = show(); }";
          case IN_RUNNER -> "public void run(String... arguments) { copy = show(); }";
          case IN_FILTER_INIT ->
              """
              public void init(FilterConfig config) { copy = show(); }
              public void doFilter(ServletRequest in, ServletResponse out, FilterChain chain) {}
              """;
          default -> "";
        };
    return """
    @Component("%s")
    static class Reader implements Supplier<String>%s {
      private volatile String copy;
      %s
      %s
      public String get() { return %s; }
    }
    """
        .formatted(
            readerBeanName(),
            supertype,
            members,
            startupMethod,
            reader == Reader.ON_EVERY_USE ? "show()" : "copy");
  }

  private String decryptorSource() {
    if (modifier == Modifier.NONE) {
      return "";
    }
    String type = access == Access.OWN_FIELDS ? "Reader" : "Holder";
    String decrypted =
        holder.isImmutable()
            ? "new Holder(it.size, Cipher.decrypt(it.secret), it.hosts, it.retry)"
            : "Cipher.decryptField(it)";
    return """
    static class Decryptor implements BeanPostProcessor {
      public Object postProcess%sInitialization(Object bean, String name) {
        return bean instanceof %s it ? %s : bean;
      }
    }
    """
        .formatted(
            modifier == Modifier.BEFORE_INITIALIZATION ? "Before" : "After", type, decrypted);
  }
}
