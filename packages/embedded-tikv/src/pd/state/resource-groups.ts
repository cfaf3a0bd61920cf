import { resource_manager } from '@tikv-client/kvproto';
import type { Release } from '../../version/release.js';
import type { MetaKv } from './meta-kv.js';
import { TokenSlots } from './token-slots.js';

/** A rejected resource group request. The message is PD's error text. */
export class ResourceGroupError extends Error {
  override readonly name = 'ResourceGroupError';
}

export const nullKeyspaceId = 0xffff_ffff;
const defaultGroupName = 'default';
const unlimited = 2_147_483_647n;
const highestPriority = 16;
const maxNameLength = 32;
const controllerConfigPath = 'resource_group/controller';

interface Group {
  settings: resource_manager.ResourceGroup;
  readonly slots: TokenSlots;
  readonly consumption: resource_manager.Consumption;
}

const noLimits: resource_manager.TokenLimitSettings = { fillRate: unlimited, burstLimit: -1n, maxTokens: 0 };

/**
 * The resource groups of every keyspace, with their token buckets. Settings are in PD's meta storage, where clients
 * watch them.
 */
export class ResourceGroups {
  readonly #meta: MetaKv;
  readonly #groups = new Map<string, Group>();
  readonly #release: Release;

  constructor(meta: MetaKv, release: Release) {
    this.#meta = meta;
    this.#release = release;
    if (!release.hasResourceControl) return;
    meta.put(Buffer.from(controllerConfigPath), Buffer.from(JSON.stringify({ 'request-unit': unitCosts(release) })));
    this.#find(nullKeyspaceId, defaultGroupName);
  }

  list(keyspaceId: number): resource_manager.ResourceGroup[] {
    this.#find(keyspaceId, defaultGroupName);
    const prefix = this.#pathOf(keyspaceId, '');
    return [...this.#groups]
      .filter(([path]) => path.startsWith(prefix))
      .map(([, group]) => shown(group))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  get(keyspaceId: number, name: string): resource_manager.ResourceGroup | undefined {
    const group = this.#find(keyspaceId, name);
    return group === undefined ? undefined : shown(group);
  }

  /** As `get`, but throws PD's error if the group does not exist. */
  getOrThrow(keyspaceId: number, name: string): resource_manager.ResourceGroup {
    if (!this.#release.hasResourceGroupErrorCodes && this.#find(keyspaceId, name) === undefined) {
      throw new ResourceGroupError('resource group not found');
    }
    return shown(this.#findOrThrow(keyspaceId, name));
  }

  /** Adds a group, replacing any with the same name. */
  add(settings: resource_manager.ResourceGroup): void {
    check(settings);
    const keyspaceId = keyspaceOf(settings.keyspaceId);
    this.#find(keyspaceId, defaultGroupName);
    this.#put(keyspaceId, settings.name, {
      settings: this.#stored(settings),
      slots: new TokenSlots(this.#limitsOf(settings)),
      consumption: resource_manager.Consumption.fromPartial({}),
    });
  }

  modify(settings: resource_manager.ResourceGroup): void {
    check(settings);
    const keyspaceId = keyspaceOf(settings.keyspaceId);
    const group = this.#findOrThrow(keyspaceId, settings.name);
    if (settings.rUSettings === undefined) {
      throw new ResourceGroupError('invalid resource group settings, RU mode should set RU settings');
    }
    group.settings = this.#stored(settings);
    group.slots.configure(this.#limitsOf(settings));
    this.#put(keyspaceId, settings.name, group);
  }

  delete(keyspaceId: number, name: string): void {
    if (name === defaultGroupName) {
      throw new ResourceGroupError('[PD:resourcemanager:ErrDeleteReservedGroup]cannot delete reserved group');
    }
    // A PD without resource group error codes reports success for a group that does not exist.
    if (this.#release.hasResourceGroupErrorCodes) this.#findOrThrow(keyspaceId, name);
    const path = this.#pathOf(keyspaceId, name);
    this.#groups.delete(path);
    this.#meta.delete(Buffer.from(path), new Uint8Array(0));
  }

  /**
   * Records a client's consumption and grants it more tokens. Returns undefined for an unknown group or background
   * work.
   */
  acquire(
    request: resource_manager.TokenBucketRequest,
    client: { readonly id: bigint; readonly periodMs: number },
    now: number,
  ): resource_manager.TokenBucketResponse | undefined {
    const keyspaceId = keyspaceOf(request.keyspaceId);
    const group = this.#find(keyspaceId, request.resourceGroupName);
    if (group === undefined) return undefined;
    if (request.consumptionSinceLastRequest !== undefined)
      addTo(group.consumption, request.consumptionSinceLastRequest);
    if (request.isBackground) return undefined;
    const items = request.request?.$case === 'ruItems' ? request.request.ruItems.requestRU : [];
    return resource_manager.TokenBucketResponse.fromPartial({
      resourceGroupName: request.resourceGroupName,
      keyspaceId: request.keyspaceId,
      grantedRUTokens: items.map(({ type, value }) => {
        const { tokens, trickleMs, burstLimit } = group.slots.request(client.id, value, client.periodMs, now);
        const grantedTokens = { settings: { burstLimit }, tokens };
        return { type, grantedTokens, trickleTimeMs: BigInt(trickleMs) };
      }),
    });
  }

  #find(keyspaceId: number, name: string): Group | undefined {
    const found = this.#groups.get(this.#pathOf(keyspaceId, name));
    if (found !== undefined || name !== defaultGroupName) return found;
    // The default group of a keyspace is created on first use.
    const group: Group = {
      settings: this.#stored(
        resource_manager.ResourceGroup.fromPartial({
          name: defaultGroupName,
          mode: resource_manager.GroupMode.RUMode,
          rUSettings: { rU: { settings: noLimits } },
          priority: highestPriority / 2,
          keyspaceId: { keyspace: { $case: 'value', value: keyspaceId } },
        }),
      ),
      slots: new TokenSlots(noLimits),
      consumption: resource_manager.Consumption.fromPartial({}),
    };
    this.#groups.set(this.#pathOf(keyspaceId, name), group);
    return group;
  }

  #findOrThrow(keyspaceId: number, name: string): Group {
    const group = this.#find(keyspaceId, name);
    if (group !== undefined) return group;
    // The resource manager knows a keyspace only once it has a group, whether or not the keyspace exists.
    throw new ResourceGroupError(
      this.#groups.has(this.#pathOf(keyspaceId, defaultGroupName))
        ? `[PD:resourcemanager:ErrGroupNotExists]the ${name} resource group does not exist`
        : `[PD:resourcemanager:ErrKeyspaceNotExists]the keyspace does not exist with id ${keyspaceId}`,
    );
  }

  #stored(settings: resource_manager.ResourceGroup): resource_manager.ResourceGroup {
    return this.#release.hasKeyspaceResourceGroups ? settings : { ...settings, keyspaceId: undefined };
  }

  #limitsOf({ rUSettings }: resource_manager.ResourceGroup): resource_manager.TokenLimitSettings {
    const limits = rUSettings?.rU?.settings ?? noLimits;
    return limits.burstLimit < 0n && !this.#release.hasModeratedBursts ? noLimits : limits;
  }

  /** The meta storage key of a group's settings. */
  #pathOf(keyspaceId: number, name: string): string {
    return keyspaceId === nullKeyspaceId || !this.#release.hasKeyspaceResourceGroups
      ? `resource_group/settings/${name}`
      : `resource_group/keyspace/settings/${keyspaceId}/${name}`;
  }

  #put(keyspaceId: number, name: string, group: Group): void {
    const path = this.#pathOf(keyspaceId, name);
    this.#groups.set(path, group);
    this.#meta.put(Buffer.from(path), resource_manager.ResourceGroup.encode(group.settings).finish());
  }
}

/** PD's default costs in request units, by their names in its configuration. */
function unitCosts({ hasBatchUnitCosts }: Release): Record<string, number> {
  return {
    'read-base-cost': hasBatchUnitCosts ? 1 / 8 : 1 / 4,
    'read-cost-per-byte': 1 / (64 * 1024),
    'write-base-cost': 1,
    'write-cost-per-byte': 1 / 1024,
    'read-cpu-ms-cost': 1 / 3,
    ...(hasBatchUnitCosts ? { 'read-per-batch-base-cost': 1 / 2, 'write-per-batch-base-cost': 1 } : {}),
  };
}

/** The keyspace id of a request, or the null keyspace if it has none. */
export function keyspaceOf(id: resource_manager.KeyspaceIDValue | undefined): number {
  return id?.keyspace?.$case === 'value' ? id.keyspace.value : nullKeyspaceId;
}

function check({ name, priority, mode }: resource_manager.ResourceGroup): void {
  const invalid = (what: string): ResourceGroupError =>
    new ResourceGroupError(`[PD:resourcemanager:ErrInvalidGroup]invalid group settings, please check ${what}`);
  if (name.length === 0 || name.length > maxNameLength) throw invalid('the group name');
  if (priority > highestPriority) throw invalid('the group priority');
  if (mode !== resource_manager.GroupMode.RUMode) throw invalid('the group mode');
}

function shown({ settings, consumption }: Group): resource_manager.ResourceGroup {
  return { ...settings, RUStats: { ...consumption } };
}

function addTo(sum: resource_manager.Consumption, more: resource_manager.Consumption): void {
  const fields = sum as unknown as Record<string, number | bigint>;
  for (const [name, value] of Object.entries(more) as [string, number | bigint][]) {
    const before = fields[name];
    fields[name] = typeof value === 'bigint' ? (before as bigint) + value : (before as number) + value;
  }
}
