package main

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"sort"
	"strconv"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	_ "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	_ "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	_ "google.golang.org/grpc/health/grpc_health_v1"
)

// No answer of a server that works takes longer.
const patience = 10 * time.Second

var packages = map[string]string{"Lock": "v3lockpb", "Election": "v3electionpb", "Health": "grpc.health.v1"}

// What many scenarios begin and end with. `$R` is a token of root.
var phrases = map[string][]string{
	"auth on": {
		`Auth.UserAdd name:"root" password:"secret"`, `Auth.UserGrantRole user:"root" role:"root"`, `Auth.AuthEnable`,
		`Auth.Authenticate name:"root" password:"secret" -> R=token`,
	},
	"auth off": {`@R Auth.AuthDisable`, `Auth.UserDelete name:"root"`},
}

type openStream struct {
	stream  grpc.ClientStream
	method  protoreflect.MethodDescriptor
	arrived chan string
	cancel  context.CancelFunc
}

type script struct {
	client *clientv3.Client
	out    io.Writer
	prefix string
	// Values that were remembered, by name: `$name` in requests and in what is printed.
	names   map[string]string
	streams map[string]*openStream
	started map[string]chan string
	// Ids of the leases that this script was granted.
	granted map[string]bool
	base    int64
	exact   bool
	last    protoreflect.Message
}

func newScript(client *clientv3.Client, prefix string, out io.Writer) *script {
	return &script{
		client: client, out: out, prefix: prefix,
		names: map[string]string{}, streams: map[string]*openStream{}, started: map[string]chan string{}, granted: map[string]bool{},
	}
}

func (s *script) run(text string) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	response, err := pb.NewKVClient(s.client.ActiveConnection()).Range(ctx, &pb.RangeRequest{Key: []byte("none")})
	if err == nil && !s.exact {
		s.base = response.Header.Revision
	}
	for _, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		steps, known := phrases[line]
		if !known {
			steps = []string{line}
		}
		for _, step := range steps {
			fmt.Fprintf(s.out, "> %s\n", step)
			if result := s.step(strings.ReplaceAll(step, "%", s.prefix)); result != "" {
				fmt.Fprintln(s.out, result)
			}
		}
	}
	for _, open := range s.streams {
		open.cancel()
	}
}

func (s *script) step(line string) string {
	word, rest, _ := strings.Cut(line, " ")
	switch word {
	case "sleep":
		ms, _ := strconv.Atoi(rest)
		time.Sleep(time.Duration(ms) * time.Millisecond)
		return ""
	case "open":
		name, method, _ := strings.Cut(rest, " ")
		return s.open(name, method)
	case "send":
		name, text, _ := strings.Cut(rest, " ")
		return s.send(s.streams[name], text)
	case "recv":
		name, count, _ := strings.Cut(rest, " ")
		return s.receive(s.streams[name], count)
	case "reach":
		// As `recv`, and passes over what comes before an answer with the text: however often a server has said the same.
		name, text, _ := strings.Cut(rest, " ")
		for end := time.Now().Add(patience); ; {
			answer := s.receive(s.streams[name], "1")
			if strings.Contains(answer, text) || !strings.HasPrefix(answer, "{") || time.Now().After(end) {
				return answer
			}
		}
	case "gather":
		// As `recv`, in any order: that of watchers on one stream is nobody's promise.
		name, count, _ := strings.Cut(rest, " ")
		lines := strings.Split(s.receive(s.streams[name], count), "\n")
		sort.Strings(lines)
		return strings.Join(lines, "\n")
	case "events":
		// How many answers they come in is up to the server; that each revision comes in one is not.
		name, count, _ := strings.Cut(rest, " ")
		wanted, _ := strconv.Atoi(count)
		return s.events(s.streams[name], wanted)
	case "quiet":
		name, ms, _ := strings.Cut(rest, " ")
		wait, _ := strconv.Atoi(ms)
		select {
		case message := <-s.streams[name].arrived:
			return message
		case <-time.After(time.Duration(wait) * time.Millisecond):
			return "quiet"
		}
	case "close":
		s.streams[rest].cancel()
		return ""
	case "collect":
		if result := s.open("collected", rest); result != "" {
			return result
		}
		lines := []string{}
		for message := range s.streams["collected"].arrived {
			lines = append(lines, message)
		}
		return strings.Join(lines, "\n")
	case "repeat":
		// `#` in the request is the number of the turn.
		times, request, _ := strings.Cut(rest, " ")
		count, _ := strconv.Atoi(times)
		answer := ""
		for turn := range count {
			answer = s.unary(strings.ReplaceAll(request, "#", fmt.Sprintf("%04d", turn)), patience)
		}
		return answer
	case "start":
		name, request, _ := strings.Cut(rest, " ")
		done := make(chan string, 1)
		s.started[name] = done
		go func() { done <- s.unary(request, 30*time.Second) }()
		return ""
	case "join":
		return <-s.started[rest]
	case "until":
		// Repeats a read until the text is in its answer.
		wanted, request, _ := strings.Cut(rest, " ")
		wanted = strings.Trim(wanted, `"`)
		for end := time.Now().Add(20 * time.Second); ; time.Sleep(50 * time.Millisecond) {
			result := s.unary(request, patience)
			if strings.Contains(result, wanted) || time.Now().After(end) {
				return result
			}
		}
	}
	return s.unary(line, patience)
}

var requestForm = regexp.MustCompile(`^(?:@(\S+) )?(\w+)\.(\w+) ?(.*?)(?: -> (.*))?$`)

// `@token Service.Method request -> name=path`
func (s *script) unary(line string, wait time.Duration) string {
	parts := requestForm.FindStringSubmatch(line)
	if parts == nil {
		return "cannot read " + line
	}
	method, request, err := s.request(parts[2], parts[3], parts[4])
	if err != nil {
		return err.Error()
	}
	response := newMessage(method.Output())
	ctx, cancel := context.WithTimeout(s.context(parts[1]), wait)
	defer cancel()
	if err := s.client.ActiveConnection().Invoke(ctx, path(method), request, response); err != nil {
		return s.describeError(err)
	}
	if method.Name() == "LeaseGrant" {
		s.granted[valueAt(response.ProtoReflect(), "ID")] = true
	}
	for _, remember := range strings.Fields(parts[5]) {
		name, from, _ := strings.Cut(remember, "=")
		s.names[name] = valueAt(response.ProtoReflect(), from)
	}
	return s.print(response.ProtoReflect())
}

func (s *script) open(name, line string) string {
	parts := requestForm.FindStringSubmatch(line)
	method, request, err := s.request(parts[2], parts[3], parts[4])
	if err != nil {
		return err.Error()
	}
	ctx, cancel := context.WithCancel(s.context(parts[1]))
	description := &grpc.StreamDesc{ServerStreams: true, ClientStreams: method.IsStreamingClient()}
	stream, err := s.client.ActiveConnection().NewStream(ctx, description, path(method))
	if err != nil {
		cancel()
		return s.describeError(err)
	}
	open := &openStream{stream: stream, method: method, arrived: make(chan string, 10000), cancel: cancel}
	s.streams[name] = open
	if !method.IsStreamingClient() {
		if err := stream.SendMsg(request); err != nil {
			return s.describeError(err)
		}
		stream.CloseSend()
	}
	go func() {
		defer close(open.arrived)
		for {
			response := newMessage(method.Output())
			if err := stream.RecvMsg(response); err == io.EOF {
				return
			} else if err != nil {
				if ctx.Err() == nil {
					open.arrived <- s.describeError(err)
				}
				return
			}
			open.arrived <- s.print(response.ProtoReflect())
		}
	}()
	return ""
}

func (s *script) send(open *openStream, text string) string {
	request := newMessage(open.method.Input())
	if err := prototext.Unmarshal([]byte(s.fill(text)), request); err != nil {
		return err.Error()
	}
	// Of a stream that the server has ended already the next answer tells why.
	if err := open.stream.SendMsg(request); err != nil && err != io.EOF {
		return s.describeError(err)
	}
	return ""
}

func (s *script) receive(open *openStream, count string) string {
	wanted, err := strconv.Atoi(count)
	if err != nil {
		wanted = 1
	}
	lines := []string{}
	for range wanted {
		select {
		case message, ok := <-open.arrived:
			if !ok {
				return strings.Join(append(lines, "ended"), "\n")
			}
			lines = append(lines, message)
		case <-time.After(patience):
			return strings.Join(append(lines, "nothing came"), "\n")
		}
	}
	return strings.Join(lines, "\n")
}

func (s *script) events(open *openStream, wanted int) string {
	lines := []string{}
	for len(lines) < wanted {
		answer := s.receive(open, "1")
		found := eventForm.FindAllString(answer, -1)
		if len(found) == 0 {
			return strings.Join(append(lines, answer), "\n")
		}
		if last := len(lines) - 1; last >= 0 && revisionOf(lines[last]) == revisionOf(found[0]) {
			lines = append(lines, "the revision went on in another answer")
		}
		lines = append(lines, found...)
	}
	return strings.Join(lines, "\n")
}

func revisionOf(event string) string {
	return modRevisionForm.FindString(event)
}

var eventForm = regexp.MustCompile(`\{(?:type:DELETE )?kv:\{.*?\}\}`)

var modRevisionForm = regexp.MustCompile(`mod_revision:\S+`)

func (s *script) request(service, method, text string) (protoreflect.MethodDescriptor, proto.Message, error) {
	folder := packages[service]
	if folder == "" {
		folder = "etcdserverpb"
	}
	found, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(folder + "." + service))
	if err != nil {
		return nil, nil, err
	}
	description := found.(protoreflect.ServiceDescriptor).Methods().ByName(protoreflect.Name(method))
	if description == nil {
		return nil, nil, fmt.Errorf("no method %s.%s", service, method)
	}
	request := newMessage(description.Input())
	return description, request, prototext.Unmarshal([]byte(s.fill(text)), request)
}

// `ops(N text)` is the text N times, with the number of the turn for `#`; `big(N)` is N letters; `$name` what was remembered.
func (s *script) fill(text string) string {
	text = opsForm.ReplaceAllStringFunc(text, func(match string) string {
		parts := opsForm.FindStringSubmatch(match)
		count, _ := strconv.Atoi(parts[1])
		operations := ""
		for turn := range count {
			operations += strings.ReplaceAll(parts[2], "#", fmt.Sprintf("%04d", turn)) + " "
		}
		return operations
	})
	text = bigForm.ReplaceAllStringFunc(text, func(match string) string {
		count, _ := strconv.Atoi(match[4 : len(match)-1])
		return strings.Repeat("x", count)
	})
	for _, name := range s.sortedNames() {
		text = strings.ReplaceAll(text, "$"+name, s.names[name])
	}
	return revisionForm.ReplaceAllStringFunc(text, func(match string) string {
		offset, _ := strconv.ParseInt(match[3:], 10, 64)
		return strconv.FormatInt(s.base+offset, 10)
	})
}

func (s *script) sortedNames() []string {
	names := make([]string, 0, len(s.names))
	for name := range s.names {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

var opsForm = regexp.MustCompile(`ops\((\d+) ([^)]*)\)`)

var bigForm = regexp.MustCompile(`big\(\d+\)`)

// `rev+1` is the first revision after the scenario began.
var revisionForm = regexp.MustCompile(`rev[+-]\d+`)

func (s *script) context(who string) context.Context {
	ctx := context.Background()
	switch {
	case who == "":
		return ctx
	case who == "leader":
		return metadata.AppendToOutgoingContext(ctx, "hasleader", "true")
	case s.names[who] != "":
		return metadata.AppendToOutgoingContext(ctx, "token", s.names[who])
	}
	return metadata.AppendToOutgoingContext(ctx, "token", who)
}

func (s *script) describeError(err error) string {
	return fmt.Sprintf("! %s: %s", status.Code(err), status.Convert(err).Message())
}

func newMessage(description protoreflect.MessageDescriptor) proto.Message {
	found, err := protoregistry.GlobalTypes.FindMessageByName(description.FullName())
	if err != nil {
		fail(err)
	}
	return found.New().Interface()
}

func path(method protoreflect.MethodDescriptor) string {
	return fmt.Sprintf("/%s/%s", method.Parent().FullName(), method.Name())
}
