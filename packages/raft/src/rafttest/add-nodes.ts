import { noBytes } from '@tikv-client/wire';
import { emptyConfState } from '../raftpb/messages.js';
import type { ConfState } from '../raftpb/messages.js';
import type { InteractionEnv } from './interaction-env.js';
import type { MemberOptions } from './member.js';
import { CommandError } from './output.js';
import { count, flag, id, size } from './script-command.js';
import type { Arg } from './script-command.js';

/** Runs `add-nodes 3 voters=(1, 2, 3) index=2 …`. The new members start from a snapshot, or empty. */
export function addNodes(env: InteractionEnv, [first, ...args]: readonly Arg[]): void {
  let options: MemberOptions = {
    electionTick: 3,
    heartbeatTick: 1,
    maxSizePerMsg: Infinity,
    maxInflightMsgs: 0x7fff_ffff,
    // The scripts record the behaviour of etcd's Raft.
    earlySingletonReads: true,
  };
  let confState: ConfState = emptyConfState;
  let index = 0n;
  let data = noBytes;
  const set = (changed: Partial<MemberOptions>): void => {
    options = { ...options, ...changed };
  };
  const settings: Readonly<Record<string, (value: string) => void>> = {
    voters: (value) => {
      confState = { ...confState, voters: [...confState.voters, id(value)] };
    },
    learners: (value) => {
      confState = { ...confState, learners: [...confState.learners, id(value)] };
    },
    index: (value) => {
      index = BigInt(count(value));
      set({ applied: index });
    },
    content: (value) => {
      data = new TextEncoder().encode(value);
    },
    inflight: (value) => set({ maxInflightMsgs: count(value) }),
    'async-storage-writes': (value) => set({ asyncStorageWrites: flag(value) }),
    prevote: (value) => set({ preVote: flag(value) }),
    checkquorum: (value) => set({ checkQuorum: flag(value) }),
    'max-committed-size-per-ready': (value) => set({ maxCommittedSizePerReady: count(value) }),
    'disable-conf-change-validation': (value) => set({ disableConfChangeValidation: flag(value) }),
    'step-down-on-removal': (value) => set({ stepDownOnRemoval: flag(value) }),
    'read-only': (value) => {
      if (value !== 'safe' && value !== 'lease-based') {
        throw new CommandError(`invalid read-only option ${JSON.stringify(value)}`);
      }
      set({ readOnlyOption: value });
    },
    // The remaining options are not in etcd's scripts.
    'election-tick': (value) => set({ electionTick: count(value) }),
    'heartbeat-tick': (value) => set({ heartbeatTick: count(value) }),
    'max-size-per-msg': (value) => set({ maxSizePerMsg: size(value) }),
    'max-uncommitted-size': (value) => set({ maxUncommittedEntriesSize: size(value) }),
    'max-inflight-bytes': (value) => set({ maxInflightBytes: size(value) }),
    'disable-proposal-forwarding': (value) => set({ disableProposalForwarding: flag(value) }),
  };
  for (const { name, values } of args) for (const value of values) settings[name]?.(value);

  const bootstrap = confState !== emptyConfState || index !== 0n || data.length > 0;
  for (let added = 0; added < count(first?.name ?? ''); added++) {
    if (bootstrap && index <= 1n) throw new CommandError('index must be specified as > 1 due to bootstrap');
    env.add(options, { data, metadata: { confState, index, term: bootstrap ? 1n : 0n } });
  }
}
