import type { Awaitable } from '@tikv-client/engine';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { StoredResponse, StoredTxn } from '../store/apply/stored-response.js';
import { continueWith } from '../store/continue-with.js';
import { run } from '../store/coroutine.js';
import type { Coroutine } from '../store/coroutine.js';
import { recordsIn, TurnBudget } from '../store/work-in-turns.js';
import type { NextTurn } from '../store/work-in-turns.js';
import { BackwardWriter } from './backward-writer.js';
import { maxNumberBytes } from './encode-fields.js';
import { maxHeaderBytes } from './encode-header.js';

/**
 * Encodes a response whose key-values are still in their stored form (records: encoded `mvccpb.KeyValue` messages).
 * Each record is copied once and never decoded. A large response is encoded in chunks, awaiting `nextTurn` between
 * them.
 */
export function encodeResponse(stored: StoredResponse, nextTurn: NextTurn): Awaitable<Uint8Array> {
  const out = new BackwardWriter(maxBytesOf(stored));
  return continueWith(writeResponse(out, stored, new TurnBudget(nextTurn)), () => out.finish());
}

/** Writes the fields last to first, as `BackwardWriter` requires. */
function writeResponse(out: BackwardWriter, stored: StoredResponse, budget: TurnBudget): Awaitable<void> {
  const { kind, response } = stored;
  switch (kind) {
    case 'range':
      out.number(4, response.count);
      out.number(3, response.more ? 1 : 0);
      return continueWith(writeRecords(out, 2, response.records, budget), () => out.header(response.header));
    case 'put':
      if (response.prevKv !== undefined) out.raw(rpc.PutResponse.encode(response).finish());
      else out.header(response.header!);
      return undefined;
    case 'deleteRange':
      return continueWith(writeRecords(out, 3, response.records, budget), () => {
        out.number(2, response.deleted);
        out.header(response.header);
      });
    case 'txn':
      return run(writeTxn(out, response, budget));
  }
}

function* writeTxn(out: BackwardWriter, txn: StoredTxn, budget: TurnBudget): Coroutine<void> {
  for (let place = txn.responses.length - 1; place >= 0; place -= 1) {
    const operation = txn.responses[place]!;
    const end = out.position;
    const writing = writeResponse(out, operation, budget);
    if (writing instanceof Promise) yield writing;
    out.wrap(operationFields[operation.kind], end);
    out.wrap(3, end);
  }
  out.number(2, txn.succeeded ? 1 : 0);
  out.header(txn.header);
}

/** The field numbers of `ResponseOp`. */
const operationFields = { range: 1, put: 2, deleteRange: 3, txn: 4 } as const;

/** Writes the first `count` records. */
function writeRecords(
  out: BackwardWriter,
  field: number,
  records: readonly Uint8Array[],
  budget: TurnBudget,
  count = records.length,
): Awaitable<void> {
  for (let left = count - 1; left >= 0; left -= 1) {
    const record = records[left]!;
    out.bytes(field, record);
    const turn = budget.spend(recordsIn(record.length));
    if (turn !== undefined) return turn.then(() => writeRecords(out, field, records, budget, left));
  }
  return undefined;
}

/** The maximum size of a `KeyValue` field, excluding its key and value. */
const maxKeyValueOverhead = 80;

/** Returns an upper bound of a response's encoded size. */
function maxBytesOf(stored: StoredResponse): number {
  let maxBytes = maxHeaderBytes + 2 * maxNumberBytes;
  switch (stored.kind) {
    case 'put': {
      const { prevKv } = stored.response;
      if (prevKv !== undefined) maxBytes += maxKeyValueOverhead + prevKv.key.length + prevKv.value.length;
      break;
    }
    case 'txn':
      for (const operation of stored.response.responses) maxBytes += 2 * maxNumberBytes + maxBytesOf(operation);
      break;
    default:
      for (const { length } of stored.response.records) maxBytes += maxNumberBytes + length;
  }
  return maxBytes;
}
