import type { Random } from '@tikv-client/runtime';
import { BinaryReader, BinaryWriter } from '@tikv-client/wire';
import { EtcdStoreError } from './store-error.js';

/**
 * The head: the metadata row that holds a store's counters. Every committed batch of commands and every takeover by a
 * new sequencer rewrites this row, so TiKV's conflict detection serializes them.
 */
export interface Head {
  readonly clusterId: bigint;
  /** Counts takeovers. Clients see it as the Raft term. */
  readonly epoch: bigint;
  /** Counts the writes of the head. Clients see it as the Raft index. */
  readonly batch: number;
  readonly revision: number;
  /** The revision of the last compaction, or −1. */
  readonly compactRevision: number;
  /** The number of live keys. */
  readonly keyCount: number;
  /** The total size of the live keys' records (encoded `mvccpb.KeyValue` messages), in bytes. */
  readonly bytes: number;
}

/** A committed head. A TiKV snapshot at `readTs` is exactly the store that it describes. */
export interface Position extends Head {
  readonly readTs: bigint;
}

/** The owner row. It names the front end that is the sequencer, or that may become the sequencer without waiting. */
export interface Owner {
  /** 0 if any front end may take over. */
  readonly memberId: bigint;
  /** Empty after a handover, until the next takeover. */
  readonly peerUrl: string;
  /** Random bytes of this epoch. A front end presents them to show that it can read the store, or a copy of it. */
  readonly secret: Uint8Array;
}

const magic = Buffer.from('etcd-tikv');
const formatVersion = 1;

export function encodeHead(head: Head): Uint8Array {
  const writer = new BinaryWriter().uint32(formatVersion).fixed64(head.clusterId).uint64(head.epoch);
  for (const number of [head.batch, head.revision, head.compactRevision, head.keyCount, head.bytes]) {
    writer.sint64(BigInt(number));
  }
  return Buffer.concat([magic, writer.finish()]);
}

/** @throws EtcdStoreError `not-a-store` or `newer-format` */
export function decodeHead(bytes: Uint8Array): Head {
  if (bytes.length <= magic.length || !magic.equals(bytes.subarray(0, magic.length))) {
    throw new EtcdStoreError('not-a-store', "the store's prefix holds other data; choose another store name");
  }
  const reader = new BinaryReader(bytes.subarray(magic.length));
  const version = reader.uint32();
  if (version !== formatVersion) {
    const problem = `the store has format ${version}, and this release reads format ${formatVersion}`;
    throw new EtcdStoreError('newer-format', `${problem}; upgrade etcd-tikv`);
  }
  const number = (): number => Number(reader.sint64());
  return {
    clusterId: reader.fixed64(),
    epoch: reader.uint64(),
    batch: number(),
    revision: number(),
    compactRevision: number(),
    keyCount: number(),
    bytes: number(),
  };
}

export function encodeOwner({ memberId, peerUrl, secret }: Owner): Uint8Array {
  return new BinaryWriter().fixed64(memberId).string(peerUrl).bytes(secret).finish();
}

export function decodeOwner(bytes: Uint8Array): Owner {
  const reader = new BinaryReader(bytes);
  return { memberId: reader.fixed64(), peerUrl: reader.string(), secret: reader.bytes() };
}

/** Returns a random, nonzero cluster or member ID. */
export function randomId(random: Random): bigint {
  return Buffer.from(random.bytes(8)).readBigUInt64BE() || 1n;
}

/** Returns the head of a store without keys, with a new cluster ID. */
export function emptyHead(random: Random): Head {
  return { clusterId: randomId(random), epoch: 0n, batch: 0, revision: 1, compactRevision: -1, keyCount: 0, bytes: 0 };
}
