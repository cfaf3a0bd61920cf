import type { EtcdMemberSeams } from '@tikv-client/etcd-raft';
import { over } from '../over.js';

/** The seeded bugs that the simulation must find, by their command-line names. */
export const etcdBugs = {
  'answers-before-apply': {
    replicator: (node) =>
      over(node, {
        propose: async (data, call) => {
          node.propose(data, call).catch(() => undefined);
          return {};
        },
      }),
  },
  'reads-without-asking': {
    replicator: (node) => over(node, { linearize: async () => undefined }),
  },
  'writes-repeated-though-appended': {
    replicator: (node) =>
      over(node, {
        propose: async (data, call) => {
          const forget = node.onLeaderChange((leader) => {
            if (leader !== undefined) node.propose(data, call).catch(() => undefined);
          });
          try {
            return await node.propose(data, call);
          } finally {
            forget();
          }
        },
      }),
  },
  'snapshot-hidden-from-watches': {
    stateMachine: (store) => {
      const observe = store.observe.bind(store);
      store.observe = (observer) => observe({ ...observer, restored: () => undefined });
      return store;
    },
  },
  'deposed-leader-goes-on': {
    replicator: (node) => {
      const { memberId } = node.status;
      let hasLed = false;
      return over(node, {
        get status() {
          hasLed ||= node.status.leader === memberId;
          return hasLed ? { ...node.status, leader: memberId } : node.status;
        },
        onLeaderChange: (listener) =>
          node.onLeaderChange((leader, term) => {
            if (!hasLed || leader === memberId) listener(leader, term);
          }),
      });
    },
  },
} as const satisfies Record<string, EtcdMemberSeams>;

export type EtcdBugName = keyof typeof etcdBugs;
export const etcdBugNames = Object.keys(etcdBugs) as EtcdBugName[];
