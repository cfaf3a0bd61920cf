package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// outcome is what clients noticed while somebody did something to the cluster.
type outcome struct {
	Writes int `json:"writes"`
	// By what the client was told.
	Errors  map[string]int `json:"errors"`
	Lost    int            `json:"lost"`
	Doubled int            `json:"doubled"`
	// Changes that a watch has not told, or not once.
	Unwatched  int   `json:"unwatched"`
	LeaseEnded bool  `json:"leaseEnded"`
	LongestMs  int64 `json:"longestMs"`
}

// runLoad writes keys of its own, each once, from many callers until the input ends. Meanwhile it watches them and keeps a lease. Then it
// looks what became of them.
func runLoad(client *clientv3.Client, writers int, pause time.Duration, input io.Reader, out io.Writer) {
	const prefix = "load/"
	stopped, stop := context.WithCancel(context.Background())
	go func() {
		io.Copy(io.Discard, input)
		stop()
	}()
	seen := map[string]int{}
	var watching sync.WaitGroup
	watched, endWatch := context.WithCancel(context.Background())
	changes := client.Watch(watched, prefix, clientv3.WithPrefix(), clientv3.WithCreatedNotify())
	<-changes
	var seenLock sync.Mutex
	watching.Add(1)
	go func() {
		defer watching.Done()
		for response := range changes {
			seenLock.Lock()
			for _, event := range response.Events {
				seen[string(event.Kv.Key)]++
			}
			seenLock.Unlock()
		}
	}()
	lease, err := client.Grant(context.Background(), 10)
	if err != nil {
		fail(err)
	}
	if kept, err := client.KeepAlive(context.Background(), lease.ID); err != nil {
		fail(err)
	} else {
		go func() {
			for range kept {
			}
		}()
	}

	result := outcome{Errors: map[string]int{}}
	confirmed := map[string]bool{}
	var lock sync.Mutex
	var callers sync.WaitGroup
	for writer := range writers {
		callers.Add(1)
		go func() {
			defer callers.Done()
			for number := 0; stopped.Err() == nil; number++ {
				key := fmt.Sprintf("%s%d/%d", prefix, writer, number)
				deadline, cancel := context.WithTimeout(context.Background(), 10*time.Second)
				began := time.Now()
				_, err := client.Put(deadline, key, "x")
				took := time.Since(began).Milliseconds()
				cancel()
				lock.Lock()
				result.Writes++
				result.LongestMs = max(result.LongestMs, took)
				if err == nil {
					confirmed[key] = true
				} else {
					result.Errors[err.Error()]++
				}
				lock.Unlock()
				time.Sleep(pause)
			}
		}()
	}
	callers.Wait()

	stored, err := client.Get(context.Background(), prefix, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		fail(err)
	}
	there := map[string]bool{}
	for _, pair := range stored.Kvs {
		there[string(pair.Key)] = true
		if pair.Version != 1 {
			result.Doubled++
		}
	}
	for key := range confirmed {
		if !there[key] {
			result.Lost++
		}
	}
	for range 100 {
		seenLock.Lock()
		missing := len(stored.Kvs) - len(seen)
		seenLock.Unlock()
		if missing == 0 {
			break
		}
		time.Sleep(50 * time.Millisecond)
	}
	endWatch()
	watching.Wait()
	for key := range there {
		if seen[key] != 1 {
			result.Unwatched++
		}
	}
	left, err := client.TimeToLive(context.Background(), lease.ID)
	result.LeaseEnded = err != nil || left.TTL <= 0
	json.NewEncoder(out).Encode(result)
}
