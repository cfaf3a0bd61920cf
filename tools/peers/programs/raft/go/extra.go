package main

import (
	"fmt"
	"math"
	"strconv"

	"github.com/cockroachdb/datadriven"
	"google.golang.org/protobuf/proto"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/rafttest"
)

// extra has the commands that our scripts know beyond etcd's.
var extra = map[string]func(env *rafttest.InteractionEnv, args []datadriven.CmdArg) error{
	"read-index": func(env *rafttest.InteractionEnv, args []datadriven.CmdArg) error {
		node(env, args[0]).ReadIndex([]byte(args[1].Key))
		return nil
	},
	"report-snapshot": func(env *rafttest.InteractionEnv, args []datadriven.CmdArg) error {
		status := raft.SnapshotFinish
		if len(args) > 2 && args[2].Vals[0] == "failure" {
			status = raft.SnapshotFailure
		}
		node(env, args[0]).ReportSnapshot(uint64(number(args[1].Key)), status)
		return nil
	},
	// All messages to a member that wait arrive twice.
	"duplicate-msgs": func(env *rafttest.InteractionEnv, args []datadriven.CmdArg) error {
		for _, m := range env.Messages {
			if m.GetTo() == uint64(number(args[0].Key)) && !raft.IsLocalMsgTarget(m.GetFrom()) && m.GetFrom() != m.GetTo() {
				env.Messages = append(env.Messages, proto.Clone(m).(*raftpb.Message))
			}
		}
		return nil
	},
	// The process ends and starts again from what it has stored.
	"restart": func(env *rafttest.InteractionEnv, args []datadriven.CmdArg) error {
		n := node(env, args[0])
		n.Config.Applied = n.History[len(n.History)-1].GetMetadata().GetIndex()
		if fi, err := n.FirstIndex(); err == nil && n.Config.Applied < fi-1 {
			n.Config.Applied = fi - 1
		}
		id, kept := n.Config.ID, []*raftpb.Message{}
		for _, m := range env.Messages {
			if m.GetTo() != id || (m.GetFrom() != id && !raft.IsLocalMsgTarget(m.GetFrom())) {
				kept = append(kept, m)
			}
		}
		env.Messages, n.AppendWork, n.ApplyWork = kept, nil, nil
		started, err := raft.NewRawNode(n.Config)
		n.RawNode = started
		return err
	},
}

func node(env *rafttest.InteractionEnv, arg datadriven.CmdArg) *rafttest.Node {
	return &env.Nodes[number(arg.Key)-1]
}

func number(text string) int {
	n, err := strconv.Atoi(text)
	if err != nil {
		panic(err)
	}
	return n
}

func size(text string) uint64 {
	if text == "unlimited" {
		return math.MaxUint64
	}
	return uint64(number(text))
}

// configure applies the options of add-nodes that our scripts know beyond etcd's.
func configure(args []datadriven.CmdArg) func(*raft.Config) {
	return func(c *raft.Config) {
		for _, arg := range args {
			if len(arg.Vals) == 0 {
				continue
			}
			switch arg.Key {
			case "election-tick":
				c.ElectionTick = number(arg.Vals[0])
			case "heartbeat-tick":
				c.HeartbeatTick = number(arg.Vals[0])
			case "max-size-per-msg":
				c.MaxSizePerMsg = size(arg.Vals[0])
			case "max-uncommitted-size":
				c.MaxUncommittedEntriesSize = size(arg.Vals[0])
			case "max-inflight-bytes":
				c.MaxInflightBytes = size(arg.Vals[0])
			case "disable-proposal-forwarding":
				c.DisableProposalForwarding = arg.Vals[0] == "true"
			}
		}
	}
}

func performExtra(env *rafttest.InteractionEnv, data datadriven.TestData) (string, bool) {
	run, ok := extra[data.Cmd]
	if !ok {
		return "", false
	}
	env.Output.Reset()
	if err := run(env, data.CmdArgs); err != nil {
		fmt.Fprint(env.Output, err)
	}
	if env.Output.Len() == 0 {
		return "ok", true
	}
	return env.Output.String(), true
}
