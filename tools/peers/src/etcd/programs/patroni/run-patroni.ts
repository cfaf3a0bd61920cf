import { dirname } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import type { PeerResult } from '../../../runner/peer-result.js';
import { buildPython, installFromConda } from '../../../runner/toolchains.js';
import { eventually } from '../../../runner/eventually.js';
import { runProgram } from '../run-program.js';
import type { ProgramSurroundings, RunningProgram } from '../run-program.js';
import { PatroniNode } from './patroni-node.js';
import type { PatroniPrograms } from './patroni-node.js';

const postgresVersion = '18.6';

/**
 * Runs two PostgreSQL servers under Patroni. It stores their leader in etcd through the JSON gateway, with a lease and
 * a watch.
 */
export function runPatroni(): Promise<PeerResult> {
  const postgres = installFromConda(`postgresql-${postgresVersion}`, `postgresql=${postgresVersion}`, 'postgres');
  // Use conda's Python. The only other Python may be in root's home directory, which the unprivileged user cannot read.
  const python = buildPython('etcd/patroni', installFromConda('python-3.12', 'python=3.12', 'python3'));
  const programs = { python, postgres: dirname(postgres) };
  return runProgram('4.1.5', (surroundings) => startPatroni(programs, surroundings));
}

async function startPatroni(
  programs: PatroniPrograms,
  { endpoints, folder }: ProgramSurroundings,
): Promise<RunningProgram> {
  const ports = await freePorts(4);
  const nodes = [0, 1].map((at) => {
    const place = { name: `pg${at}`, apiPort: ports[2 * at]!, postgresPort: ports[2 * at + 1]! };
    return new PatroniNode(programs, place, endpoints, folder);
  });
  const named = (name: string): PatroniNode => nodes.find(({ place }) => place.name === name)!;
  const other = (node: PatroniNode): PatroniNode => nodes.find((candidate) => candidate !== node)!;

  /** Returns the primary, once both nodes are up and the other one replicates from it. */
  const settled = async (asked = nodes[0]!): Promise<PatroniNode> => {
    let leader: string | undefined;
    await eventually('there are a primary and a replica', async () => {
      const members = await asked.members();
      leader = members.find(({ role, state }) => role === 'leader' && state === 'running')?.name;
      return leader !== undefined && members.some(({ role, state }) => role === 'replica' && state === 'streaming');
    });
    return named(leader!);
  };
  let rows = 0;
  const copyRow = async (): Promise<void> => {
    const primary = await settled();
    rows += 1;
    await primary.query(`INSERT INTO staging VALUES (${rows})`);
    await eventually('the copy has all rows', async () => {
      return (await other(primary).query('SELECT count(*) FROM staging')) === String(rows);
    });
  };
  return {
    onEtcd: {
      'a primary and its replica start': async () => {
        await (await settled()).query('CREATE TABLE staging (id int PRIMARY KEY)');
        await copyRow();
      },
    },
    onOurs: {
      'rows are written and replicated': copyRow,
      'patronictl promotes the replica': async () => {
        const [old, next] = await settled().then((primary) => [primary, other(primary)] as const);
        const names = ['--leader', old.place.name, '--candidate', next.place.name];
        await next.patronictl('switchover', 'staging', ...names, '--force');
        await eventually('they have changed places', async () => (await settled()) === next);
        await copyRow();
      },
    },
    afterKill: {
      'rows are written and replicated': copyRow,
      'the replica takes over when the Patroni of the primary is killed, and the old primary follows it': async () => {
        const old = await settled();
        const next = other(old);
        await old.kill();
        await eventually('the replica leads', async () =>
          (await next.members()).some(({ name, role }) => name === next.place.name && role === 'leader'),
        );
        old.startAgain();
        await eventually('what was the primary is the copy', async () => (await settled(next)) === next);
        await copyRow();
      },
    },
    async stop() {
      await Promise.all(nodes.map((node) => node.stop()));
    },
  };
}
