import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Part } from './part.js';

/** The variables that select cases, seeds or programs. A pass with one of them says nothing about a run without it. */
const settings = /^(PEERS|TEST|ETCD|SQL|CERTIFICATE|PROPERTY|NODE_OPTIONS)|_(SEEDS|REQUIRED)$/;

/** Returns a hash of each part's inputs, by name: its command, Node, the settings, the files and the servers. */
export function fingerprints(root: string, parts: readonly Part[], env: NodeJS.ProcessEnv): Map<string, string> {
  const variables = Object.keys(env)
    .filter((name) => settings.test(name))
    .toSorted()
    .map((name) => [name, env[name]]);
  const files = fileHashes(root);
  const packages = parts.some((part) => part.packages !== undefined) ? packageHashes(root) : new Map<string, string>();
  const probes = new Map(
    [...new Set(parts.flatMap((part) => part.probes ?? []))].map((probe) => [
      probe,
      spawnSync('sh', ['-c', probe], { cwd: root, env, encoding: 'utf8' }).stdout,
    ]),
  );
  return new Map(
    parts.map((part) => {
      const inputs = [
        [part.command, process.version, variables],
        files.filter(([file]) => part.ignores?.test(file) !== true),
        part.packages?.map((name) => packages.get(`packages/${name}`) ?? noSuchPackage(name)),
        part.probes?.map((probe) => probes.get(probe)),
      ];
      return [part.name, hash(JSON.stringify(inputs))];
    }),
  );
}

function fileHashes(root: string): (readonly [file: string, hash: string])[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  return execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .filter((file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile() === true)
    .toSorted()
    .map((file) => [file, hash(readFileSync(join(root, file)))]);
}

/** Turbo's hash of each member's task `test-inputs`, by folder. It changes with every package that the member uses. */
function packageHashes(root: string): Map<string, string> {
  const turbo = createRequire(import.meta.url).resolve('turbo/bin/turbo');
  const plan = execFileSync(process.execPath, [turbo, 'run', 'test-inputs', '--dry=json'], {
    cwd: root,
    env: { ...process.env, TURBO_TELEMETRY_DISABLED: '1' },
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: 2 ** 28,
  });
  const { tasks } = JSON.parse(plan) as { readonly tasks: readonly Record<'task' | 'directory' | 'hash', string>[] };
  return new Map(tasks.filter(({ task }) => task === 'test-inputs').map((task) => [task.directory, task.hash]));
}

function noSuchPackage(name: string): never {
  throw new Error(`packages/${name} is not a member of the workspace`);
}

function hash(data: string | Uint8Array): string {
  return createHash('sha256').update(data).digest('hex');
}
