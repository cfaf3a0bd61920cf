// Closed-loop load with client-go: a fixed number of requests in flight, one JSON line of results.
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"time"

	measure "bench/load"
)

func main() {
	if len(os.Args) < 7 {
		fmt.Fprintln(os.Stderr, "usage: bench OPERATION IN_FLIGHT KEYS VALUE_BYTES SECONDS PD...")
		os.Exit(2)
	}
	inFlight, keys, valueBytes := number(2), number(3), number(4)
	with := load{inFlight: inFlight, keys: keys, value: make([]byte, valueBytes), pd: os.Args[6:]}
	operation, err := operationNamed(context.Background(), os.Args[1], with)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	measure.Measure(inFlight, time.Duration(number(5))*time.Second, measure.Operation(operation))
}

func number(index int) int {
	n, err := strconv.Atoi(os.Args[index])
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	return n
}
