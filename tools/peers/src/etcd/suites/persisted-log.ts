// Converts the WAL of `etcd-raft` to the entries that etcd's robustness tests expect of etcd's.
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { decodeCommand } from '@tikv-client/etcd-server/internal';
import type { CommittedEntry } from '@tikv-client/raft-node';
import { proposalOf, readWal, SalvagedLog } from '@tikv-client/raft-node/internal';
import type { Disk } from '@tikv-client/runtime';
import protobuf from 'protobufjs';
import { keptSuffix } from './wal-hooks.js';

/** The JSON form of Go's `raftpb.HardState` and `raftpb.Entry`. `data` is base64, and empty unless it is a request. */
interface PersistedLog {
  readonly state: { readonly commit: number };
  readonly entries: readonly { readonly index: number; readonly term: number; readonly data: string }[];
}

/** Reads all entries of a member, including those before its snapshots. Throws if the WAL is damaged. */
export async function readPersistedLog(disk: Disk): Promise<PersistedLog> {
  const log = new SalvagedLog();
  for await (const part of readWal(withKeptSegments(disk))) {
    if (part.kind === 'hole') throw new Error(part.problem);
    log.add(part);
  }
  const entries = log.entries.map((entry) => ({
    index: Number(entry.index),
    term: Number(entry.term),
    data: Buffer.concat(proposalOf(entry).map(raftRequestOf)).toString('base64'),
  }));
  return { state: { commit: Number(log.commit) }, entries };
}

/** Encodes a command as etcd's `InternalRaftRequest`. Returns no bytes if the suite's model has no such request. */
export function raftRequestOf({ data, term }: Pick<CommittedEntry, 'data' | 'term'>): Uint8Array {
  const { kind, request } = decodeCommand(data);
  if (kind === 'put') return field(4, rpc.PutRequest.encode(request));
  if (kind === 'deleteRange') return field(5, rpc.DeleteRangeRequest.encode(request));
  if (kind === 'txn') return field(6, rpc.TxnRequest.encode(request));
  if (kind === 'compact') return field(7, rpc.CompactionRequest.encode(request));
  if (kind === 'leaseGrant') return field(8, rpc.LeaseGrantRequest.encode(request));
  // The store rejects an expiry that an earlier leader proposed.
  if (kind === 'leaseRevoke' || (kind === 'expireLease' && request.term === term)) {
    return field(9, rpc.LeaseRevokeRequest.encode(request));
  }
  return new Uint8Array();
}

function field(number: number, message: { finish(): Uint8Array }): Uint8Array {
  const lengthDelimited = 2;
  return protobuf.Writer.create()
    .uint32((number << 3) | lengthDelimited)
    .bytes(message.finish())
    .finish();
}

/** Shows the links that `KeepSegments` has made in place of the segments, which the member may have removed. */
function withKeptSegments(disk: Disk): Disk {
  const paths = new Set<string>();
  return {
    ...disk,
    async list(folder) {
      const names = await disk.list(folder);
      for (const name of names) paths.add(`${folder}/${name}`);
      return [...new Set(names.map((name) => name.replace(keptSuffix, '')))];
    },
    open: (path) => disk.open(paths.has(path + keptSuffix) ? path + keptSuffix : path),
  };
}
