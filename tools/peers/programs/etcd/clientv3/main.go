// Runs scripts of gRPC requests, and the recipes of etcd's Go client, against one cluster and prints what came back, with everything
// left out that differs between two clusters with the same history. Whoever compares the output of two runs compares two servers.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

func main() {
	endpoints := flag.String("endpoints", "127.0.0.1:2379", "comma-separated")
	only := flag.String("only", "", "prefix of the scenarios to run")
	exact := flag.Bool("exact", false, "print revisions and hashes as they are: for clusters whose whole history is the same")
	recipes := flag.Bool("recipes", false, "run the recipes of clientv3 instead of scripts")
	writers := flag.Int("load", 0, "write from so many callers until the input ends, and tell what they noticed")
	pause := flag.Duration("pause", 100*time.Millisecond, "of each of these callers after a write")
	flag.Parse()
	own["hash"] = !*exact
	config := clientv3.Config{
		Endpoints:   strings.Split(*endpoints, ","),
		DialTimeout: 10 * time.Second,
		Logger:      zap.NewNop(),
	}
	if !*recipes && *writers == 0 {
		// What a server refuses is to be seen at once. Zero would stand for a hundred tries.
		config.MaxUnaryRetries = 1
	}
	client, err := clientv3.New(config)
	if err != nil {
		fail(err)
	}
	defer client.Close()
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()
	if *writers > 0 {
		runLoad(client, *writers, *pause, os.Stdin, os.Stdout)
		return
	}
	if *recipes {
		runRecipes(client, *only, out)
		return
	}
	for _, file := range flag.Args() {
		text, err := os.ReadFile(file)
		if err != nil {
			fail(err)
		}
		for place, scenario := range strings.Split("\n"+string(text), "\n= ")[1:] {
			name, steps, _ := strings.Cut(scenario, "\n")
			if !strings.HasPrefix(name, *only) {
				continue
			}
			fmt.Fprintf(out, "= %s\n", name)
			script := newScript(client, fmt.Sprintf("%s%d", strings.Split(name, "/")[0], place), out)
			script.exact = *exact
			script.run(steps)
			out.Flush()
		}
	}
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
