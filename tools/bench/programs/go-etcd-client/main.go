// Load with etcd's Go client: OPERATION IN_FLIGHT VALUE_BYTES WATCHES SECONDS ENDPOINT
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strconv"
	"sync"
	"time"

	"bench/load"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	operation, inFlight, valueBytes, watches, seconds := os.Args[1], number(2), number(3), number(4), number(5)
	if operation != "watch" {
		watches = 0
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: os.Args[6:]})
	check(err)
	ctx := context.Background()
	value := string(make([]byte, valueBytes))
	keys := make([]string, inFlight)
	pending := make([]sync.WaitGroup, inFlight)
	for worker := range keys {
		keys[worker] = fmt.Sprintf("bench/%d", worker)
		_, err := client.Put(ctx, keys[worker], value)
		check(err)
		for range watches {
			responses := client.Watch(ctx, keys[worker], clientv3.WithCreatedNotify())
			<-responses
			go func() {
				for response := range responses {
					check(response.Err())
					pending[worker].Add(-len(response.Events))
				}
			}()
		}
	}
	load.Measure(inFlight, time.Duration(seconds)*time.Second, func(worker int, _ *rand.Rand) error {
		if operation == "get" {
			_, err := client.Get(ctx, keys[worker])
			return err
		}
		pending[worker].Add(watches)
		if _, err := client.Put(ctx, keys[worker], value); err != nil {
			return err
		}
		pending[worker].Wait()
		return nil
	})
}

func number(argument int) int {
	value, err := strconv.Atoi(os.Args[argument])
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
