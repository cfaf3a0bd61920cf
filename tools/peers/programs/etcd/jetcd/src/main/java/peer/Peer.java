package peer;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Does what users of jetcd do, step by step: one JSON object per line in, one per line out. It knows no expectations. */
public final class Peer {
  private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().serializeNulls().create();

  public static void main(String[] endpoints) throws Exception {
    Steps steps = new Steps(endpoints);
    JsonObject ready = new JsonObject();
    ready.addProperty("ready", true);
    ready.addProperty("peer", "jetcd");
    ready.add("ops", JSON.toJsonTree(steps.byName.keySet()));
    System.out.println(JSON.toJson(ready));
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      JsonObject step = JSON.fromJson(line, JsonObject.class);
      JsonObject reply = new JsonObject();
      reply.add("n", step.get("n"));
      try {
        reply.add("answer", JSON.toJsonTree(steps.byName.get(step.get("op").getAsString()).call()));
        reply.addProperty("ok", true);
      } catch (Exception failure) {
        reply.addProperty("ok", false);
        reply.addProperty("error", Steps.reasonOf(failure));
      }
      System.out.println(JSON.toJson(reply));
    }
    System.exit(0);
  }
}
