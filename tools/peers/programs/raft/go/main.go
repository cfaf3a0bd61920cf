// Performs scripts of etcd's Raft tests with etcd's Raft. A line on stdin is a JSON array of commands, `{"line": …, "input": …}`; a line
// on stdout is the array of what they printed. It ends early, with `{"aborted": …}`, where the tests themselves would.
package main

import (
	"bufio"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"unsafe"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/rafttest"
)

type command struct {
	Line  string `json:"line"`
	Input string `json:"input"`
}

type result struct {
	Output  string `json:"output,omitempty"`
	Aborted string `json:"aborted,omitempty"`
}

// zeros makes every drawn election timeout the shortest.
type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

func main() {
	rand.Reader = zeros{}
	in := bufio.NewScanner(os.Stdin)
	in.Buffer(nil, 64<<20)
	out := json.NewEncoder(os.Stdout)
	for in.Scan() {
		var script []command
		if err := json.Unmarshal(in.Bytes(), &script); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		if err := out.Encode(perform(script)); err != nil {
			os.Exit(1)
		}
	}
}

func perform(script []command) []result {
	env := rafttest.NewInteractionEnv(&rafttest.InteractionOpts{SetRandomizedElectionTimeout: setElectionTimeout})
	results := []result{}
	for _, one := range script {
		r := handle(env, one)
		results = append(results, r)
		if r.Aborted != "" {
			break
		}
	}
	return results
}

// handle runs one command on a goroutine of its own, since testing.T ends the one it fails on.
func handle(env *rafttest.InteractionEnv, one command) result {
	done := make(chan result)
	go func() {
		r := result{Aborted: "fatal"}
		defer func() {
			if cause := recover(); cause != nil {
				r = result{Aborted: fmt.Sprint(cause)}
			}
			done <- r
		}()
		name, args, err := datadriven.ParseLine(one.Line)
		if err != nil {
			panic(err)
		}
		data := datadriven.TestData{Cmd: name, CmdArgs: args, Input: strings.TrimSpace(one.Input)}
		if output, ok := performExtra(env, data); ok {
			r = result{Output: output}
			return
		}
		env.Options.OnConfig = configure(args)
		r = result{Output: env.Handle(&testing.T{}, data)}
	}()
	return <-done
}

// setElectionTimeout does what raft's own tests do from inside the package.
func setElectionTimeout(node *raft.RawNode, timeout int) {
	state := reflect.ValueOf(node).Elem().FieldByName("raft").Elem()
	field := state.FieldByName("randomizedElectionTimeout")
	*(*int)(unsafe.Pointer(field.UnsafeAddr())) = timeout
}
