import { keyspaceMethods, metaStorageMethods, pdMethods } from '@tikv-client/kvproto';
import type { pdpb } from '@tikv-client/kvproto';
import { StatusCode } from '@tikv-client/transport';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { key } from '../regions.js';
import { bootstrap, testClusterId, startPd } from './fixture.js';
import type { RunningPd } from './fixture.js';

const header = { clusterId: testClusterId };
const notLeaderStatus = { code: StatusCode.UNAVAILABLE, message: 'not leader' };
const compose = (ts: pdpb.Timestamp | undefined) => ((ts?.physical ?? 0n) << 18n) | (ts?.logical ?? 0n);

describe('a PD of three members', () => {
  let running: RunningPd;
  beforeEach(async () => {
    running = await startPd(3);
    bootstrap(running.pd);
  });
  afterEach(() => running.close());

  const leaderSeenBy = async (member: number) =>
    (await running.call(pdMethods.GetMembers, {}, { member })).leader?.name;

  test('every member names the leader; followers reject leader-only methods', async () => {
    for (const member of [0, 1, 2]) {
      expect(await leaderSeenBy(member)).toBe('pd-0');
    }
    const member = 1;
    await expect(running.call(pdMethods.AllocID, { header }, { member })).rejects.toMatchObject(notLeaderStatus);
    await expect(running.call(pdMethods.GetGCState, { header }, { member })).rejects.toMatchObject(notLeaderStatus);
    await expect(
      running.call(keyspaceMethods.LoadKeyspace, { header, name: 'DEFAULT' }, { member }),
    ).rejects.toMatchObject(notLeaderStatus);
    await expect(running.call(metaStorageMethods.Get, { key: key(1) }, { member })).rejects.toMatchObject(
      notLeaderStatus,
    );
    await expect(running.stream(pdMethods.Tso, member).roundTrip({ header, count: 1 })).rejects.toMatchObject({
      code: StatusCode.UNKNOWN,
      message: expect.stringContaining('is not leader'),
    });
    // The role is checked before the cluster id.
    await expect(running.call(pdMethods.AllocID, { header: { clusterId: 1n } }, { member })).rejects.toMatchObject(
      notLeaderStatus,
    );
  });

  test('a follower serves regions and stores if the caller allows it, and forwards on request', async () => {
    const member = 2;
    const fields = { header, regionKey: key(1) };
    await expect(running.call(pdMethods.GetRegion, fields, { member })).rejects.toMatchObject({
      code: StatusCode.UNAVAILABLE,
      message: 'not leader and follower handling not allowed',
    });
    // Go clients send this metadata key with an empty value.
    const allowed = [['pd-allow-follower-handle', '']] as const;
    expect((await running.call(pdMethods.GetRegion, fields, { member, metadata: allowed })).region?.id).toBe(4n);
    const unknown = await running.call(
      pdMethods.GetRegionByID,
      { header, regionId: 99n },
      { member, metadata: allowed },
    );
    expect(unknown.header?.error).toEqual({ type: 6, message: 'region not found' });
    const forwarded = [['pd-forwarded-host', `http://${running.pd.endpoints[0]}`]] as const;
    expect((await running.call(pdMethods.AllocID, { header }, { member, metadata: forwarded })).id).toBe(1000n);
    expect(
      (await running.stream(pdMethods.QueryRegion, member).roundTrip({ header, ids: [4n] })).regionsById.size,
    ).toBe(1);
  });

  test('timestamps keep increasing across a leader change', async () => {
    let highest = 0n;
    for (const leader of [0, 1, 2, 0]) {
      running.pd.transferLeader(`pd-${leader}`);
      const tso = running.stream(pdMethods.Tso, leader);
      for (let round = 0; round < 5; round += 1) {
        const { timestamp } = await tso.roundTrip({ header, count: 7 });
        expect(compose(timestamp) - 6n).toBeGreaterThan(highest);
        highest = compose(timestamp);
      }
      tso.end();
    }
  });

  test('an open stream fails once its member is no longer the leader', async () => {
    const tso = running.stream(pdMethods.Tso, 0);
    await tso.roundTrip({ header, count: 1 });
    running.pd.transferLeader('pd-1');
    await expect(tso.roundTrip({ header, count: 1 })).rejects.toMatchObject({ code: StatusCode.UNKNOWN });
  });

  test('without a leader, members still respond and name no leader', async () => {
    running.pd.setLeaderless(true);
    expect(await leaderSeenBy(0)).toBeUndefined();
    await expect(running.call(pdMethods.AllocID, { header })).rejects.toMatchObject(notLeaderStatus);
    const query = await running.stream(pdMethods.QueryRegion).roundTrip({ header, ids: [4n] });
    expect(query.header?.error?.type).toBe(6);
    running.pd.setLeaderless(false);
    expect(await leaderSeenBy(2)).toBe('pd-0');
  });

  test('a stopped member closes its port and loses leadership, and restarts at the same address', async () => {
    const before = [...running.pd.endpoints];
    await running.pd.stopMember(0);
    await running.pd.stopMember(0);
    expect(await leaderSeenBy(1)).toBe('pd-1');
    await expect(running.call(pdMethods.GetMembers, {})).rejects.toMatchObject({ code: StatusCode.UNAVAILABLE });
    await running.pd.stopMember(1);
    expect(await leaderSeenBy(2)).toBeUndefined();
    await running.pd.startMember(0);
    expect(running.pd.endpoints).toEqual(before);
    expect(await leaderSeenBy(2)).toBe('pd-0');
    // The test's channel reconnects after a backoff, so use a separate connection.
    expect((await fetch(`http://${before[0]}/pd/api/v1/ping`)).status).toBe(200);
  });

  test('a TSO that has stepped back repeats earlier timestamps', async () => {
    const tso = running.stream(pdMethods.Tso);
    const before = compose((await tso.roundTrip({ header, count: 1 })).timestamp);
    running.pd.stepBackTso(5000);
    expect(compose((await tso.roundTrip({ header, count: 1 })).timestamp)).toBeLessThan(before);
    tso.end();
  });
});

describe('addresses', () => {
  test('starting PD on an address in use fails with EADDRINUSE', async () => {
    const running = await startPd();
    try {
      const { createPlacementDriver } = await import('../../src/pd/placement-driver.js');
      const { createGrpcListener } = await import('@tikv-client/transport');
      const { SeededRandom, silentLogger, systemClock } = await import('@tikv-client/runtime');
      const deps = {
        clock: systemClock,
        random: new SeededRandom(1),
        logger: silentLogger,
        listener: createGrpcListener(),
        operator: { splitRegions: () => Promise.reject(new Error('unused')), transferLeader: () => false },
      };
      const addresses = ['127.0.0.1:0', running.pd.endpoints[0] ?? ''];
      const options = { clusterId: 1n, pds: 2, addresses, firstFreeId: 1n, apiVersion: 1 as const, maxReplicas: 1 };
      await expect(createPlacementDriver(options, deps)).rejects.toThrow('EADDRINUSE');
    } finally {
      await running.close();
    }
  });
});
