// A unary echo by grpc-go, and load for one.
//
//	bench server RESPONSE_BYTES                          prints its address
//	bench client IN_FLIGHT REQUEST_BYTES SECONDS ADDRESS  prints one JSON line of results
package main

import (
	"context"
	"fmt"
	"math/rand"
	"net"
	"os"
	"runtime"
	"strconv"
	"time"

	"bench/load"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

// raw passes messages on as they are.
type raw struct{}

func (raw) Marshal(v any) ([]byte, error) { return *(v.(*[]byte)), nil }

func (raw) Unmarshal(data []byte, v any) error {
	*(v.(*[]byte)) = append([]byte{}, data...)
	return nil
}

func (raw) Name() string { return "raw" }

func main() {
	// One core each, like the others.
	runtime.GOMAXPROCS(1)
	if len(os.Args) == 3 && os.Args[1] == "server" {
		serve(number(2))
	} else if len(os.Args) == 6 && os.Args[1] == "client" {
		call(number(2), number(3), number(4), os.Args[5])
	} else {
		fail("server RESPONSE_BYTES, or client IN_FLIGHT REQUEST_BYTES SECONDS ADDRESS")
	}
}

func serve(bytes int) {
	answer := make([]byte, bytes)
	echo := func(_ any, _ context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
		var request []byte
		if err := decode(&request); err != nil {
			return nil, err
		}
		return &answer, nil
	}
	server := grpc.NewServer(grpc.ForceServerCodec(raw{}))
	methods := []grpc.MethodDesc{{MethodName: "Unary", Handler: echo}}
	server.RegisterService(&grpc.ServiceDesc{ServiceName: "bench.Echo", HandlerType: (*any)(nil), Methods: methods}, struct{}{})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		fail(err)
	}
	fmt.Println(listener.Addr())
	if err := server.Serve(listener); err != nil {
		fail(err)
	}
}

func call(inFlight, bytes, seconds int, address string) {
	conn, err := grpc.NewClient(address,
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.ForceCodec(raw{})))
	if err != nil {
		fail(err)
	}
	request := make([]byte, bytes)
	load.Measure(inFlight, time.Duration(seconds)*time.Second, func(int, *rand.Rand) error {
		var answer []byte
		return conn.Invoke(context.Background(), "/bench.Echo/Unary", &request, &answer)
	})
}

func number(index int) int {
	n, err := strconv.Atoi(os.Args[index])
	if err != nil {
		fail(err)
	}
	return n
}

func fail(reason any) {
	fmt.Fprintln(os.Stderr, reason)
	os.Exit(2)
}
