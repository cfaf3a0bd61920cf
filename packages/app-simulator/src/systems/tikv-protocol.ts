import { encodeBytes, keyspacePrefixLength } from '@tikv-client/codec';
import {
  commandByBatchTag,
  commandByPath,
  commands,
  decodeBatchRequest,
  decodeBatchResponse,
  kvrpcpb,
} from '@tikv-client/kvproto';
import type { AnyCommand, errorpb } from '@tikv-client/kvproto';
import type { AppRequest, Protocol } from '../run/system.js';
import { showBytes, showList, showPair } from '../story/show.js';
import type { Outcome } from '../story/story.js';

/** The commands that an application's calls send, with their names in a story. */
const verbs: Readonly<Record<string, string>> = {
  KvGet: 'get',
  KvBatchGet: 'get',
  KvBufferBatchGet: 'get',
  KvScan: 'scan',
  KvPessimisticLock: 'lock',
  KvPrewrite: 'prewrite',
  KvFlush: 'flush',
  KvCommit: 'commit',
  KvDeleteRange: 'deleteRange',
  RawGet: 'raw.get',
  RawBatchGet: 'raw.get',
  RawGetKeyTTL: 'raw.ttl',
  RawScan: 'raw.scan',
  RawBatchScan: 'raw.scan',
  RawChecksum: 'raw.checksum',
  RawPut: 'raw.put',
  RawBatchPut: 'raw.put',
  RawDelete: 'raw.delete',
  RawBatchDelete: 'raw.delete',
  RawDeleteRange: 'raw.deleteRange',
  RawCompareAndSwap: 'raw.compareAndSwap',
} satisfies Partial<Record<keyof typeof commands, string>>;

/** The client commits secondary keys and flushes pipelined writes in the background. */
const backgroundCommands = new Set<string>(['KvCommit', 'KvFlush']);

interface Entry {
  readonly key: Uint8Array;
  readonly value?: Uint8Array | undefined;
  readonly op?: kvrpcpb.Op;
}

/** The fields that those commands' requests have in common. */
interface RequestFields extends Partial<Entry> {
  readonly context?: kvrpcpb.Context;
  readonly keys?: readonly Uint8Array[];
  readonly mutations?: readonly Entry[];
  readonly pairs?: readonly Entry[];
  readonly ranges?: readonly kvrpcpb.KeyRange[];
  readonly startKey?: Uint8Array;
  readonly tryOnePc?: boolean;
}

interface ResponseFields {
  readonly regionError?: errorpb.Error;
  readonly error?: kvrpcpb.KeyError | string;
  readonly errors?: readonly kvrpcpb.KeyError[];
  readonly notFound?: boolean;
  readonly value?: Uint8Array;
  readonly pairs?: readonly kvrpcpb.KvPair[];
  readonly kvs?: readonly kvrpcpb.KvPair[];
  readonly succeed?: boolean;
  readonly onePcCommitTs?: bigint;
}

export const tikvProtocol: Protocol = {
  requests(path, message) {
    if (path !== commands.BatchCommands.path) return describe(commandByPath(path), message);
    const requests: AppRequest[] = [];
    decodeBatchRequest(message, (id, tag, body) => void requests.push(...describe(commandByBatchTag(tag), body, id)));
    return requests;
  },
  responses(_path, message) {
    const responses: { id: unknown; body: Uint8Array }[] = [];
    decodeBatchResponse(message, (id, _tag, body) => void responses.push({ id, body }));
    return responses;
  },
};

function describe(command: AnyCommand | undefined, body: Uint8Array, id?: unknown): AppRequest[] {
  const verb = command && verbs[command.name];
  if (command === undefined || verb === undefined) return [];
  const request: RequestFields = command.request.decode(body);
  const isV2 = request.context?.apiVersion === kvrpcpb.APIVersion.V2;
  const entries = entriesOf(request);
  // The client probes the API version with a request that has no key.
  if (entries.length === 0) return [];
  const show = ({ key, value = new Uint8Array(), op }: Entry): string => {
    const pair = showPair({ key: isV2 ? key.subarray(keyspacePrefixLength) : key, value });
    return op === kvrpcpb.Op.Del ? `delete ${pair}` : pair;
  };
  const from = request.startKey === undefined ? '' : 'from ';
  return [
    {
      id,
      access: command.access,
      isScan: verb.endsWith('scan'),
      mayBeBackground: backgroundCommands.has(command.name),
      text: `${request.tryOnePc === true ? 'commit' : verb} ${from}${showList(entries, show)}`,
      regionKeys: () =>
        entries.map(({ key }) => (isV2 || command.family === 'txn' ? encodeBytes(key) : Uint8Array.from(key))),
      outcome: (response) => outcomeOf(request, command.response.decode(response), show),
    },
  ];
}

function entriesOf({
  mutations,
  pairs,
  keys,
  ranges,
  startKey,
  key = startKey,
  value,
}: RequestFields): readonly Entry[] {
  if (key !== undefined) return [{ key, value }];
  return mutations ?? pairs ?? (keys ?? ranges?.map((range) => range.startKey) ?? []).map((one) => ({ key: one }));
}

function outcomeOf(request: RequestFields, response: ResponseFields, show: (entry: Entry) => string): Outcome {
  const pairs = response.pairs ?? response.kvs;
  const error =
    response.regionError ?? response.errors?.[0] ?? response.error ?? pairs?.find((pair) => pair.error)?.error;
  if (error !== undefined && error !== '') return { text: nameOf(error), ok: false };
  if (response.succeed === false) return { text: 'not swapped', ok: false };
  if (response.notFound === true) return { text: 'nothing', ok: true };
  if (response.value !== undefined) return { text: showBytes(response.value), ok: true };
  if (pairs !== undefined) return { text: showList(pairs, show), ok: true };
  return { text: request.tryOnePc === true && response.onePcCommitTs === 0n ? 'only prewritten' : 'ok', ok: true };
}

/** Names an error by the field that has its details, such as `conflict` or `notLeader`. */
function nameOf(error: kvrpcpb.KeyError | errorpb.Error | string): string {
  if (typeof error === 'string') return error;
  return Object.entries(error).find(([, detail]) => typeof detail === 'object')?.[0] ?? 'rejected';
}
