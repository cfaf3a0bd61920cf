import { kvMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import type { LogFields } from '@tikv-client/runtime';
import { numberFields } from '@tikv-client/wire';

/**
 * Returns etcd's log fields for a slow request: counts, sizes and keys. Values appear only as their size. A count is -1
 * if the method has none, or if a message cannot be decoded. It never throws, so that logging cannot change a response.
 */
export function requestStats(path: string, request: Uint8Array, response: Uint8Array | undefined): LogFields {
  const [requestCount, responseCount, content] = countsIfReadable(path, request, response);
  return {
    'response type': path,
    'request count': requestCount,
    'request size': request.length,
    'response count': responseCount,
    'response size': response?.length ?? 0,
    'request content': content,
  };
}

type Counts = readonly [requestCount: number, responseCount: number, content: string];

const noCounts: Counts = [-1, -1, ''];

function countsIfReadable(path: string, request: Uint8Array, response: Uint8Array | undefined): Counts {
  try {
    return countsOf(path, request, response);
  } catch {
    return noCounts;
  }
}

function countsOf(path: string, request: Uint8Array, response: Uint8Array | undefined): Counts {
  const { Range, Put, DeleteRange, Txn } = kvMethods;
  switch (path) {
    case Range.path:
      return [0, numberAt(4, response), rangeText(Range.request.decode(request))];
    case Put.path:
      return [1, 0, putText(Put.request.decode(request))];
    case DeleteRange.path:
      return [0, numberAt(2, response), rangeText(DeleteRange.request.decode(request))];
    case Txn.path: {
      const { compare, success, failure } = Txn.request.decode(request);
      const compared = compare.map((one) => `compare:<${rangeText(one)}> `).join('');
      const content = `${compared}success:<${stepsText(success)}> failure:<${stepsText(failure)}>`;
      return [(numberAt(2, response) === 1 ? success : failure).length, 0, content];
    }
    default:
      return noCounts;
  }
}

/**
 * Reads `count`, `deleted` or `succeeded` from a response without decoding the rest. Decoding a million keys would
 * block the event loop.
 */
function numberAt(field: number, response: Uint8Array | undefined): number {
  return response === undefined ? 0 : Number(numberFields(response, field)[field - 1]);
}

function stepsText(steps: readonly etcdserverpb.RequestOp[]): string {
  return steps.map(({ request }) => (request === undefined ? '' : stepText(request))).join(' ');
}

function stepText(step: NonNullable<etcdserverpb.RequestOp['request']>): string {
  switch (step.$case) {
    case 'requestRange':
      return `request_range:<${rangeText(step.requestRange)}>`;
    case 'requestPut':
      return `request_put:<${putText(step.requestPut)}>`;
    case 'requestDeleteRange':
      return `request_delete_range:<${rangeText(step.requestDeleteRange)}>`;
    case 'requestTxn':
      return `request_txn:<success:<${stepsText(step.requestTxn.success)}> failure:<${stepsText(step.requestTxn.failure)}>>`;
  }
}

function rangeText({ key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): string {
  return rangeEnd.length === 0 ? `key:${quoted(key)}` : `key:${quoted(key)} range_end:${quoted(rangeEnd)}`;
}

function putText({ key, value }: { readonly key: Uint8Array; readonly value: Uint8Array }): string {
  return `key:${quoted(key)} value_size:${value.length}`;
}

/** Quotes a key byte by byte, because it need not be text. */
function quoted(key: Uint8Array): string {
  return JSON.stringify(Buffer.from(key).toString('latin1'));
}
