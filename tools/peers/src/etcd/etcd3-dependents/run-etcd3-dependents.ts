import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { eventually } from '../../runner/eventually.js';
import { summary, verdictOf } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { runCases } from '../../runner/run-cases.js';
import { EtcdServers } from '../etcd-servers.js';
import { ourProgram } from '../our-program.js';
import { withDependents } from './dependents.js';
import type { Dependent } from './dependents.js';
import { faultsOf } from './faults.js';
import { installProjects, projectCases } from './projects.js';

const pauseBetweenUsesMs = 200;

/** Published libraries that depend on `etcd3` run unchanged on our package, which one override puts in its place. */
export async function runEtcd3Dependents(): Promise<PeerResult> {
  const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'peers-etcd3-')));
  try {
    const projects = await installProjects(scratch);
    const project = process.env['PEERS_ETCD3'] === 'original' ? projects.original : projects.overridden;
    const verdicts = await Promise.all([runCases('project', projectCases(projects)), runAcrossFaults(project)]);
    return summary({ name: 'etcd3-dependents', about: '' }, 'locked', verdicts.flat());
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

async function runAcrossFaults(project: string): Promise<Verdict[]> {
  const program = ourProgram();
  const servers = await EtcdServers.start(program, 3);
  const observer = createEtcdClient({ endpoints: servers.endpoints });
  try {
    const leader = await leaderAmong(observer, servers.endpoints);
    // The clients start on the member that will be killed.
    const endpoints = [leader, ...servers.endpoints.filter((endpoint) => endpoint !== leader)];
    return await withDependents(project, endpoints, async (dependents) => {
      const verdicts: Verdict[] = [];
      let healthy = dependents;
      /** Checks the dependents side by side. One that has failed is left out afterwards. */
      const checkEach = async (title: string, check: (dependent: Dependent) => Promise<void>): Promise<void> => {
        const failures = await Promise.all(healthy.map((dependent) => check(dependent).then(() => undefined, String)));
        verdicts.push(...healthy.map(({ name }, index) => verdictOf(`${name}: ${title}`, failures[index])));
        healthy = healthy.filter((_, index) => failures[index] === undefined);
      };
      await checkEach('starts', async (dependent) => {
        await dependent.step('open');
        await eventually('using it', () => dependent.step('use').then(() => true));
      });
      const faults = Object.entries(faultsOf(servers, program, leader));
      for (const [index, [name, inject]] of faults.entries()) {
        await whileUsing(healthy, inject);
        const isLast = index === faults.length - 1;
        await checkEach(`recovers after ${name}`, (dependent) => dependent.untilRecovered(observer, isLast));
      }
      await checkEach('stops', (dependent) => dependent.step('close'));
      return verdicts;
    });
  } finally {
    observer.close();
    await servers.stop();
  }
}

/** Keeps the dependents busy during a fault. Their calls may fail, but their processes must survive. */
async function whileUsing(dependents: readonly Dependent[], inject: () => Promise<void>): Promise<void> {
  const over = new AbortController();
  const keepUsing = async (dependent: Dependent): Promise<void> => {
    while (!over.signal.aborted) {
      await dependent.step('use').catch(() => undefined);
      await sleep(pauseBetweenUsesMs);
    }
  };
  await Promise.all([...dependents.map(keepUsing), inject().finally(() => over.abort())]);
}

async function leaderAmong(observer: EtcdClient, endpoints: readonly string[]): Promise<string> {
  let leader: string | undefined;
  await eventually('finding the leader', async () => {
    const statuses = await Promise.all(endpoints.map((endpoint) => observer.maintenance.status({ endpoint })));
    leader = endpoints[statuses.findIndex((status) => status.leader === status.memberId)];
    return leader !== undefined;
  });
  return leader!;
}
