// A gRPC server and a gRPC client by grpc-go, for the cases that our own HTTP/2 has to pass at the other end.
//
//	peer server [cert key]        prints "ready PORT"
//	peer client ADDRESS [ca]      runs the cases and prints a line of JSON for each
package main

import (
	"fmt"
	"os"
)

// raw passes messages on as they are.
type raw struct{}

func (raw) Marshal(v any) ([]byte, error) { return *(v.(*[]byte)), nil }

func (raw) Unmarshal(data []byte, v any) error {
	*(v.(*[]byte)) = append([]byte{}, data...)
	return nil
}

func (raw) Name() string { return "raw" }

const service = "peers.Interop"

func main() {
	if len(os.Args) < 2 {
		fail("server or client")
	}
	switch os.Args[1] {
	case "server":
		serve(os.Args[2:])
	case "client":
		runCases(os.Args[2:])
	default:
		fail("server or client")
	}
}

func fail(reason any) {
	fmt.Fprintln(os.Stderr, reason)
	os.Exit(1)
}
