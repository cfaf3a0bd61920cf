package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

type verdict struct {
	Case  string `json:"case"`
	Error string `json:"error,omitempty"`
}

type client struct {
	conn *grpc.ClientConn
}

func (c client) call(ctx context.Context, method string, request []byte, options ...grpc.CallOption) ([]byte, error) {
	var answer []byte
	err := c.conn.Invoke(ctx, "/"+service+"/"+method, &request, &answer, options...)
	return answer, err
}

func (c client) echo(size int, options ...grpc.CallOption) error {
	request := bytes.Repeat([]byte{7}, size)
	answer, err := c.call(context.Background(), "Echo", request, options...)
	if err == nil && !bytes.Equal(request, answer) {
		return fmt.Errorf("an answer of %d bytes to %d", len(answer), size)
	}
	return err
}

func wantCode(err error, want codes.Code) error {
	if status.Code(err) == want {
		return nil
	}
	return fmt.Errorf("wanted %v, got %v", want, err)
}

func runCases(args []string) {
	creds := insecure.NewCredentials()
	if len(args) == 2 {
		var err error
		if creds, err = credentials.NewClientTLSFromFile(args[1], "localhost"); err != nil {
			fail(err)
		}
	}
	var dialled atomic.Int64
	conn, err := grpc.NewClient(args[0],
		grpc.WithTransportCredentials(creds),
		grpc.WithDefaultCallOptions(grpc.ForceCodec(raw{}), grpc.MaxCallRecvMsgSize(maxMessage), grpc.MaxCallSendMsgSize(maxMessage)),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			dialled.Add(1)
			return (&net.Dialer{}).DialContext(ctx, "tcp", address)
		}))
	if err != nil {
		fail(err)
	}
	c := client{conn}
	background := context.Background()
	out := json.NewEncoder(os.Stdout)
	run := func(name string, try func() error) {
		result := verdict{Case: name}
		if err := try(); err != nil {
			result.Error = err.Error()
		}
		_ = out.Encode(result)
	}
	run("an empty message", func() error { return c.echo(0) })
	run("a message", func() error { return c.echo(66) })
	run("ten messages of 10 MiB at once", func() error { return atOnce(10, func() error { return c.echo(10 << 20) }) })
	run("packed messages", func() error { return c.echo(1<<20, grpc.UseCompressor(gzip.Name)) })
	run("status, metadata and trailers", func() error {
		var initial, trailers metadata.MD
		ctx := metadata.AppendToOutgoingContext(background, "x-blob-bin", "\x00\xff\x80")
		text := "nö: 100% \"bad\"\n"
		_, err := c.call(ctx, "Fail", []byte(text), grpc.Header(&initial), grpc.Trailer(&trailers))
		if s := status.Convert(err); s.Code() != codes.FailedPrecondition || s.Message() != text {
			return fmt.Errorf("got %v", err)
		}
		if fmt.Sprint(initial["x-initial"], trailers["x-trailer"], trailers["x-back-bin"]) != "[i] [t] [\x00\xff\x80]" {
			return fmt.Errorf("metadata: %v, %v", initial, trailers)
		}
		return nil
	})
	run("an unknown method, with 1 MiB", func() error {
		_, err := c.call(background, "Nope", make([]byte, 1<<20))
		return wantCode(err, codes.Unimplemented)
	})
	run("a thousand deadlines", func() error {
		return atOnce(1000, func() error {
			ctx, cancel := context.WithTimeout(background, 200*time.Millisecond)
			defer cancel()
			_, err := c.call(ctx, "Never", nil)
			return wantCode(err, codes.DeadlineExceeded)
		})
	})
	run("a thousand calls given up", func() error {
		return atOnce(1000, func() error {
			ctx, cancel := context.WithCancel(background)
			time.AfterFunc(20*time.Millisecond, cancel)
			_, err := c.call(ctx, "Never", nil)
			return wantCode(err, codes.Canceled)
		})
	})
	run("5,000 lone calls, each with its ping", func() error {
		for i := 0; i < 5000; i++ {
			if err := c.echo(i % 100); err != nil {
				return err
			}
		}
		return nil
	})
	run("5,000 calls at 64 in flight", func() error {
		return atOnce(64, func() error {
			for i := 0; i < 80; i++ {
				if err := c.echo(100); err != nil {
					return err
				}
			}
			return nil
		})
	})
	run("a stream both ways", func() error { return c.converse() })
	run("a stream of 4 MiB up", func() error { return c.collect() })
	run("all of it on one connection", func() error {
		if n := dialled.Load(); n != 1 {
			return fmt.Errorf("%d connections", n)
		}
		return nil
	})
}

func atOnce(n int, try func() error) error {
	errs := make(chan error, n)
	var all sync.WaitGroup
	for i := 0; i < n; i++ {
		all.Add(1)
		go func() {
			defer all.Done()
			errs <- try()
		}()
	}
	all.Wait()
	close(errs)
	for err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

func (c client) converse() error {
	stream, err := c.conn.NewStream(context.Background(), &grpc.StreamDesc{ServerStreams: true, ClientStreams: true}, "/"+service+"/Bidi")
	if err != nil {
		return err
	}
	const messages = 5000
	go func() {
		for i := 0; i < messages; i++ {
			message := make([]byte, i*37%3000)
			if stream.SendMsg(&message) != nil {
				return
			}
		}
		_ = stream.CloseSend()
	}()
	for i := 0; ; i++ {
		var message []byte
		err := stream.RecvMsg(&message)
		if errors.Is(err, io.EOF) && i == messages {
			return nil
		}
		if err != nil || len(message) != i*37%3000 {
			return fmt.Errorf("message %d of %d bytes: %v", i, len(message), err)
		}
	}
}

func (c client) collect() error {
	stream, err := c.conn.NewStream(context.Background(), &grpc.StreamDesc{ClientStreams: true}, "/"+service+"/Collect")
	if err != nil {
		return err
	}
	for i := 0; i < 64; i++ {
		part := bytes.Repeat([]byte{byte(i)}, 64<<10)
		if err := stream.SendMsg(&part); err != nil {
			return err
		}
	}
	if err := stream.CloseSend(); err != nil {
		return err
	}
	var whole []byte
	if err := stream.RecvMsg(&whole); err != nil {
		return err
	}
	if len(whole) != 4<<20 {
		return fmt.Errorf("%d bytes", len(whole))
	}
	return nil
}
