// Runs the steps of `deploy/Dockerfile` in a temporary folder, without a Docker engine.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { outputOf, runCases } from '../../runner/run-cases.js';
import { buildEtcd, installNode } from '../../runner/toolchains.js';
import { assertNeedsPd, clusterCases } from './cluster-cases.js';
import { deployFolder, manifestDeployment, readDeployFile, serverNames } from './deploy-files.js';
import type { ServerName } from './deploy-files.js';
import type { Program } from './local-cluster.js';
import { Scratch } from './scratch.js';

const repository = dirname(deployFolder);
const isRoot = process.getuid?.() === 0;

/** Installs each target of the Dockerfile from its tarballs, and runs its manifest's cluster on the result. */
export async function runImage(): Promise<PeerResult> {
  const version = Number(/^FROM node:(\d+)/m.exec(readDeployFile('Dockerfile'))?.[1]);
  const path = `${dirname(installNode(version))}:${process.env['PATH']}`;
  const scratch = new Scratch();
  const verdicts: Verdict[] = [];
  try {
    for (const server of serverNames) {
      const root = join(scratch.folder, server);
      await pack(server, join(root, 'context'));
      const program = await runSteps(server, root, path, verdicts);
      const deployment = manifestDeployment(server, server === 'etcd-tikv' ? await scratch.startTikv() : '');
      const cluster = await scratch.prepare(deployment, program);
      const cases = clusterCases(cluster, 'long');
      cases['etcdctl reaches the cluster with the variables of a pod'] = async () => {
        const env = { ...program.env, ...cluster.environment(0) };
        assert.equal((await outputOf('etcdctl', ['member', 'list'], { env })).match(/started/g)?.length, 3);
      };
      if (server === 'etcd-tikv') {
        cases['it fails without --pd'] = async () => {
          const members = deployment.members.map((member) => {
            const env = Object.fromEntries(Object.entries(member.env).filter(([name]) => name !== 'ETCD_PD'));
            return { ...member, env };
          });
          await assertNeedsPd(await scratch.prepare({ ...deployment, members }, program));
        };
      }
      verdicts.push(...(await runCases(server, cases)));
      await cluster.stop('SIGKILL');
    }
  } finally {
    await scratch.close();
  }
  const notes = ['The image itself was not built.'];
  return { ...summary({ name: 'deploy-image', about: '' }, `Node ${version}`, verdicts), notes };
}

/** Writes the tarballs as `npm run pack` does, but without rebuilding the packages or their declarations. */
async function pack(server: ServerName, folder: string): Promise<void> {
  const { packCommands } = (await import(pathToFileURL(join(repository, 'tools/install/pack.mjs')).href)) as {
    packCommands: (folder: string, names: readonly string[]) => Record<string, Program['command']>;
  };
  for (const [program, ...args] of Object.values(packCommands(folder, [`@tikv-client/${server}`])))
    await outputOf(program, args, { cwd: repository });
}

/** Runs the steps of a target with `root` in place of `/`, adds a verdict for each `RUN`, and returns its entry point. */
async function runSteps(target: ServerName, root: string, path: string, verdicts: Verdict[]): Promise<Program> {
  const env: Record<string, string> = { PATH: `${join(root, 'usr/local/bin')}:${path}` };
  let cwd = root;
  let id: number | undefined;
  let command: Program['command'] | undefined;
  for (const step of stepsOf(target)) {
    const [, instruction, written = ''] = /^(\w+) (.*)$/.exec(step) ?? [];
    const argument = written.replaceAll(/(?<=^|[ =])\/(?=opt\/|var\/)/g, `${root}/`);
    if (instruction === 'WORKDIR') {
      cwd = argument;
      mkdirSync(cwd, { recursive: true });
    } else if (instruction === 'COPY' && argument.startsWith('--from=etcd ')) {
      // A build from etcd's sources replaces the file of its image.
      cpSync(buildEtcd().etcdctl, join(root, argument.split(' ').at(-1)!));
      verdicts.push({ id: step, outcome: 'skipped', reason: "etcd's image is not pulled" });
    } else if (instruction === 'COPY') {
      const [from = '', to = ''] = argument.split(' ');
      cpSync(join(root, 'context', from), join(cwd, to), { recursive: true });
    } else if (instruction === 'ENV') {
      const [, name = '', value = ''] = /^(\w+)="?(.*?)"?$/.exec(argument) ?? [];
      env[name] = value.replace('$PATH', env['PATH']!);
    } else if (instruction === 'RUN' && argument.startsWith('apt-get ')) {
      verdicts.push({ id: step, outcome: 'skipped', reason: 'apt-get would change this machine' });
    } else if (instruction === 'RUN') {
      // Only root can give files to another user.
      const script = isRoot ? argument : argument.replace(/ -o \d+ -g \d+/, '');
      await outputOf('sh', ['-c', script], { cwd, env: { ...process.env, ...env } });
      verdicts.push({ id: step, outcome: 'passed' });
    } else if (instruction === 'USER') {
      id = isRoot ? Number.parseInt(argument) : undefined;
    } else if (instruction === 'ENTRYPOINT') {
      command = JSON.parse(argument) as Program['command'];
    } else {
      assert.equal(instruction, 'VOLUME', `cannot run "${step}"`);
    }
  }
  return { command: command ?? assert.fail(`${target} has no ENTRYPOINT`), env, id };
}

/** The instructions of a stage, after those of the stages that it is based on. */
function stepsOf(stage: string): string[] {
  const text = readDeployFile('Dockerfile')
    .replaceAll(/^#.*\n/gm, '')
    .replaceAll(/\\\n\s*/g, '');
  for (const section of text.split(/^FROM /m)) {
    const [from = '', ...steps] = section.split('\n').filter((line) => line !== '');
    const [base = '', name] = from.split(' AS ');
    if (name === stage) return [...stepsOf(base), ...steps];
  }
  return [];
}
