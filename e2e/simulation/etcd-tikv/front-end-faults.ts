import { maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Random } from '@tikv-client/runtime';
import { randomSchedule } from '@tikv-client/simulator';
import type { MachineFaults, Schedule, World } from '@tikv-client/simulator';
import type { EtcdClient } from '../etcd/etcd-client.js';
import { clientAddress } from '../etcd/etcd-operator.js';
import type { Totals } from '../totals.js';
import { batchSteps } from './batch-faults.js';
import type { BatchFaults, CommitLoss, Pause } from './batch-faults.js';
import { frontEndNames } from './front-ends.js';
import type { FrontEnds } from './front-ends.js';

/** A fault of the front ends, as plain data. The `machine` named `sequencer` is whichever one has that role at the time. */
export type FrontEndFault =
  | ({ readonly kind: 'pause-sequencer' } & Pause)
  | ({ readonly kind: 'lose-commit' } & CommitLoss)
  | { readonly kind: 'cut-front-end'; readonly machine: string; readonly ms: number; readonly oneWay: boolean }
  | { readonly kind: (typeof machineKinds)[number]; readonly machine: string; readonly ms: number };

export interface FrontEndSystem {
  readonly world: World;
  readonly frontEnds: FrontEnds;
  readonly machines: MachineFaults;
  readonly batches: BatchFaults;
  readonly totals: Totals | undefined;
  /** Returns a new client, which the caller closes. */
  readonly connect: () => EtcdClient;
}

const machineKinds = ['kill-front-end', 'close-front-end', 'pause-front-end', 'move-leader', 'race-takeovers'] as const;
const kinds = [
  'pause-sequencer',
  'pause-sequencer',
  'lose-commit',
  'lose-commit',
  'cut-front-end',
  ...machineKinds,
] as const;
const extraFaults = 3;

/** Generates one fault of each kind, and a few more. */
export function planFrontEndFaults(random: Random, durationMs: number): Schedule<FrontEndFault> {
  let drawn = 0;
  return randomSchedule(random, {
    durationMs,
    count: kinds.length + extraFaults,
    draw: () => ({ action: draw(random, kinds[drawn++] ?? kinds[random.below(kinds.length)]!) }),
  });
}

function draw(random: Random, kind: FrontEndFault['kind']): FrontEndFault {
  const pick = <T>(...choices: readonly T[]): T => choices[random.below(choices.length)]!;
  const machine = pick<string>('sequencer', 'sequencer', ...frontEndNames);
  const ms = 100 + random.below(5000);
  switch (kind) {
    case 'pause-sequencer':
      // A takeover starts after a little over 3 s.
      return { kind, step: pick('begin', ...batchSteps), ms: 3000 + random.below(4000), lagMs: pick(0, 30, 300, 300) };
    case 'lose-commit': {
      const timeoutMs = random.below(4) === 0 ? undefined : 200 + random.below(2000);
      return { kind, on: pick('reply', 'reply', 'request'), action: pick('drop', 'error'), timeoutMs };
    }
    case 'cut-front-end':
      return { kind, machine, ms, oneWay: pick(true, false, false) };
    case 'race-takeovers':
      return { kind, machine: 'sequencer', ms };
    case 'move-leader':
      return { kind, machine: pick(...frontEndNames), ms };
    default:
      return { kind, machine, ms };
  }
}

/** Injects a fault, and resolves when it is over. A fault that waits for a step of a batch resolves at once. */
export async function performFrontEndFault(fault: FrontEndFault, system: FrontEndSystem): Promise<void> {
  const { world, frontEnds, machines, batches, totals } = system;
  if (fault.kind === 'pause-sequencer') return batches.pause(fault);
  if (fault.kind === 'lose-commit') return batches.loseCommit(fault);
  const { kind, ms } = fault;
  const machine = fault.machine === 'sequencer' ? (frontEnds.sequencer ?? frontEndNames[0]) : fault.machine;
  if (kind === 'move-leader') return moveLeader(machine, system);
  if (kind === 'race-takeovers') batches.raceTakeovers();
  totals?.countFault(kind === 'race-takeovers' ? 'kill-front-end' : kind);
  if (fault.kind === 'cut-front-end') {
    return machines.perform({ kind: 'cut', machines: [machine], oneWay: fault.oneWay, ms });
  }
  if (kind === 'close-front-end') return machines.perform({ kind: 'restart', machine, ms });
  if (kind === 'pause-front-end') frontEnds.pause(machine, ms);
  else await machines.perform({ kind: 'crash', machine, power: false });
  await world.clock.sleep(ms);
  await machines.perform({ kind: 'start', machine });
}

async function moveLeader(heir: string, { world, frontEnds, totals, connect }: FrontEndSystem): Promise<void> {
  const { sequencer } = frontEnds;
  const to = heir === sequencer ? frontEndNames.find((name) => name !== heir)! : heir;
  const targetID = frontEnds.memberIdOf(to);
  if (sequencer === undefined || targetID === undefined) return;
  const client = connect();
  try {
    await client.call(clientAddress(sequencer), maintenanceMethods.MoveLeader, { targetID }, 5000);
    totals?.countFault('move-leader');
  } catch (error) {
    world.note(`the move from ${sequencer} to ${to} fails: ${String(error)}`);
  }
  client.close();
}
