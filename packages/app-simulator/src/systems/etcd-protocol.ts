import { kvMethods, leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb, Method } from '@tikv-client/etcd-proto';
import type { AppRequest, Protocol } from '../run/system.js';
import { showBytes, showList, showPair } from '../story/show.js';
import type { Outcome } from '../story/story.js';

type Description = Omit<AppRequest, 'outcome'>;

const read = (text: string): Description => ({ access: 'read', text });
const write = (text: string): Description => ({ access: 'write', text });
const background = (description: Description): Description => ({ ...description, mayBeBackground: true });
const done = (text = 'ok'): Outcome => ({ text, ok: true });

/** The methods that an application's calls use, by path. */
const describers = new Map([
  row(kvMethods.Range, describeRange, (response) => done(showFound(response))),
  row(kvMethods.Put, (request) => write(`put ${showPair(request)}`)),
  row(
    kvMethods.DeleteRange,
    (request) => write(`delete ${showRange(request)}`),
    ({ deleted }) => done(`${deleted} deleted`),
  ),
  row(kvMethods.Txn, describeTxn, txnOutcome),
  row(kvMethods.Compact, ({ revision }) => write(`compact to revision ${revision}`)),
  row(leaseMethods.LeaseGrant, ({ TTL }) => ({ ...write(`grant a lease of ${TTL} s`), leaseMs: Number(TTL) * 1000 })),
  row(leaseMethods.LeaseRevoke, ({ ID }) => background(write(`revoke lease ${ID.toString(16)}`))),
  row(watchMethods.Watch, describeWatch),
]);

export const etcdProtocol: Protocol = {
  requests: (path, message) => describers.get(path)?.(message) ?? [],
  // Watch is the only stream among them.
  responses: (_path, body) => (watchMethods.Watch.response.decode(body).created ? [{ body }] : []),
};

function row<Req, Res>(
  method: Method<Req, Res>,
  describe: (request: Req) => Description | undefined,
  outcome: (response: Res) => Outcome = () => done(),
): [string, (message: Uint8Array) => AppRequest[]] {
  const describer = (message: Uint8Array): AppRequest[] => {
    const description = describe(method.request.decode(message));
    if (description === undefined) return [];
    return [{ ...description, outcome: (response) => outcome(method.response.decode(response)) }];
  };
  return [method.path, describer];
}

function describeRange(request: etcdserverpb.RangeRequest): Description | undefined {
  const range = showRange(request);
  // The client reads the key `health` to check a member.
  if (range === 'health') return undefined;
  // A watch on a lagging member checks its revision by reading one key without its value.
  return {
    ...read(`get ${range}`),
    mayBeBackground: request.keysOnly && request.rangeEnd.length === 0,
    isScan: request.limit > 0n,
  };
}

function describeWatch({ requestUnion }: etcdserverpb.WatchRequest): Description | undefined {
  if (requestUnion?.$case !== 'createRequest') return undefined;
  const range = showRange(requestUnion.createRequest);
  // The client identifies a member by its rejection of an empty range with this start.
  return range === 'from \\x02' ? undefined : background(read(`watch ${range}`));
}

function describeTxn({ compare, success, failure }: etcdserverpb.TxnRequest): Description {
  const condition = compare.length === 0 ? '' : `if ${showList(compare, showRange)} then `;
  const otherwise = failure.every(isRead) ? '' : ` else ${showList(failure, showOperation)}`;
  const text = `txn ${condition}${showList(success, showOperation)}${otherwise}`;
  return [...success, ...failure].every(isRead) ? read(text) : write(text);
}

function txnOutcome({ succeeded, responses }: etcdserverpb.TxnResponse): Outcome {
  if (!succeeded) return { text: 'comparison failed', ok: false };
  const found = responses.flatMap(({ response }) =>
    response?.$case === 'responseRange' ? [response.responseRange] : [],
  );
  return found.length === 0 ? done() : done(showList(found, showFound));
}

function isRead({ request }: etcdserverpb.RequestOp): boolean {
  return request?.$case === 'requestRange';
}

function showOperation({ request }: etcdserverpb.RequestOp): string {
  if (request?.$case === 'requestRange') return `get ${showRange(request.requestRange)}`;
  if (request?.$case === 'requestPut') return `put ${showPair(request.requestPut)}`;
  if (request?.$case === 'requestDeleteRange') return `delete ${showRange(request.requestDeleteRange)}`;
  return 'a nested txn';
}

function showRange({ key, rangeEnd }: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array }): string {
  return rangeEnd.length === 0 ? showBytes(key) : `from ${showBytes(key)}`;
}

function showFound({ kvs, count }: etcdserverpb.RangeResponse): string {
  return kvs.length === 0 && count > 0n ? `no key returned (${count} in the range)` : showList(kvs, showPair);
}
