import { resource_manager } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { releases } from '../../version/release.js';
import { MetaKv } from './meta-kv.js';
import { ResourceGroups, nullKeyspaceId } from './resource-groups.js';
import { TokenSlots } from './token-slots.js';

const periodMs = 5000;

function group(name: string, fillRate: bigint, more: object = {}): resource_manager.ResourceGroup {
  const settings = { fillRate, burstLimit: fillRate };
  return resource_manager.ResourceGroup.fromPartial({
    name,
    mode: resource_manager.GroupMode.RUMode,
    rUSettings: { rU: { settings } },
    ...more,
  });
}

function tokenRequest(name: string, value: number, more: object = {}): resource_manager.TokenBucketRequest {
  return resource_manager.TokenBucketRequest.fromPartial({
    resourceGroupName: name,
    request: { $case: 'ruItems', ruItems: { requestRU: [{ value }] } },
    ...more,
  });
}

describe('ResourceGroups', () => {
  test('every keyspace has a permanent default group; other groups can be added, modified, deleted and watched', () => {
    const meta = new MetaKv();
    const seen: string[] = [];
    meta.watch(Buffer.from('resource_group/settings'), Buffer.from('resource_group/settingt'), 0n, (events) => {
      for (const { type, kv } of events) seen.push(`${type} ${Buffer.from(kv.key).toString()}`);
    });
    const groups = new ResourceGroups(meta, releases.main);
    groups.add(group('web', 100n));
    groups.add(group('web', 7n, { keyspaceId: { keyspace: { $case: 'value', value: 3 } } }));
    expect(groups.list(nullKeyspaceId).map(({ name }) => name)).toEqual(['default', 'web']);
    groups.modify(group('web', 200n, { priority: 3 }));
    expect(groups.get(nullKeyspaceId, 'web')).toMatchObject({
      priority: 3,
      rUSettings: { rU: { settings: { fillRate: 200n } } },
    });
    expect(groups.get(3, 'web')?.rUSettings?.rU?.settings?.fillRate).toBe(7n);
    groups.delete(nullKeyspaceId, 'web');
    expect(groups.get(nullKeyspaceId, 'web')).toBeUndefined();
    expect(seen).toEqual(['put', 'put', 'delete'].map((type) => `${type} resource_group/settings/web`));
    expect(() => groups.delete(nullKeyspaceId, 'default')).toThrow('cannot delete reserved group');
    expect(() => groups.modify(group('web', 1n))).toThrow('the web resource group does not exist');
    expect(() => groups.add(group('x'.repeat(33), 1n))).toThrow('please check the group name');
    expect(() => groups.add(group('x', 1n, { priority: 17 }))).toThrow('please check the group priority');
  });

  test('PD main reports ErrKeyspaceNotExists until a keyspace has a group; PD 8.5 ignores the keyspace and has other errors', () => {
    const inKeyspace = group('web', 1n, { keyspaceId: { keyspace: { $case: 'value', value: 3 } } });
    const main = new ResourceGroups(new MetaKv(), releases.main);
    for (const call of [() => main.modify(inKeyspace), () => main.getOrThrow(3, 'web'), () => main.delete(3, 'web')]) {
      expect(call).toThrow('ErrKeyspaceNotExists');
    }
    main.list(3);
    expect(() => main.getOrThrow(3, 'web')).toThrow('ErrGroupNotExists');
    const released = new ResourceGroups(new MetaKv(), releases['8.5']);
    expect(() => released.getOrThrow(3, 'web')).toThrow(/^resource group not found$/);
    expect(() => released.modify(inKeyspace)).toThrow('ErrGroupNotExists');
    expect(() => released.delete(3, 'web')).not.toThrow();
    released.add(inKeyspace);
    expect(released.getOrThrow(nullKeyspaceId, 'web').keyspaceId).toBeUndefined();
  });

  test('PD 8.5 treats a burst limit of -2 (moderated) as unlimited, and PD main does not', () => {
    const moderated = group('web', 1n, { rUSettings: { rU: { settings: { fillRate: 1n, burstLimit: -2n } } } });
    const limits = [releases['8.5'], releases.main].map((release) => {
      const groups = new ResourceGroups(new MetaKv(), release);
      groups.add(moderated);
      const granted = groups.acquire(tokenRequest('web', 1e6), { id: 1n, periodMs }, 0)?.grantedRUTokens[0];
      return granted?.grantedTokens?.tokens === 1e6 ? 'unlimited' : 'limited';
    });
    expect(limits).toEqual(['unlimited', 'limited']);
  });

  test('consumption is accumulated; background work is counted but granted no tokens', () => {
    const groups = new ResourceGroups(new MetaKv(), releases.main);
    const client = { id: 1n, periodMs };
    const consumptionSinceLastRequest = resource_manager.Consumption.fromPartial({
      rRU: 2,
      readCrossAzTrafficBytes: 5n,
    });
    const granted = groups.acquire(tokenRequest('default', 12, { consumptionSinceLastRequest }), client, 0);
    expect(granted?.grantedRUTokens[0]?.grantedTokens?.tokens).toBe(12);
    const background = tokenRequest('default', 12, { consumptionSinceLastRequest, isBackground: true });
    expect(groups.acquire(background, client, 0)).toBeUndefined();
    expect(groups.acquire(tokenRequest('nobody', 1), client, 0)).toBeUndefined();
    expect(groups.get(nullKeyspaceId, 'default')?.RUStats).toMatchObject({ rRU: 4, readCrossAzTrafficBytes: 10n });
  });
});

describe('TokenSlots', () => {
  const limited = { fillRate: 100n, burstLimit: 100n };

  test('accumulated tokens are granted immediately up to the burst limit, and further ones at the fill rate', () => {
    const slots = new TokenSlots(limited);
    // PD's initial tokens, so that the first client does not have to wait.
    expect(slots.request(1n, 5000, periodMs, 0)).toEqual({ tokens: 5000, trickleMs: 0, burstLimit: 100n });
    expect(slots.request(1n, 100, periodMs, 10_000)).toEqual({ tokens: 100, trickleMs: 0, burstLimit: 100n });
    expect(slots.request(1n, 10_000, periodMs, 10_000)).toEqual({ tokens: 500, trickleMs: periodMs, burstLimit: 100n });
  });

  test('over minutes no client exceeds the fill rate, however much it requests', () => {
    const slots = new TokenSlots(limited);
    slots.request(1n, 1, periodMs, 0);
    let granted = 0;
    for (let now = periodMs; now <= 120 * periodMs; now += periodMs) {
      granted += slots.request(1n, 1_000_000, periodMs, now).tokens;
    }
    expect(granted / (120 * (periodMs / 1000))).toBeCloseTo(100, 0);
  });

  test('clients share the fill rate; a client that requests no tokens leaves its share to the others', () => {
    const slots = new TokenSlots(limited);
    const both = (now: number): number[] => [1n, 2n].map((id) => slots.request(id, 1e6, periodMs, now).tokens);
    both(0);
    for (let now = periodMs; now < 10 * periodMs; now += periodMs) both(now);
    expect(both(10 * periodMs)).toEqual([250, 250]);
    expect(slots.request(2n, 0, periodMs, 11 * periodMs).tokens).toBe(0);
    slots.request(1n, 1e6, periodMs, 11 * periodMs);
    expect(slots.request(1n, 1e6, periodMs, 12 * periodMs).tokens).toBe(500);
  });

  test('without a burst limit everything is granted; new settings cancel old debts', () => {
    const slots = new TokenSlots({ fillRate: 1n, burstLimit: -1n });
    expect(slots.request(1n, 1e9, periodMs, 0)).toEqual({ tokens: 1e9, trickleMs: 0, burstLimit: -1n });
    slots.configure(limited);
    slots.request(1n, 1, periodMs, 0);
    slots.request(1n, 1e9, periodMs, 1);
    slots.configure({ fillRate: 1000n, burstLimit: 1000n });
    expect(slots.request(1n, 1000, periodMs, 1001)).toEqual({ tokens: 1000, trickleMs: 0, burstLimit: 1000n });
  });
});
