// Usage: java Read.java properties|spring. Spring binds the map named "map". See real-readers.ts for the protocol.
import java.io.*;
import java.util.*;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.*;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;

class Read {
  static Map<?, ?> read(String reader, byte[] file) throws IOException {
    if (reader.equals("spring")) {
      var sources = new PropertiesPropertySourceLoader().load("file", new ByteArrayResource(file) {
        @Override public String getFilename() { return "application.properties"; }
      });
      var binder = new Binder(ConfigurationPropertySources.from(sources));
      return binder.bind("map", Bindable.mapOf(String.class, String.class)).get();
    }
    var properties = new Properties();
    properties.load(new ByteArrayInputStream(file));
    return properties;
  }

  static String json(Object text) {
    var digits = HexFormat.of();
    return text.toString().chars().mapToObj(c -> "\\u" + digits.toHexDigits((char) c)).collect(Collectors.joining("", "\"", "\""));
  }

  public static void main(String[] args) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      try {
        System.out.println(read(args[0], Base64.getDecoder().decode(line)).entrySet().stream()
            .map(entry -> json(entry.getKey()) + ":" + json(entry.getValue()))
            .collect(Collectors.joining(",", "{", "}")));
      } catch (RuntimeException error) {
        System.out.println(json("error: " + error));
      }
    }
  }
}
