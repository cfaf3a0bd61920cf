import type { Awaitable } from '@tikv-client/engine';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Command } from '../command.js';
import { continueWith } from '../continue-with.js';
import { Refusal } from '../etcd-errors.js';
import { headerAt } from '../mvcc/range-read.js';
import type { RecordReader } from '../mvcc/record-store.js';
import { commitWrite } from './command-handler.js';
import type { ApplyContext, CommandHandlers } from './command-handler.js';
import type { Footprint, IsExternal } from './footprint.js';
import * as operations from './key-operations.js';
import { deleteKeys, runTxn } from './txn.js';
import type { TxnWork } from './txn.js';

/** The commands of the KV service. */
export const keyCommands: CommandHandlers<'put' | 'deleteRange' | 'txn' | 'compact'> = {
  put: {
    footprint: ({ request }, footprint) => footprint.addPut(request),
    apply: applyPut,
  },
  deleteRange: {
    footprint: ({ request }, footprint) => footprint.addRange(request),
    apply({ request, caller }, context) {
      context.state.permission.whenApplied.deleteRange(caller, request);
      return write(context, (work) => deleteKeys(work, request));
    },
  },
  txn: {
    footprint: ({ request }, footprint, isExternal) => addTxn(footprint, request, isExternal),
    apply({ request, caller }, context) {
      context.state.permission.whenApplied.txn(caller, request);
      return write(context, (work) => runTxn(work, request));
    },
  },
  compact: {
    // It only sets the compact revision. The backend removes the history afterwards.
    footprint: () => undefined,
    apply({ request: { revision } }, { state: { keys }, events }) {
      if (revision <= BigInt(keys.compactRevision)) throw new Refusal('compacted');
      if (revision > BigInt(keys.revision)) throw new Refusal('future-revision');
      const before = keys.compactRevision;
      keys.compactRevision = Number(revision);
      events.compacted(keys.compactRevision, before);
      return { header: headerAt(keys.revision) };
    },
  },
};

/** Avoids `write` and its closures, because most commands are puts that need no read. */
function applyPut({ caller, request }: Command<'put'>, context: ApplyContext): Awaitable<object> {
  const { keys, permission } = context.state;
  permission.whenApplied.put(caller, request);
  operations.checkPut(keys, request);
  const read = keys.records.prefetch(operations.recordsOfPut(keys, request));
  return read instanceof Promise
    ? read.then((late) => putPrefetched(context, late, request))
    : putPrefetched(context, read, request);
}

function putPrefetched(context: ApplyContext, read: RecordReader, request: rpc.PutRequest): object {
  const { keys } = context.state;
  const txn = keys.begin();
  return commitWrite(context, txn, operations.put(keys, read, txn, request));
}

function write(context: ApplyContext, run: (work: TxnWork) => Awaitable<object>): Awaitable<object> {
  const { state, position, budget } = context;
  const { isAwaited = true } = position;
  const txn = state.keys.begin();
  const running = run({ store: state.keys, write: txn, budget, isAwaited, readElsewhere: state.readElsewhere });
  return continueWith(running, (response) => commitWrite(context, txn, response));
}

function addTxn(footprint: Footprint, txn: rpc.TxnRequest, isExternal: IsExternal): void {
  for (const compare of txn.compare) footprint.addRange(compare);
  for (const { request } of [...txn.success, ...txn.failure]) {
    switch (request?.$case) {
      case 'requestRange':
        if (!isExternal(request.requestRange)) footprint.addRange(request.requestRange);
        break;
      case 'requestPut':
        footprint.addPut(request.requestPut);
        break;
      case 'requestDeleteRange':
        footprint.addRange(request.requestDeleteRange);
        break;
      case 'requestTxn':
        addTxn(footprint, request.requestTxn, isExternal);
        break;
      case undefined:
        break;
    }
  }
}
