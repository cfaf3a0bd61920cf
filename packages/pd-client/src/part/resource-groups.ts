import { InvalidArgumentError, PdError, checkNames } from '@tikv-client/errors';
import { metaStorageMethods, resourceManagerMethods as methods, resource_manager } from '@tikv-client/kvproto';
import type { Method, meta_storagepb } from '@tikv-client/kvproto';
import { checkPathName } from '../call/path-names.js';
import type { PdCaller, PdFields, RunningLimits, WithHeader } from '../call/pd-caller.js';
import type {
  PdCallOptions,
  RequestUnitCosts,
  ResourceGroup,
  ResourceGroupScope,
  ResourceGroups,
  TokenClient,
  TokenGrant,
  TokenRequest,
} from '../pd-client.js';

const nullKeyspaceId = 0xffff_ffff;
const maxUnits = 2_147_483_647;
const highestPriority = 16;
/** The key of PD's resource control configuration. */
const configPath = 'resource_group/controller';
const costNames = {
  read: 'read-base-cost',
  readBatch: 'read-per-batch-base-cost',
  readByte: 'read-cost-per-byte',
  write: 'write-base-cost',
  writeBatch: 'write-per-batch-base-cost',
  writeByte: 'write-cost-per-byte',
  workMs: 'read-cpu-ms-cost',
} as const satisfies Record<keyof RequestUnitCosts, string>;
const groupNames: Readonly<Record<keyof ResourceGroup, true>> = {
  name: true,
  unitsPerSecond: true,
  burstable: true,
  priority: true,
  backgroundJobs: true,
};
const bursts = { no: undefined, moderated: -2n, unlimited: -1n } as const;

/** Manages resource groups, and acquires their tokens. */
export class ResourceGroupCalls implements ResourceGroups {
  readonly #caller: PdCaller;

  constructor(caller: PdCaller) {
    this.#caller = caller;
  }

  async list(scope?: ResourceGroupScope, options?: PdCallOptions): Promise<ResourceGroup[]> {
    const fields = { keyspaceId: scopeOf(scope) };
    const { groups } = await this.#within(options, async (limits) =>
      this.#call(methods.ListResourceGroups, fields, limits),
    );
    return groups.map(groupOf);
  }

  async get(name: string, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<ResourceGroup | undefined> {
    const fields = { resourceGroupName: named(name), keyspaceId: scopeOf(scope) };
    return this.#within(options, async (limits) => this.#find(fields, limits));
  }

  async put(group: ResourceGroup, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<void> {
    const fields = { group: { ...settingsOf(group), keyspaceId: scopeOf(scope) } };
    await this.#within(options, async (limits) => {
      try {
        // Adding an existing group would reset its token bucket.
        await this.#call(methods.ModifyResourceGroup, fields, limits);
      } catch (error) {
        if (!isNotFound(error)) throw error;
        await this.#call(methods.AddResourceGroup, fields, limits);
      }
    });
  }

  async remove(name: string, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<void> {
    const fields = { resourceGroupName: named(name), keyspaceId: scopeOf(scope) };
    await this.#within(options, async (limits) => {
      // Releases up to 8.5 report success for the deletion of a missing group.
      if ((await this.#find(fields, limits)) === undefined) {
        throw new PdError({ kind: 'entryNotFound', message: `the ${name} resource group does not exist` });
      }
      await this.#call(methods.DeleteResourceGroup, fields, limits);
    });
  }

  async acquireTokens(
    requests: readonly TokenRequest[],
    client: TokenClient,
    options?: PdCallOptions,
  ): Promise<TokenGrant[]> {
    for (const [index, request] of requests.entries()) checkAmounts(`requests[${index}]`, request);
    const fields = {
      requests: requests.map(({ group, units, used }) => ({
        resourceGroupName: group,
        request: { $case: 'ruItems' as const, ruItems: { requestRU: [{ value: units }] } },
        consumptionSinceLastRequest: used,
        keyspaceId: keyspaceOf(client),
      })),
      targetRequestPeriodMs: BigInt(client.periodMs),
      clientUniqueId: client.clientId,
    };
    const { responses } = await this.#within(options, async (limits) =>
      this.#call(methods.AcquireTokenBuckets, fields, limits),
    );
    return responses.flatMap(({ resourceGroupName, grantedRUTokens: [granted] }) =>
      granted === undefined ? [] : [grantOf(resourceGroupName, granted)],
    );
  }

  async unitCosts(options?: PdCallOptions): Promise<RequestUnitCosts> {
    const method = metaStorageMethods.Get as Method<meta_storagepb.GetRequest, meta_storagepb.GetResponse & WithHeader>;
    const fields = { key: new TextEncoder().encode(configPath) };
    const { kvs } = await this.#within(options, async (limits) => this.#caller.callWithin(method, fields, limits));
    return costsOf(kvs[0]?.value);
  }

  async #find(
    fields: PdFields<resource_manager.GetResourceGroupRequest>,
    limits: RunningLimits,
  ): Promise<ResourceGroup | undefined> {
    try {
      const { group } = await this.#call(methods.GetResourceGroup, fields, limits);
      return group === undefined ? undefined : groupOf(group);
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  /** Runs the requests of one call under one deadline, and explains the error of a PD that has no resource control. */
  async #within<T>(options: PdCallOptions | undefined, work: (limits: RunningLimits) => Promise<T>): Promise<T> {
    try {
      return await this.#caller.within(options, work);
    } catch (cause) {
      if (!(cause instanceof PdError) || cause.kind !== 'unimplemented') throw cause;
      const message =
        'resource groups are not supported: upgrade to PD 7.1 or newer, or create the client without resourceControl';
      throw new PdError({ kind: 'unimplemented', message, endpoint: cause.endpoint }, { cause });
    }
  }

  /** This service reports errors in its own field, instead of in PD's header. */
  async #call<Req, Res extends { readonly error: resource_manager.Error | undefined }>(
    method: Method<Req, Res>,
    fields: PdFields<Req>,
    limits: RunningLimits,
  ): Promise<Res> {
    const response = await this.#caller.callWithin(method as Method<Req, Res & WithHeader>, fields, limits);
    if (response.error !== undefined) throw new PdError({ kind: 'unknown', message: response.error.message });
    return response;
  }
}

function isNotFound(error: unknown): boolean {
  return error instanceof PdError && error.kind === 'entryNotFound';
}

type KeyspaceValue = { keyspace: { $case: 'value'; value: number } };

function keyspaceOf({ keyspaceId = nullKeyspaceId }: ResourceGroupScope): KeyspaceValue {
  return { keyspace: { $case: 'value', value: keyspaceId } };
}

function scopeOf(scope: ResourceGroupScope = {}): KeyspaceValue {
  checkNames(scope, { keyspaceId: true }, 'scope');
  return keyspaceOf(scope);
}

function named(name: unknown): string {
  if (typeof name !== 'string' || name === '')
    throw InvalidArgumentError.of('name', 'the name of a resource group', name);
  checkPathName('name', name);
  return name;
}

function settingsOf(group: ResourceGroup): resource_manager.ResourceGroup {
  checkNames(group, groupNames, 'group');
  const { name, unitsPerSecond, burstable = 'no', priority = highestPriority / 2, backgroundJobs } = group;
  whole('group.unitsPerSecond', unitsPerSecond, maxUnits);
  whole('group.priority', priority, highestPriority);
  if (!Object.hasOwn(bursts, burstable)) {
    throw InvalidArgumentError.of('group.burstable', `one of ${Object.keys(bursts).join(', ')}`, burstable);
  }
  const fillRate = BigInt(unitsPerSecond);
  return resource_manager.ResourceGroup.fromPartial({
    name: named(name),
    mode: resource_manager.GroupMode.RUMode,
    rUSettings: { rU: { settings: { fillRate, burstLimit: bursts[burstable] ?? fillRate } } },
    priority,
    ...(backgroundJobs === undefined ? {} : { backgroundSettings: { jobTypes: [...backgroundJobs] } }),
  });
}

/**
 * PD adds these amounts, and the CPU time outside the SQL layer, to Prometheus counters. A negative amount makes a
 * counter panic, and not every release checks for one.
 */
function checkAmounts(field: string, { units, used }: TokenRequest): void {
  const amounts = Object.entries({ ...used }).map(([name, value]) => [`used.${name}`, value] as const);
  for (const [name, value] of [['units', units] as const, ...amounts]) {
    if (typeof value === 'number' && !(Number.isFinite(value) && value >= 0))
      throw InvalidArgumentError.of(`${field}.${name}`, 'a finite number of at least 0', value);
  }
  if (used.sqlLayerCpuTimeMs > used.totalCpuTimeMs)
    throw InvalidArgumentError.of(`${field}.used.sqlLayerCpuTimeMs`, 'at most totalCpuTimeMs', used.sqlLayerCpuTimeMs);
}

function whole(name: string, value: unknown, max: number): void {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max) return;
  throw InvalidArgumentError.of(name, `an integer from 1 to ${max}`, value);
}

function groupOf({ name, priority, rUSettings, backgroundSettings }: resource_manager.ResourceGroup): ResourceGroup {
  const { fillRate = 0n, burstLimit = 0n } = rUSettings?.rU?.settings ?? {};
  return {
    name,
    unitsPerSecond: Number(fillRate),
    burstable: burstLimit === -1n ? 'unlimited' : burstLimit === -2n ? 'moderated' : 'no',
    priority,
    backgroundJobs: [...(backgroundSettings?.jobTypes ?? [])],
  };
}

/** Parses the prices in PD's configuration, ignoring any that is not a number of at least 0. */
function costsOf(config: Uint8Array | undefined): RequestUnitCosts {
  if (config === undefined) return {};
  let text: unknown;
  try {
    text = JSON.parse(new TextDecoder().decode(config));
  } catch (cause) {
    throw new PdError({ kind: 'malformedResponse', message: `${configPath} is not valid JSON` }, { cause });
  }
  const costs = (text as { readonly 'request-unit'?: Readonly<Record<string, unknown>> } | null)?.['request-unit'];
  const found = Object.entries(costNames).map(([name, its]) => [name, costs?.[its]] as const);
  return Object.fromEntries(found.filter(([, cost]) => typeof cost === 'number' && cost >= 0));
}

function grantOf(group: string, { grantedTokens, trickleTimeMs }: resource_manager.GrantedRUTokenBucket): TokenGrant {
  return {
    group,
    units: grantedTokens?.tokens ?? 0,
    overMs: Number(trickleTimeMs),
    isLimited: (grantedTokens?.settings?.burstLimit ?? 0n) >= 0n,
  };
}
