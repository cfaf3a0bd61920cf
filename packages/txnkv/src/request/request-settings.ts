import { types } from 'node:util';
import { copyBytes } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import { areInterceptors, interceptorsWanted } from '@tikv-client/region-request';
import type { ContextFields, RpcInterceptor, SendOptions } from '@tikv-client/region-request';
import type { TxnRequester } from './txn-requester.js';

/** Options for all requests of a transaction or snapshot, except those that resolve other transactions' locks. */
export interface RequestSettings {
  /** Scheduling priority in the stores: `'low'`, `'normal'` or `'high'`. @default 'normal' */
  readonly priority?: 'low' | 'normal' | 'high' | undefined;
  /** The resource group of the requests. @default the client's */
  readonly resourceGroup?: string | undefined;
  /** An opaque tag under which the stores account for the requests. @default none */
  readonly resourceGroupTag?: Uint8Array | undefined;
  /** Interceptors that wrap each attempt, inside the client's interceptors. The first is outermost. @default none */
  readonly interceptors?: readonly RpcInterceptor[] | undefined;
  /**
   * Further fields of each request's `Context`. `resourceControlContext.overridePriority` may be at most 16, because
   * more crashes a store.
   * @default none
   */
  readonly context?: ContextFields | undefined;
}

const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;
const checks: Readonly<Record<keyof RequestSettings, readonly [wanted: string, (value: unknown) => boolean]>> = {
  priority: ['one of low, normal, high', (value) => typeof value === 'string' && Object.hasOwn(priorities, value)],
  resourceGroup: ['a name', (value) => typeof value === 'string' && value !== ''],
  resourceGroupTag: ['a Uint8Array', (value) => types.isUint8Array(value)],
  interceptors: [interceptorsWanted, areInterceptors],
  context: ['an object', isObject],
};
export const requestSettingNames: readonly string[] = Object.keys(checks);

const priorities = { low: kvrpcpb.CommandPri.Low, normal: kvrpcpb.CommandPri.Normal, high: kvrpcpb.CommandPri.High };

export function checkRequestSettings(settings: RequestSettings): void {
  for (const [name, [wanted, isRight]] of Object.entries(checks)) {
    const value: unknown = settings[name as keyof RequestSettings];
    if (value === undefined || isRight(value)) continue;
    throw new InvalidArgumentError(name, wanted, typeof value === 'string' ? value : typeof value);
  }
  // From TiKV 7.2 on, a store's scheduler panics on a priority outside 0 to 16. 0 means the resource group's priority.
  const override = settings.context?.resourceControlContext?.overridePriority ?? 0n;
  if (!(override >= 0n && override <= 16n)) {
    throw InvalidArgumentError.of('context.resourceControlContext.overridePriority', 'from 0 to 16', override);
  }
}

/** Returns the components with a requester that applies the settings, or unchanged if there are none. */
export function withRequestSettings<Components extends { readonly requester: TxnRequester }>(
  components: Components,
  settings: RequestSettings,
): Components {
  const { priority, resourceGroup, resourceGroupTag, interceptors = [] } = settings;
  // Fast path: few transactions have any settings.
  const names = priority ?? resourceGroup ?? resourceGroupTag ?? settings.context;
  if (names === undefined && interceptors.length === 0) return components;
  const context = contextOf(settings);
  if (Object.keys(context).length === 0 && interceptors.length === 0) return components;
  return { ...components, requester: requesterWith(components.requester, context, interceptors) };
}

function contextOf({ priority, resourceGroup, resourceGroupTag, context }: RequestSettings): ContextFields {
  return {
    ...context,
    ...(priority === undefined || priority === 'normal' ? {} : { priority: priorities[priority] }),
    ...(resourceGroupTag === undefined ? {} : { resourceGroupTag: copyBytes(resourceGroupTag) }),
    ...(resourceGroup === undefined
      ? {}
      : { resourceControlContext: kvrpcpb.ResourceControlContext.fromPartial({ resourceGroupName: resourceGroup }) }),
  };
}

/** Combines interceptors, the first outermost. Their names need not be unique. */
function layered(layers: readonly (RpcInterceptor | undefined)[]): RpcInterceptor {
  return {
    name: 'transaction',
    intercept: async (call, next) =>
      layers.reduceRight<typeof next>(
        (inner, layer) => (layer === undefined ? inner : async (passed) => layer.intercept(passed, inner)),
        next,
      )(call),
  };
}

function requesterWith(
  inner: TxnRequester,
  context: ContextFields,
  interceptors: readonly RpcInterceptor[],
): TxnRequester {
  const more = <Options extends SendOptions>(options: Options): Options => ({
    ...options,
    context: { ...context, ...options.context },
    interceptors: layered([...interceptors, options.interceptors]),
  });
  return {
    cache: inner.cache,
    send: async (command, request, options, read) => inner.send(command, request, more(options), read),
    start: (command, request, options, read, resolve, reject) =>
      inner.start(command, request, more(options), read, resolve, reject),
    sendToRegion: async (command, request, options, read) => inner.sendToRegion(command, request, more(options), read),
    sendShards: async (job) => inner.sendShards(job),
  };
}
