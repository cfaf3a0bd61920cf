/** The suffix of a hard link to a WAL segment. A member ignores files of that name. */
export const keptSuffix = '.kept';

/** The environment variable with the command of `print-wal.ts`, one word per line. */
export const readerVariable = 'WAL_READER';

/** A file for the Go package `robustness/report`. It compiles only inside etcd's module. */
export const walHooks: string = String.raw`package report

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

func readOurWAL(dataDir string) (*raftpb.HardState, []*raftpb.Entry, error) {
	words := append(strings.Split(os.Getenv("${readerVariable}"), "\n"), dataDir)
	reader := exec.Command(words[0], words[1:]...)
	reader.Stderr = os.Stderr
	var log struct {
		State   *raftpb.HardState
		Entries []*raftpb.Entry
	}
	out, err := reader.Output()
	if err == nil {
		err = json.Unmarshal(out, &log)
	}
	return log.State, log.Entries, err
}

// KeepSegments links each segment before a snapshot can release it, because the checks replay the whole log.
func KeepSegments(ctx context.Context, dataDirs map[string]string) {
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		for _, dataDir := range dataDirs {
			segments, _ := filepath.Glob(filepath.Join(dataDir, "log", "*.log"))
			for _, segment := range segments {
				_ = os.Link(segment, segment+"${keptSuffix}")
			}
		}
	}
}
`;
