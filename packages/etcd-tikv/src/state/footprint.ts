import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { keyRange, keyToString } from '@tikv-client/etcd-server/internal';
import type { Command, KeyString } from '@tikv-client/etcd-server/internal';
import type { Span } from '../read/key-view.js';

/** Everything that a command can read or change. For a transaction, it covers both branches. */
export interface Footprint {
  readonly keys: KeyString[];
  readonly spans: Span[];
  /** The keys that it may put, each with its lease or 0. */
  readonly puts: { readonly key: KeyString; readonly lease: bigint }[];
  /** The leases that it names. */
  readonly leases: bigint[];
  /** The leases whose keys it needs. */
  readonly leasesWithKeys: bigint[];
}

/** Selects the ranges of a transaction that are read directly from TiKV, and so need not be loaded. */
export type IsExternal = (request: rpc.RangeRequest) => boolean;

export function emptyFootprint(): Footprint {
  return { keys: [], spans: [], puts: [], leases: [], leasesWithKeys: [] };
}

export function footprintOf({ kind, request }: Command, isExternal: IsExternal): Footprint {
  const footprint = emptyFootprint();
  switch (kind) {
    case 'put':
      addPut(footprint, request);
      break;
    case 'deleteRange':
      addRange(footprint, request);
      break;
    case 'txn':
      addTxn(footprint, request, isExternal);
      break;
    case 'leaseGrant':
      footprint.leases.push(request.ID);
      break;
    case 'leaseRevoke':
    case 'expireLease':
      footprint.leases.push(request.ID);
      footprint.leasesWithKeys.push(request.ID);
      break;
    case 'leaseCheckpoint':
      for (const { ID } of request.checkpoints) footprint.leases.push(ID);
      break;
    default:
      // The head and the small tables are always at hand.
      break;
  }
  return footprint;
}

function addPut({ keys, puts, leases }: Footprint, request: rpc.PutRequest): void {
  const key = keyToString(request.key);
  keys.push(key);
  puts.push({ key, lease: request.lease });
  if (request.lease !== 0n) leases.push(request.lease);
}

function addRange({ keys, spans }: Footprint, { key, rangeEnd }: Pick<rpc.RangeRequest, 'key' | 'rangeEnd'>): void {
  const range = keyRange(key, rangeEnd);
  if (range.single) keys.push(range.start);
  else spans.push(range);
}

function addTxn(footprint: Footprint, txn: rpc.TxnRequest, isExternal: IsExternal): void {
  for (const compare of txn.compare) addRange(footprint, compare);
  for (const { request } of [...txn.success, ...txn.failure]) {
    switch (request?.$case) {
      case 'requestRange':
        if (!isExternal(request.requestRange)) addRange(footprint, request.requestRange);
        break;
      case 'requestPut':
        addPut(footprint, request.requestPut);
        break;
      case 'requestDeleteRange':
        addRange(footprint, request.requestDeleteRange);
        break;
      case 'requestTxn':
        addTxn(footprint, request.requestTxn, isExternal);
        break;
      case undefined:
        break;
    }
  }
}
