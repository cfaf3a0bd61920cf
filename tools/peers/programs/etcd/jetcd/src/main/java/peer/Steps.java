package peer;

import static java.util.stream.Collectors.toList;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The steps in their order. Each returns what its user saw. */
final class Steps {
  final Map<String, Callable<Object>> byName = new LinkedHashMap<>();
  private final String[] endpoints;
  private final Client client;
  private final KV kv;
  private final Lease leases;
  private final Lock locks;
  /** What is held while a member is killed. */
  private BlockingQueue<String> seen;
  private ByteSequence lockKey;
  private long lease;

  Steps(String[] endpoints) {
    this.endpoints = endpoints;
    client = Client.builder().endpoints(endpoints).build();
    kv = client.getKVClient();
    leases = client.getLeaseClient();
    locks = client.getLockClient();
    byName.put("keys", this::keys);
    byName.put("transactions", this::transactions);
    byName.put("watch", this::watch);
    byName.put("lease", this::lease);
    byName.put("lock", this::lock);
    byName.put("election", this::election);
    byName.put("hold", this::hold);
    byName.put("go on", this::goOn);
    byName.put("users", this::users);
  }

  private Object keys() throws Exception {
    for (String key : List.of("a1", "a3", "a2")) kv.put(bytes(key), bytes("of " + key)).get();
    GetOption backwards = GetOption.builder().isPrefix(true).withSortField(GetOption.SortTarget.KEY).withSortOrder(GetOption.SortOrder.DESCEND).withLimit(2).build();
    GetResponse last = kv.get(bytes("a"), backwards).get();
    String before = text(kv.put(bytes("a1"), bytes("new"), PutOption.builder().withPrevKV().build()).get().getPrevKv().getValue());
    long deleted = kv.delete(bytes("a"), DeleteOption.builder().isPrefix(true).build()).get().getDeleted();
    return List.of(pairs(last), last.getCount(), last.isMore(), before, deleted, kv.get(bytes("a1")).get().getCount());
  }

  private Object transactions() throws Exception {
    ByteSequence key = bytes("n");
    kv.put(key, bytes("1")).get();
    List<Object> answers = new ArrayList<>();
    for (int attempt = 0; attempt < 2; attempt += 1) {
      TxnResponse response = kv.txn()
        .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.value(bytes("1"))), new Cmp(key, Cmp.Op.GREATER, CmpTarget.version(0)))
        .Then(Op.put(key, bytes("2"), PutOption.DEFAULT))
        .Else(Op.get(key, GetOption.DEFAULT))
        .commit()
        .get();
      answers.add(response.isSucceeded());
      answers.add(response.getGetResponses().stream().map(Steps::pairs).collect(toList()));
    }
    return answers;
  }

  private Object watch() throws Exception {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    try (Watch.Watcher watcher = watching("w/", events)) {
      for (String value : List.of("x", "y")) kv.put(bytes("w/1"), bytes(value)).get();
      kv.delete(bytes("w/1")).get();
      return take(events, 3);
    }
  }

  private Object lease() throws Exception {
    long id = leases.grant(60).get().getID();
    PutOption leased = PutOption.builder().withLeaseId(id).build();
    kv.put(bytes("leased"), bytes("v"), leased).get();
    long renewed = leases.keepAliveOnce(id).get().getTTL();
    List<String> keys = leases.timeToLive(id, LeaseOption.builder().withAttachedKeys().build()).get().getKeys().stream().map(Steps::text).collect(toList());
    leases.revoke(id).get();
    return List.of(renewed, keys, kv.get(bytes("leased")).get().getCount(), refusal(leases.revoke(id)), refusal(kv.put(bytes("leased"), bytes("v"), leased)));
  }

  private Object lock() throws Exception {
    long first = leases.grant(60).get().getID();
    long second = leases.grant(60).get().getID();
    ByteSequence held = locks.lock(bytes("l"), first).get().getKey();
    CompletableFuture<ByteSequence> waiting = locks.lock(bytes("l"), second).thenApply(response -> response.getKey());
    // Both stand in the queue now.
    while (kv.get(bytes("l/"), GetOption.builder().isPrefix(true).build()).get().getCount() < 2) Thread.sleep(10);
    boolean waits = !waiting.isDone();
    locks.unlock(held).get();
    locks.unlock(waiting.get(10, TimeUnit.SECONDS)).get();
    leases.revoke(first).get();
    leases.revoke(second).get();
    return List.of(waits, text(held).equals("l/" + Long.toHexString(first)));
  }

  private Object election() throws Exception {
    Election election = client.getElectionClient();
    List<String> leaders = new ArrayList<>();
    for (String name : List.of("one", "two")) {
      long id = leases.grant(60).get().getID();
      CampaignResponse won = election.campaign(bytes("boss"), id, bytes(name)).get();
      leaders.add(text(election.leader(bytes("boss")).get().getKv().getValue()));
      election.proclaim(won.getLeader(), bytes(name + " again")).get();
      leaders.add(text(election.leader(bytes("boss")).get().getKv().getValue()));
      election.resign(won.getLeader()).get();
      leases.revoke(id).get();
    }
    leaders.add(refusal(election.leader(bytes("boss"))));
    return leaders;
  }

  /** Begins what has to outlive the member that led. */
  private Object hold() throws Exception {
    seen = new LinkedBlockingQueue<>();
    watching("h/", seen);
    lease = leases.grant(20).get().getID();
    leases.keepAlive(lease, Observers.<LeaseKeepAliveResponse>builder().build());
    lockKey = locks.lock(bytes("held"), lease).get().getKey();
    kv.put(bytes("h/1"), bytes("before"), PutOption.builder().withLeaseId(lease).build()).get();
    return take(seen, 1);
  }

  private Object goOn() throws Exception {
    kv.put(bytes("h/2"), bytes("after"), PutOption.builder().withAutoRetry().build()).get();
    List<String> events = take(seen, 1);
    boolean locked = kv.get(lockKey).get().getCount() == 1;
    locks.unlock(lockKey).get();
    GetResponse all = kv.get(bytes("h/"), GetOption.builder().isPrefix(true).build()).get();
    leases.revoke(lease).get();
    return List.of(events, locked, pairs(all), take(seen, 1));
  }

  private Object users() throws Exception {
    var auth = client.getAuthClient();
    for (String role : List.of("root", "reader")) auth.roleAdd(bytes(role)).get();
    auth.roleGrantPermission(bytes("reader"), bytes("n"), bytes("o"), Permission.Type.READ).get();
    for (String[] user : new String[][] {{"root", "root"}, {"u", "reader"}}) {
      auth.userAdd(bytes(user[0]), bytes("secret")).get();
      auth.userGrantRole(bytes(user[0]), bytes(user[1])).get();
    }
    auth.authEnable().get();
    List<Object> answers = new ArrayList<>();
    for (String password : List.of("secret", "wrong")) {
      try (Client user = Client.builder().endpoints(endpoints).user(bytes("u")).password(bytes(password)).build()) {
        answers.add(refusal(user.getKVClient().get(bytes("n"))));
        answers.add(refusal(user.getKVClient().put(bytes("n"), bytes("3"))));
        answers.add(refusal(user.getKVClient().get(bytes("z"))));
      }
    }
    answers.add(refusal(kv.get(bytes("n"))));
    return answers;
  }

  /** Returns once the server watches. */
  private Watch.Watcher watching(String prefix, BlockingQueue<String> events) throws Exception {
    CompletableFuture<Void> created = new CompletableFuture<>();
    WatchOption option = WatchOption.builder().isPrefix(true).withPrevKV(true).withCreateNotify(true).build();
    Watch.Watcher watcher = client.getWatchClient().watch(bytes(prefix), option, response -> {
      created.complete(null);
      for (WatchEvent event : response.getEvents())
        events.add(String.join(" ", event.getEventType().name(), text(event.getKeyValue().getKey()), text(event.getKeyValue().getValue()), text(event.getPrevKV().getValue())));
    });
    created.get(10, TimeUnit.SECONDS);
    return watcher;
  }

  private static List<String> take(BlockingQueue<String> events, int count) throws Exception {
    List<String> taken = new ArrayList<>();
    while (taken.size() < count) {
      String event = events.poll(20, TimeUnit.SECONDS);
      if (event == null) throw new IllegalStateException("no event after " + taken);
      taken.add(event);
    }
    return taken;
  }

  /** What the server said against it, if anything. */
  private static String refusal(CompletableFuture<?> call) {
    try {
      call.get(20, TimeUnit.SECONDS);
      return "done";
    } catch (Exception failure) {
      return reasonOf(failure);
    }
  }

  static String reasonOf(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) cause = cause.getCause();
    return cause.getClass().getSimpleName() + ": " + cause.getMessage();
  }

  private static List<String> pairs(GetResponse response) {
    return response.getKvs().stream().map(pair -> text(pair.getKey()) + "=" + text(pair.getValue())).collect(toList());
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  private static String text(ByteSequence bytes) {
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
