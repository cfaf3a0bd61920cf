package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	recipe "go.etcd.io/etcd/client/v3/experimental/recipes"
	"go.etcd.io/etcd/client/v3/leasing"
	"go.etcd.io/etcd/client/v3/mirror"
	"go.etcd.io/etcd/client/v3/namespace"
	"go.etcd.io/etcd/client/v3/ordering"
)

// One recipe of etcd's Go client: what it prints has to be the same wherever it runs.
type run struct {
	ctx    context.Context
	client *clientv3.Client
	out    io.Writer
	// A prefix of its own.
	at string
}

func (r *run) say(format string, values ...any) { fmt.Fprintf(r.out, format+"\n", values...) }

func (r *run) must(err error) {
	if err != nil {
		panic(err)
	}
}

func (r *run) session(ttl int) *concurrency.Session {
	session, err := concurrency.NewSession(r.client, concurrency.WithTTL(ttl), concurrency.WithContext(r.ctx))
	r.must(err)
	return session
}

func (r *run) put(key, value string, options ...clientv3.OpOption) int64 {
	response, err := r.client.Put(r.ctx, r.at+key, value, options...)
	r.must(err)
	return response.Header.Revision
}

func (r *run) keys(prefix string) []string {
	response, err := r.client.Get(r.ctx, r.at+prefix, clientv3.WithPrefix())
	r.must(err)
	found := []string{}
	for _, kv := range response.Kvs {
		found = append(found, strings.TrimPrefix(string(kv.Key), r.at)+"="+string(kv.Value))
	}
	return found
}

var recipes = []struct {
	name string
	run  func(r *run)
}{
	{"mutex", mutex}, {"mutex of a lost session", lostSession}, {"election", election}, {"transfers in software transactions", transfers},
	{"watch through a compaction", watchCompacted}, {"watch with all options", watchOptions}, {"keep alive", keepAlive},
	{"namespace", inNamespace}, {"leasing", leased}, {"ordered reads", ordered}, {"mirror", mirrored}, {"pages", pages},
	{"queue", queue}, {"priority queue", priorityQueue}, {"barrier", barrier}, {"double barrier", doubleBarrier},
	{"read and write locks", rwMutex}, {"errors by type", errorTypes}, {"counters of many clients", counters},
}

func runRecipes(client *clientv3.Client, only string, out io.Writer) {
	for _, one := range recipes {
		name := "recipes/" + one.name
		if !strings.HasPrefix(name, only) {
			continue
		}
		fmt.Fprintf(out, "= %s\n", name)
		ctx, cancel := context.WithTimeout(context.Background(), 60*time.Second)
		r := &run{ctx: ctx, client: client, out: out, at: strings.ReplaceAll(one.name, " ", "-") + "/"}
		func() {
			defer func() {
				if failure := recover(); failure != nil {
					r.say("failed: %v", failure)
				}
			}()
			one.run(r)
		}()
		cancel()
	}
}

func mutex(r *run) {
	first, second := r.session(60), r.session(60)
	defer second.Close()
	one, two := concurrency.NewMutex(first, r.at+"m"), concurrency.NewMutex(second, r.at+"m")
	r.must(one.Lock(r.ctx))
	r.say("second tries: %v", two.TryLock(r.ctx))
	locked := make(chan error)
	go func() { locked <- two.Lock(r.ctx) }()
	for len(r.keys("m/")) < 2 {
		time.Sleep(10 * time.Millisecond)
	}
	owner, err := r.client.Txn(r.ctx).If(one.IsOwner()).Commit()
	r.must(err)
	r.say("first owns: %v", owner.Succeeded)
	r.must(one.Unlock(r.ctx))
	r.say("second has it: %v", <-locked)
	r.say("unlocked again: %v", one.Unlock(r.ctx))
	r.must(two.Unlock(r.ctx))
	r.must(first.Close())
	r.say("left: %v", r.keys("m/"))
}

func lostSession(r *run) {
	first, second := r.session(60), r.session(60)
	one, two := concurrency.NewMutex(first, r.at+"m"), concurrency.NewMutex(second, r.at+"m")
	r.must(one.Lock(r.ctx))
	locked := make(chan error)
	go func() { locked <- two.Lock(r.ctx) }()
	for len(r.keys("m/")) < 2 {
		time.Sleep(10 * time.Millisecond)
	}
	r.must(second.Close())
	r.must(one.Unlock(r.ctx))
	r.say("second: %v", <-locked)
	r.must(first.Close())
	<-first.Done()
	r.say("first is over")
}

func election(r *run) {
	first, second := r.session(60), r.session(60)
	defer first.Close()
	defer second.Close()
	one, two := concurrency.NewElection(first, r.at+"e"), concurrency.NewElection(second, r.at+"e")
	_, err := one.Leader(r.ctx)
	r.say("nobody: %v", err)
	r.must(one.Campaign(r.ctx, "one"))
	seen := make(chan string, 10)
	watching, stop := context.WithCancel(r.ctx)
	defer stop()
	go func() {
		for response := range two.Observe(watching) {
			seen <- string(response.Kvs[0].Value)
		}
	}()
	r.say("leader: %s", <-seen)
	r.must(one.Proclaim(r.ctx, "uno"))
	r.say("leader: %s", <-seen)
	won := make(chan error)
	go func() { won <- two.Campaign(r.ctx, "two") }()
	for len(r.keys("e/")) < 2 {
		time.Sleep(10 * time.Millisecond)
	}
	r.must(one.Resign(r.ctx))
	r.say("second: %v", <-won)
	r.say("leader: %s", <-seen)
	r.say("first proclaims: %v", one.Proclaim(r.ctx, "x"))
}

func transfers(r *run) {
	for account := range 5 {
		r.put("account"+strconv.Itoa(account), "100")
	}
	var work sync.WaitGroup
	for worker := range 4 {
		work.Add(1)
		go func() {
			defer work.Done()
			for turn := range 25 {
				from := r.at + "account" + strconv.Itoa((worker+turn)%5)
				to := r.at + "account" + strconv.Itoa((worker+2*turn+1)%5)
				_, err := concurrency.NewSTM(r.client, func(stm concurrency.STM) error {
					if from == to {
						return nil
					}
					have, _ := strconv.Atoi(stm.Get(from))
					other, _ := strconv.Atoi(stm.Get(to))
					stm.Put(from, strconv.Itoa(have-1))
					stm.Put(to, strconv.Itoa(other+1))
					return nil
				}, concurrency.WithIsolation(concurrency.SerializableSnapshot))
				r.must(err)
			}
		}()
	}
	work.Wait()
	sum := 0
	for _, account := range r.keys("account") {
		balance, _ := strconv.Atoi(strings.Split(account, "=")[1])
		sum += balance
	}
	r.say("sum: %d", sum)
}

func watchCompacted(r *run) {
	first := r.put("a", "1")
	r.put("a", "2")
	last := r.put("a", "3")
	_, err := r.client.Compact(r.ctx, last)
	r.must(err)
	response := <-r.client.Watch(r.ctx, r.at+"a", clientv3.WithRev(first))
	r.say("%v, compacted at the last: %v", response.Err(), response.CompactRevision == last)
	response = <-r.client.Watch(r.ctx, r.at+"a", clientv3.WithRev(last))
	r.say("%v, %d event", response.Err(), len(response.Events))
	_, err = r.client.Get(r.ctx, r.at+"a", clientv3.WithRev(first))
	r.say("%v", err)
}

func watchOptions(r *run) {
	channel := r.client.Watch(clientv3.WithRequireLeader(r.ctx), r.at, clientv3.WithPrefix(), clientv3.WithPrevKV(),
		clientv3.WithCreatedNotify(), clientv3.WithFilterDelete(), clientv3.WithFragment())
	response := <-channel
	r.say("created: %v", response.Created)
	r.put("a", "1")
	r.put("a", "2")
	_, err := r.client.Delete(r.ctx, r.at+"a")
	r.must(err)
	r.put("a", "3")
	for range 3 {
		response = <-channel
		for _, event := range response.Events {
			previous := "-"
			if event.PrevKv != nil {
				previous = string(event.PrevKv.Value)
			}
			r.say("%s %s before %s, new %v, changed %v", event.Type, event.Kv.Value, previous, event.IsCreate(), event.IsModify())
		}
	}
	r.must(r.client.RequestProgress(clientv3.WithRequireLeader(r.ctx)))
	response = <-channel
	r.say("progress: %v", response.IsProgressNotify())
}

func keepAlive(r *run) {
	lease, err := r.client.Grant(r.ctx, 2)
	r.must(err)
	r.put("a", "1", clientv3.WithLease(lease.ID))
	watching, stop := context.WithCancel(r.ctx)
	answers, err := r.client.KeepAlive(watching, lease.ID)
	r.must(err)
	for range 4 {
		r.say("ttl %d", (<-answers).TTL)
	}
	r.say("%v", r.keys("a"))
	stop()
	for range answers {
	}
	for len(r.keys("a")) > 0 {
		time.Sleep(50 * time.Millisecond)
	}
	_, err = r.client.KeepAliveOnce(r.ctx, lease.ID)
	r.say("%v", err)
}

func inNamespace(r *run) {
	kv := namespace.NewKV(r.client, r.at)
	_, err := kv.Put(r.ctx, "a", "1")
	r.must(err)
	response, err := kv.Txn(r.ctx).If(clientv3.Compare(clientv3.Value("a"), "=", "1")).
		Then(clientv3.OpPut("b", "2"), clientv3.OpGet("", clientv3.WithFromKey())).Commit()
	r.must(err)
	for _, pair := range response.Responses[1].GetResponseRange().Kvs {
		r.say("%s=%s", pair.Key, pair.Value)
	}
	r.say("%v", r.keys(""))
}

func leased(r *run) {
	first, closeFirst, err := leasing.NewKV(r.client, r.at+"leases/")
	r.must(err)
	defer closeFirst()
	second, closeSecond, err := leasing.NewKV(r.client, r.at+"leases/")
	r.must(err)
	defer closeSecond()
	r.put("a", "1")
	for _, value := range []string{"2", "3"} {
		found, err := first.Get(r.ctx, r.at+"a")
		r.must(err)
		r.say("first reads %s", found.Kvs[0].Value)
		_, err = second.Put(r.ctx, r.at+"a", value)
		r.must(err)
	}
	found, err := first.Get(r.ctx, r.at+"a")
	r.must(err)
	r.say("first reads %s", found.Kvs[0].Value)
}

func ordered(r *run) {
	kv := ordering.NewKV(r.client.KV, func(clientv3.Op, clientv3.OpResponse, int64) error { return errors.New("went back") })
	for value := range 20 {
		r.put("a", strconv.Itoa(value))
		if _, err := kv.Get(r.ctx, r.at+"a"); err != nil {
			r.say("%v", err)
		}
	}
	r.say("never went back")
}

func mirrored(r *run) {
	for key := range 12 {
		r.put(fmt.Sprintf("%02d", key), "x")
	}
	syncer := mirror.NewSyncer(r.client, r.at, 0)
	parts, failures := syncer.SyncBase(r.ctx)
	count := 0
	for part := range parts {
		count += len(part.Kvs)
	}
	r.say("%d keys, %v", count, <-failures)
	updates := syncer.SyncUpdates(r.ctx)
	r.put("new", "y")
	r.say("%s", (<-updates).Events[0].Kv.Value)
}

func pages(r *run) {
	for key := range 25 {
		r.put(fmt.Sprintf("%02d", key), "x")
	}
	from, end := r.at, clientv3.GetPrefixRangeEnd(r.at)
	for {
		page, err := r.client.Get(r.ctx, from, clientv3.WithRange(end), clientv3.WithLimit(10))
		r.must(err)
		r.say("%d of %d, more %v", len(page.Kvs), page.Count, page.More)
		if !page.More {
			return
		}
		from = string(page.Kvs[len(page.Kvs)-1].Key) + "\x00"
	}
}

func queue(r *run) {
	items := recipe.NewQueue(r.client, r.at+"q")
	for item := range 3 {
		r.must(items.Enqueue(strconv.Itoa(item)))
	}
	for range 3 {
		item, err := items.Dequeue()
		r.say("%s %v", item, err)
	}
}

func priorityQueue(r *run) {
	items := recipe.NewPriorityQueue(r.client, r.at+"q")
	for item, priority := range []uint16{3, 1, 2, 1} {
		r.must(items.Enqueue(strconv.Itoa(item), priority))
	}
	for range 4 {
		item, err := items.Dequeue()
		r.say("%s %v", item, err)
	}
}

func barrier(r *run) {
	gate := recipe.NewBarrier(r.client, r.at+"b")
	r.must(gate.Hold())
	r.say("held again: %v", gate.Hold())
	waited := make(chan error)
	go func() { waited <- gate.Wait() }()
	r.must(gate.Release())
	r.say("waited: %v", <-waited)
}

func doubleBarrier(r *run) {
	var work sync.WaitGroup
	inside := make(chan int, 3)
	for range 3 {
		session := r.session(60)
		work.Add(1)
		go func() {
			defer work.Done()
			defer session.Close()
			gate := recipe.NewDoubleBarrier(session, r.at+"b", 3)
			r.must(gate.Enter())
			inside <- 1
			r.must(gate.Leave())
		}()
	}
	work.Wait()
	r.say("%d were inside, left %v", len(inside), r.keys("b"))
}

func rwMutex(r *run) {
	first, second := r.session(60), r.session(60)
	defer first.Close()
	defer second.Close()
	one, two := recipe.NewRWMutex(first, r.at+"rw"), recipe.NewRWMutex(second, r.at+"rw")
	r.must(one.RLock())
	r.must(two.RLock())
	r.must(two.RUnlock())
	locked := make(chan error)
	go func() { locked <- two.Lock() }()
	r.must(one.RUnlock())
	r.say("writes: %v", <-locked)
	r.must(two.Unlock())
}

func errorTypes(r *run) {
	_, err := r.client.Put(r.ctx, "", "x")
	r.say("%T %v", err, err)
	_, err = r.client.Put(r.ctx, r.at+"a", "x", clientv3.WithLease(12345))
	r.say("%T %v", err, err)
	_, err = r.client.Get(r.ctx, r.at+"a", clientv3.WithRev(1<<40))
	r.say("%T %v", err, err)
	_, err = r.client.Authenticate(r.ctx, "a", "b")
	r.say("%T %v", err, err)
	_, err = r.client.Revoke(r.ctx, 12345)
	r.say("%T %v", err, err)
	over, cancel := context.WithCancel(r.ctx)
	cancel()
	_, err = r.client.Get(over, r.at+"a")
	r.say("%v", errors.Is(err, context.Canceled))
}

func counters(r *run) {
	r.put("n", "0")
	var work sync.WaitGroup
	for range 6 {
		work.Add(1)
		go func() {
			defer work.Done()
			for done := 0; done < 20; {
				found, err := r.client.Get(r.ctx, r.at+"n")
				r.must(err)
				count, _ := strconv.Atoi(string(found.Kvs[0].Value))
				response, err := r.client.Txn(r.ctx).
					If(clientv3.Compare(clientv3.ModRevision(r.at+"n"), "=", found.Kvs[0].ModRevision)).
					Then(clientv3.OpPut(r.at+"n", strconv.Itoa(count+1))).Commit()
				r.must(err)
				if response.Succeeded {
					done++
				}
			}
		}()
	}
	work.Wait()
	r.say("%v", r.keys("n"))
}
