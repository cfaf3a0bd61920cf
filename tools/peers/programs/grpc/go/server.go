package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	_ "google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

const maxMessage = 64 << 20

// counted counts the connections that a client opens: one that reconnects in silence has a fault.
type counted struct {
	net.Listener
	accepted atomic.Int64
}

func (l *counted) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err == nil {
		l.accepted.Add(1)
	}
	return conn, err
}

func unary(name string, handle func(context.Context, []byte) ([]byte, error)) grpc.MethodDesc {
	return grpc.MethodDesc{MethodName: name, Handler: func(_ any, ctx context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
		var request []byte
		if err := decode(&request); err != nil {
			return nil, err
		}
		answer, err := handle(ctx, request)
		if err != nil {
			return nil, err
		}
		return &answer, nil
	}}
}

func echoStream(_ any, stream grpc.ServerStream) error {
	for {
		var message []byte
		if err := stream.RecvMsg(&message); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if err := stream.SendMsg(&message); err != nil {
			return err
		}
	}
}

func serve(args []string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		fail(err)
	}
	conns := &counted{Listener: listener}
	options := []grpc.ServerOption{grpc.ForceServerCodec(raw{}), grpc.MaxRecvMsgSize(maxMessage), grpc.MaxSendMsgSize(maxMessage)}
	if len(args) == 2 {
		creds, err := credentials.NewServerTLSFromFile(args[0], args[1])
		if err != nil {
			fail(err)
		}
		options = append(options, grpc.Creds(creds))
	}
	server := grpc.NewServer(options...)
	server.RegisterService(&grpc.ServiceDesc{
		ServiceName: service,
		HandlerType: (*any)(nil),
		Methods: []grpc.MethodDesc{
			unary("Echo", func(_ context.Context, request []byte) ([]byte, error) { return request, nil }),
			unary("Connections", func(context.Context, []byte) ([]byte, error) {
				return fmt.Append(nil, conns.accepted.Load()), nil
			}),
			unary("Never", func(ctx context.Context, _ []byte) ([]byte, error) {
				<-ctx.Done()
				return nil, ctx.Err()
			}),
			unary("Fail", func(ctx context.Context, request []byte) ([]byte, error) {
				given, _ := metadata.FromIncomingContext(ctx)
				_ = grpc.SendHeader(ctx, metadata.Pairs("x-initial", "i"))
				_ = grpc.SetTrailer(ctx, metadata.Join(metadata.Pairs("x-trailer", "t"), metadata.MD{"x-back-bin": given["x-blob-bin"]}))
				return nil, status.Error(codes.FailedPrecondition, string(request))
			}),
		},
		Streams: []grpc.StreamDesc{
			{StreamName: "Bidi", ServerStreams: true, ClientStreams: true, Handler: echoStream},
			{StreamName: "Collect", ClientStreams: true, Handler: func(_ any, stream grpc.ServerStream) error {
				var all bytes.Buffer
				for {
					var message []byte
					if err := stream.RecvMsg(&message); errors.Is(err, io.EOF) {
						whole := all.Bytes()
						return stream.SendMsg(&whole)
					} else if err != nil {
						return err
					}
					all.Write(message)
				}
			}},
		},
	}, struct{}{})
	fmt.Println("ready", listener.Addr().(*net.TCPAddr).Port)
	if err := server.Serve(conns); err != nil {
		fail(err)
	}
}
