import com.fasterxml.jackson.databind.ObjectMapper;
import dev.openfeature.contrib.providers.ofrep.OfrepProvider;
import dev.openfeature.contrib.providers.ofrep.OfrepProviderOptions;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import java.util.HashMap;

/** Usage: Flags URL. Prints the flags as lines of JSON. */
public class Flags {
  public static void main(String[] args) throws Exception {
    var api = OpenFeatureAPI.getInstance();
    api.setProviderAndWait(OfrepProvider.constructProvider(OfrepProviderOptions.builder().baseUrl(args[0]).build()));
    var client = api.getClient();
    var json = new ObjectMapper();
    for (; ; Thread.sleep(250)) {
      var flags = new HashMap<String, Object>();
      flags.put("boolean", client.getBooleanValue("checkout/express", false));
      flags.put("string", client.getStringValue("checkout/currency", ""));
      flags.put("integer", client.getIntegerValue("checkout/database/port", 0));
      flags.put("float", client.getDoubleValue("checkout/fee", 0.0));
      var object = client.getObjectValue("checkout/database", new Value());
      flags.put("object", object.isStructure() ? object.asStructure().asObjectMap() : null);
      flags.put("missing", client.getBooleanDetails("missing", false).getErrorCode());
      flags.put("mismatch", client.getBooleanDetails("checkout/currency", false).getErrorCode());
      System.out.println(json.writeValueAsString(flags));
    }
  }
}
