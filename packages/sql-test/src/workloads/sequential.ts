import type { Invariant } from '@tikv-client/workloads';
import type { SqlOperation, SqlWorkload } from './sql-workload.js';

const tables = 3;
const links = 6;

/**
 * One read of a chain, which is a sequence of rows (links) that one client inserts in order. `there` has whether each
 * link was present, last link first.
 */
export interface ChainRead {
  readonly chain: number;
  readonly there: readonly boolean[];
}

interface Chain {
  readonly id: number;
  written: number;
  broken: boolean;
}

/**
 * Creates a workload in which each client inserts a chain of rows across several tables, one row per transaction.
 * Readers read a chain backwards, and must not find a row without the earlier ones.
 */
export function sqlSequential(): SqlWorkload {
  return {
    name: 'sequential',
    title: "a reader that sees a write also sees the same client's earlier writes",
    tables: Array.from(
      { length: tables },
      (_, table) => `CREATE TABLE links_${table} (chain INT, link INT, PRIMARY KEY (chain, link))`,
    ),
    begin() {
      const chains: Chain[] = [];
      const own = new Map<string, Chain>();
      const reads: ChainRead[] = [];
      const write = (process: string): SqlOperation => {
        const last = own.get(process);
        const chain =
          last !== undefined && !last.broken && last.written < links
            ? last
            : { id: chains.length, written: 0, broken: false };
        if (chain !== last) chains.push(chain);
        own.set(process, chain);
        const link = chain.written;
        return {
          transaction: false,
          perform: async (session) =>
            void (await session.query(`INSERT INTO links_${link % tables} VALUES (${chain.id}, ${link})`)),
          ended(end) {
            if (end === 'done') chain.written++;
            else chain.broken = true;
          },
        };
      };
      return {
        next(process, random) {
          const chain = chains.at(-1 - random.below(Math.max(1, Math.min(4, chains.length))));
          if (chain === undefined || random.below(4) > 0) return write(process);
          const there: boolean[] = [];
          return {
            transaction: false,
            async perform(session) {
              for (let link = links - 1; link >= 0; link--) {
                const found = await session.query(
                  `SELECT link FROM links_${link % tables} WHERE chain = ${chain.id} AND link = ${link}`,
                );
                there.push(found.rows.length > 0);
              }
            },
            ended(end) {
              if (end === 'done') reads.push({ chain: chain.id, there });
            },
          };
        },
        judge: () => Promise.resolve([checkChains(reads)]),
      };
    },
  };
}

export function checkChains(reads: readonly ChainRead[]): Invariant {
  const torn = reads.filter(({ there }) => there.includes(true) && there.lastIndexOf(false) > there.indexOf(true));
  return {
    name: 'no link is missing before one that is there',
    title: "a client's writes become visible in order",
    result: torn.length === 0 ? 'held' : 'violated',
    detail: `${reads.length} chains read`,
    findings: torn
      .slice(0, 3)
      .map(({ chain, there }) => `chain ${chain}, last link first: ${there.map(Number).join('')}`),
  };
}
