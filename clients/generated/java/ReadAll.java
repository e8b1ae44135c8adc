import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.openapitools.client.ApiClient;

/**
 * Calls every read operation through the Java client of openapi-generator, which parses the answers.
 *
 * <p>{@code java ReadAll calls.json}. Needs {@code -parameters} at compile time: parameters are found by their names.
 */
public class ReadAll {
  public static void main(String[] arguments) throws Exception {
    var client = new ApiClient();
    client.updateBaseUri(System.getenv("ARSENAL_URL"));
    var bearer = "Bearer " + System.getenv("ARSENAL_TOKEN");
    client.setRequestInterceptor(request -> request.setHeader("Authorization", bearer));
    var calls = new ObjectMapper().readTree(new File(arguments[0]));
    int failed = 0;
    for (JsonNode call : calls) {
      String operation = call.get("operation").asText();
      try {
        call(client, operation, call.get("parameters"));
      } catch (InvocationTargetException error) {
        failed += 1;
        System.out.println(operation + ": " + error.getCause());
      } catch (ReflectiveOperationException error) {
        failed += 1;
        System.out.println(operation + ": " + error);
      }
    }
    System.out.println(calls.size() - failed + " operations were parsed");
    System.exit(failed > 0 ? 1 : 0);
  }

  private static void call(ApiClient client, String operation, JsonNode parameters)
      throws ReflectiveOperationException {
    String tag = operation.substring(0, operation.indexOf('.'));
    String name = Pattern.compile("[._](\\w)").matcher(operation).replaceAll(at -> at.group(1).toUpperCase());
    Class<?> api = Class.forName(
        "org.openapitools.client.api." + tag.substring(0, 1).toUpperCase() + tag.substring(1) + "Api");
    // Each name has two methods: one of them also takes headers.
    Method method = Arrays.stream(api.getMethods())
        .filter(each -> each.getName().equals(name))
        .min((one, other) -> one.getParameterCount() - other.getParameterCount())
        .orElseThrow(NoSuchMethodException::new);
    Object[] values = Arrays.stream(method.getParameters())
        .map(parameter -> new ObjectMapper().convertValue(parameters.get(parameter.getName()), parameter.getType()))
        .toArray();
    method.invoke(api.getConstructor(ApiClient.class).newInstance(client), values);
  }
}
