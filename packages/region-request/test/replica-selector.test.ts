import { describe, expect, test } from 'vitest';
import { Journey } from './access-path.js';

/** The leader, the request, the replies that it gets, and the outcome (see `Journey.send`). */
type Row = readonly [leader: number, request: string, replies: string, outcome: string];

function perform(rows: readonly Row[]): void {
  test.each(rows)('store %i leads, %s: %s', async (leader, request, replies, outcome) => {
    const journey = new Journey({ leader });
    expect(await journey.send(request, replies)).toBe(outcome);
  });
}

// Two differences from client-go: the leader never gets a stale read, and a silent first replica costs no backoff.
const file = 'client-go: internal/locate/replica_selector_test.go';

describe(`${file} > TestReplicaReadAccessPathByCase, TestReplicaReadAccessPathByCaseUsingAsyncAPI`, () => {
  perform([
    [1, 'stale', 'notReady busy', '1 2r 3r | served'],
    [1, 'stale at=2', 'notReady', '2s 1 | served'],
    [1, 'stale at=2', 'notReady busy', '2s 1 2s | served'],
    [1, 'stale at=2 hurried', 'notReady leads2', '2s 1 2 | served'],
    [1, 'stale at=2 hurried', 'silent leads2', '2s 1 3s | served'],
    [1, 'leader hurried', 'silent', '1 2r | served'],
    [1, 'leader hurried', 'leads3 silent', '1 3 2r | served'],
    [1, 'write hurried', 'leads3 silent', '1 3 2 | tikvRPC*1 | served'],
    [1, 'leader hurried', 'notLeader silent leads2', '1 2 3 | regionScheduling*1 | regroup'],
    [1, 'stale hurried', 'silent busy busy', '1 2s 3s | tikvServerBusy*1 | regroup'],
    [1, 'mixed hurried', 'busy busy silent', '1 2r 3r | tikvServerBusy*1 | regroup'],
    [1, 'stale at=3', 'busy busy', '3s 1 2s | served'],
    [1, 'stale at=2', 'notReady busy busy busy', '2s 1 2s 3s | tikvServerBusy*1 | regroup!'],
    [2, 'stale', 'notReady busy busy', '1s 2 3s 1s | served'],
    [2, 'stale', 'notReady busy busy busy', '1s 2 3s 1s | tikvServerBusy*1 | regroup!'],
    [1, 'mixed at=2 hurried', 'silent busy', '2r 1 3r | served'],
    [1, 'stale hurried', 'busy busy10ms', '1 2s 3s | served'],
    [3, 'mixed', 'busy busy busy', '1r 2r 3 | tikvServerBusy*1 | regroup!'],
    [3, 'preferLeader', 'busy busy busy', '3 1r 2r | tikvServerBusy*1 | regroup!'],
    [3, 'preferLeader at=2', 'busy busy busy', '2r 3 1r | tikvServerBusy*1 | regroup!'],
  ]);
});

describe(`${file} > TestReplicaReadAccessPathByCase2, TestReplicaReadAccessPathByCase2UsingAsyncAPI`, () => {
  perform([
    [1, 'mixed at=2 hurried', 'silent diskFull notPrepared', '2r 1 3r | tikvDiskFull*1 | flashbackNotPrepared'],
    [1, 'leader hurried', 'notLeader leads3 silent', '1 2 3 | regionScheduling*1 | regroup'],
    [1, 'stale at=3', 'notReady notLeader', '3s 1 3r | regionScheduling*1 | served'],
    [1, 'mixed at=2 hurried', 'flashback', '2r 1 | served'],
    [1, 'stale at=1 hurried', 'notReady busy', '1 2r 3r | served'],
    [
      1,
      'write',
      'silent notLeader leads2 busy silent',
      '1 2 3 2 2 | regionScheduling*1 | tikvRPC*2 | tikvServerBusy*1 | regroup!',
    ],
    [1, 'stale', 'silent notInitialized silent', '1 2s 3s | regionNotInitialized*1 | tikvRPC*1 | regroup'],
    [2, 'mixed at=3 hurried', 'silent busy', '3r 2 1r | served'],
  ]);
});

describe(`${file} > TestReplicaReadAccessPathByBasicCase, TestReplicaReadAccessPathByBasicCaseUsingAsyncAPI`, () => {
  const paths: readonly (readonly [request: string, again: string, afterBusy: string])[] = [
    ['leader', '1 1', '1 1'],
    ['write', '1 1', '1 1'],
    ['follower', '2r 3r', '2r 3r'],
    ['mixed', '1 2r', '1 2r'],
    ['preferLeader', '1 2r', '1 2r'],
    ['stale', '1 2r', '1 2s'],
  ];
  const pauses: Readonly<Record<string, string>> = {
    staleCommand: '',
    maxTs: 'maxTsNotSynced*1 | ',
    merging: 'regionScheduling*1 | ',
    readIndex: 'regionScheduling*1 | ',
    notInitialized: 'regionNotInitialized*1 | ',
    diskFull: 'tikvDiskFull*1 | ',
  };
  const ends: Readonly<Record<string, string>> = {
    otherKey: 'regroup!',
    epoch: 'regroup!',
    otherStore: 'regroup!',
    tooLarge: 'raftEntryTooLarge',
    recovery: 'regionRecoveryInProgress*1 | regroup!',
    notPrepared: 'flashbackNotPrepared',
    witness: 'isWitness*1 | regroup!',
    otherPeer: 'regroup!',
    buckets: 'regroup',
  };
  test.each(paths)('%s', async (request, again, afterBusy) => {
    const seeksLeader = ['leader', 'write'].includes(request);
    const first = again.split(' ')[0] ?? '';
    const afterPause = seeksLeader ? 'tikvServerBusy*1 | served' : 'served';
    const wanted: Record<string, string> = {
      busy: `${afterBusy} | ${afterPause}`,
      busy10ms: `${afterBusy} | ${afterPause}`,
      // A follower may not have the region yet, so the leader is tried. Other requests look the region up again.
      gone: request === 'follower' ? '2r 1 | served!' : `${first} | regroup!`,
    };
    for (const [error, pause] of Object.entries(pauses)) wanted[error] = `${again} | ${pause}served`;
    for (const [error, end] of Object.entries(ends)) wanted[error] = `${first} | ${end}`;
    for (const [error, outcome] of Object.entries(wanted)) {
      expect(`${error}: ${await new Journey().send(request, error)}`).toBe(`${error}: ${outcome}`);
    }
  });
});

describe(`${file} > TestReplicaReadAccessPathByLeaderCase, TestReplicaReadAccessPathByLeaderCaseUsingAsyncAPI`, () => {
  perform([
    [1, 'leader', '', '1 | served'],
    [1, 'leader', 'busy10ms busy', '1 1 1 | tikvServerBusy*2 | served'],
    [1, 'leader', Array<string>(11).fill('busy').join(' '), '1 1 2 3 1 1 1 1 1 1 1 1 | tikvServerBusy*11 | served'],
    [1, 'leader', 'notLeader', '1 2 | regionScheduling*1 | served'],
    [1, 'leader', 'notLeader notLeader', '1 2 3 | regionScheduling*2 | served'],
    [1, 'leader', 'notLeader notLeader notLeader', '1 2 3 | regionScheduling*3 | regroup!'],
    [1, 'leader', 'leads3', '1 3 | served'],
    [1, 'leader', 'leads3 busy', '1 3 3 | tikvServerBusy*1 | served'],
    [1, 'leader', 'silent', '1 2 | tikvRPC*1 | served'],
    [1, 'leader', 'silent leads1 leads1', '1 2 3 | tikvRPC*1 | regroup!'],
    [1, 'leader', 'silent busy busy', '1 2 3 | tikvRPC*1 | tikvServerBusy*1 | regroup!'],
  ]);

  test('a replica that served a write or a leader read becomes the cached leader', async () => {
    const journey = new Journey();
    expect(await journey.send('leader', 'notLeader')).toBe('1 2 | regionScheduling*1 | served');
    expect(await journey.send('leader', 'leads3')).toBe('2 3 | served');
    expect(await journey.send('leader', 'busy')).toBe('3 3 | tikvServerBusy*1 | served');
  });
});

describe(`${file} > TestReplicaReadAccessPathByFollowerCase, TestReplicaReadAccessPathByFollowerCaseUsingAsyncAPI`, () => {
  perform([
    [1, 'follower', '', '2r | served'],
    [1, 'follower', 'busy10ms busy', '2r 3r 1 | served'],
    [1, 'follower', 'busy busy10ms busy', '2r 3r 1 | tikvServerBusy*1 | regroup!'],
    [1, 'follower', 'silent busy', '2r 3r 1 | served'],
    [1, 'follower hurried', 'silent busy', '2r 3r 1 | served'],
  ]);
});

describe(`${file} > TestReplicaReadAccessPathByMixedAndPreferLeaderCase, TestReplicaReadAccessPathByMixedAndPreferLeaderCaseUsingAsyncAPI`, () => {
  perform([
    ...['mixed', 'preferLeader'].flatMap((request): Row[] => [
      [1, request, '', '1 | served'],
      [1, request, 'busy10ms staleCommand busy', '1 2r 3r | tikvServerBusy*1 | regroup!'],
      [1, request, 'busy gone', '1 2r | regroup!'],
      [1, request, 'silent busy', '1 2r 3r | tikvRPC*1 | served'],
      [1, `${request} hurried`, 'silent busy', '1 2r 3r | served'],
    ]),
    [1, 'mixed at=2', 'silent busy', '2r 1 3r | served'],
    [3, 'preferLeader', 'silent busy', '3 1r 2r | tikvRPC*1 | served'],
    [3, 'preferLeader at=2', 'silent busy', '2r 3 1r | served'],
  ]);

  test('a leader on a store that was busy is avoided by the reads that follow', async () => {
    const journey = new Journey();
    expect(await journey.send('preferLeader', 'busy')).toBe('1 2r | served');
    expect(await journey.send('preferLeader', 'busy busy busy')).toBe('2r 3r 1 | tikvServerBusy*1 | regroup!');
  });

  test('a follower on a store that was busy is skipped, even if the leader was busy too', async () => {
    const journey = new Journey();
    expect(await journey.send('preferLeader', 'busy busy')).toBe('1 2r 3r | served');
    expect(await journey.send('preferLeader', 'busy busy busy')).toBe('3r 1 | tikvServerBusy*1 | regroup!');
  });
});

describe(`${file} > TestReplicaReadAccessPathByTryIdleReplicaCase`, () => {
  perform([
    [1, 'write busy=10', 'busy10ms', '1 1 | tikvServerBusy*1 | served'],
    [1, 'leader busy=10', 'busy10ms busy10ms', '1 2r 3r | served'],
    [1, 'leader busy=10', 'busy10ms busy10ms busy10ms', '1 2r 3r 1 | tikvServerBusy*1 | served'],
    [
      1,
      'leader busy=10',
      'notLeader leads3 busy10ms notLeader',
      '1 2 3 3 | regionScheduling*2 | tikvServerBusy*1 | regroup!',
    ],
    [
      1,
      'leader busy=10',
      'notLeader leads3 busy10ms busy',
      '1 2 3 3 3 | regionScheduling*1 | tikvServerBusy*2 | served',
    ],
  ]);

  test('the threshold is sent to the stores until all exceed it', async () => {
    const journey = new Journey();
    await journey.send('leader busy=10', 'busy10ms busy10ms busy10ms');
    expect(journey.cluster.seen.map(({ context }) => context.busyThresholdMs)).toEqual([10, 10, 10, 0]);
  });
});

// Here the second busy response sends the request to a follower immediately. The leader's backoff is deferred until the
// request returns to it.
describe(`${file} > TestReplicaSelectorLeaderBusyProbe`, () => {
  perform([
    [1, 'leader', 'busy', '1 1 | tikvServerBusy*1 | served'],
    [1, 'leader', 'busy busy', '1 1 2 | tikvServerBusy*1 | served'],
    [1, 'leader', 'busy busy leads3', '1 1 2 3 | tikvServerBusy*1 | served'],
    [1, 'leader', 'busy busy leads1 busy busy', '1 1 2 1 1 1 | tikvServerBusy*4 | served'],
    [1, 'leader', 'busy busy notLeader', '1 1 2 3 | regionScheduling*1 | tikvServerBusy*1 | served'],
    [1, 'leader', 'busy leads2 busy busy', '1 1 2 2 3 | tikvServerBusy*2 | served'],
    [1, 'leader', 'busy busy10ms busy', '1 1 1 2 | tikvServerBusy*2 | served'],
    [1, 'leader', 'busy busy notLeader notLeader', '1 1 2 3 1 | regionScheduling*2 | tikvServerBusy*2 | served'],
    [1, 'stale', 'busy busy', '1 2s 3s | served'],
    [1, 'follower', 'busy busy', '2r 3r 1 | served'],
  ]);
});

describe(`${file} > TestReplicaReadAccessPathByFlashbackInProgressCase`, () => {
  perform([
    [1, 'leader hurried', 'flashback', '1 | flashbackInProgress'],
    [1, 'leader hurried', 'silent flashback flashback', '1 2r 3r | regroup'],
    [1, 'mixed', 'flashback', '1 | flashbackInProgress'],
    [1, 'mixed hurried', 'silent flashback flashback', '1 2r 3r | regroup'],
  ]);
});

describe(`${file} > TestReplicaReadAccessPathByProxyCase`, () => {
  test.each<readonly [request: string, replies: string, outcome: string]>([
    ['leader', 'silent', '1 2>1 | tikvRPC*1 | served'],
    ['leader', 'silent silent silent', '1 2>1 3>1 | tikvRPC*3 | regroup!'],
    ['leader', 'silent leads2 silent busy', '1 2>1 2 3>2 | tikvRPC*2 | tikvServerBusy*1 | regroup!'],
    ['leader', 'silent busy10ms busy10ms', '1 2>1 3>1 | tikvRPC*1 | tikvServerBusy*2 | regroup!'],
    ['write', 'notLeader', '1 2 | regionScheduling*1 | served'],
    ['write', 'silent notLeader', '1 2>1 3 | regionScheduling*1 | tikvRPC*1 | served'],
    ['write', 'leads2 silent notLeader', '1 2 3>2 | regionScheduling*1 | tikvRPC*1 | regroup!'],
  ])('%s: %s', async (request, replies, outcome) => {
    const journey = new Journey({ forwarding: true });
    expect(await journey.send(request, replies)).toBe(outcome);
  });

  test('the last proxy is reused until the leader is reachable', async () => {
    const journey = new Journey({ forwarding: true });
    await journey.send('leader', 'silent');
    expect(await journey.send('leader')).toBe('2>1 | served');
    journey.cluster.liveness.clear();
    await journey.cluster.clock.advance(2000);
    expect(await journey.send('leader')).toBe('1 | served');
  });
});

describe(`${file} > TestReplicaReadAccessPathByLearnerCase`, () => {
  test('learners first, then the others', async () => {
    const journey = new Journey({ learner: true });
    expect(await journey.send('learner', 'busy busy busy')).toBe('4r 1 2r 3r | served');
  });
});

describe(`${file} > TestReplicaReadAvoidSlowStore`, () => {
  test.each<readonly [request: string, usual: string, slow: string, busy: string, both: string]>([
    ['mixed', '1r', '2r', '1r 2r', '2r 3'],
    ['mixed at=1', '1r', '3', '1r 3', '3 2r'],
    ['stale', '1s', '2s', '1s 3', '2s 3'],
    ['stale at=1', '1s', '3', '1s 3', '3 2s'],
  ])('%s', async (request, usual, slow, busy, both) => {
    const run = async (isSlow: boolean, replies: string): Promise<string> => {
      const journey = new Journey({ leader: 3 });
      const store = (await journey.region()).replicas[0]?.store;
      if (store !== undefined && isSlow) journey.cache.stores.markSlow(store);
      return (await journey.send(request, replies)).replace(' | served', '');
    };
    expect([await run(false, ''), await run(true, ''), await run(false, 'busy'), await run(true, 'busy')]).toEqual([
      usual,
      slow,
      busy,
      both,
    ]);
  });
});

describe(`${file} > TestTiKVClientReadTimeout`, () => {
  test('each replica gets the timeout of the caller, and the request is regrouped after all have timed out', async () => {
    const journey = new Journey();
    const { cluster } = journey;
    const replies = [...Array<'silent'>(3).fill('silent')];
    cluster.respond = () => replies.shift() ?? { response: {} };
    expect(await journey.send('leader hurried')).toBe('1 2r 3r | regroup');
    expect(cluster.seen.map(({ context }) => context.maxExecutionDurationMs)).toEqual([1000n, 1000n, 1000n]);
  });
});
