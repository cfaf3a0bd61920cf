import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { machine } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export const peersFolder = fileURLToPath(new URL('../..', import.meta.url));
/** Sources of the third-party programs, by product. The `folder` arguments below are relative to it. */
export const programsFolder = join(peersFolder, 'programs');
export const cacheFolder = join(peersFolder, 'cache');
/** With Go's default `GOGC`, the compiler spends much of a build on garbage collection. */
const goVariables = { CGO_ENABLED: '0', GOGC: '400' };

/**
 * A third-party program cannot be built or installed on this machine. The results table shows the message as the reason
 * for the skip.
 */
export class PeerUnavailable extends Error {
  override readonly name = 'PeerUnavailable';
}

/**
 * Builds a Go program and returns the path of its binary. A `variant` takes its module versions from `VARIANT.mod`, and
 * is built with its name as a build tag.
 */
export function buildGo(folder: string, variant?: string): string {
  const name = variant === undefined ? folder : `${folder}-${variant}`;
  const binary = join(cacheFolder, name, 'peer');
  const version = requireTool('go', ['version']);
  const others = variant === undefined ? [] : [`-modfile=${variant}.mod`, '-tags', variant];
  const build = ['build', '-mod=readonly', ...others, '-trimpath', '-o', binary, '.'];
  onceFor(folder, version, () => run('go', build, folder, goVariables), name);
  return binary;
}

/** Builds a program that the `go.mod` of a folder names as its tool. */
export function buildGoTool(folder: string, tool: string): string {
  const binary = join(cacheFolder, folder, 'tool');
  const version = requireTool('go', ['version']);
  onceFor(folder, version, () => {
    run('go', ['build', '-mod=readonly', '-trimpath', '-o', binary, tool], folder, goVariables);
  });
  return binary;
}

/** The folder in the Go module cache, and the version, of a module that the Go program in `folder` requires. */
export function goModule(folder: string, module: string): { readonly folder: string; readonly version: string } {
  requireTool('go', ['version']);
  const answer = run('go', ['mod', 'download', '-json', module], folder);
  const { Dir, Version } = JSON.parse(answer) as { Dir: string; Version: string };
  return { folder: Dir, version: Version };
}

/** The paths of etcd, its command-line tools and our clientv3 driver. */
export interface EtcdBinaries {
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl: string;
  readonly driver: string;
}

/** Builds etcd, etcdctl, etcdutl and our clientv3 driver, whose `go.mod` pins their version. */
export function buildEtcd(): EtcdBinaries {
  const folder = 'etcd/clientv3';
  const out = join(cacheFolder, folder);
  const binaries = {
    etcd: join(out, 'etcd'),
    etcdctl: join(out, 'etcdctl'),
    etcdutl: join(out, 'etcdutl'),
    driver: join(out, 'driver'),
  };
  const version = requireTool('go', ['version']);
  onceFor(folder, version, () => {
    const build = (binary: string, what: string): string =>
      run('go', ['build', '-mod=readonly', '-trimpath', '-o', binary, what], folder, goVariables);
    build(binaries.driver, '.');
    build(binaries.etcdctl, 'go.etcd.io/etcd/etcdctl/v3');
    build(binaries.etcdutl, 'go.etcd.io/etcd/etcdutl/v3');
    build(binaries.etcd, 'go.etcd.io/etcd/server/v3');
  });
  return binaries;
}

/**
 * Builds a Rust program and returns the path of its binary. Cargo's target folder is then deleted, because it is a
 * hundred times as large.
 */
export function buildRust(folder: string): string {
  const out = join(cacheFolder, folder);
  const binary = join(out, 'peer');
  const version = requireTool('cargo', ['--version']);
  onceFor(folder, version, () => {
    const target = join(out, 'target');
    run('cargo', ['build', '--quiet', '--locked', '--target-dir', target], folder);
    renameSync(join(target, 'debug/peer'), binary);
    rmSync(target, { recursive: true });
  });
  return binary;
}

/** Builds a Maven project and returns its class path. */
export function buildJava(folder: string): string {
  const out = join(cacheFolder, folder);
  const version = requireTool('mvn', ['--version']);
  requireTool('java', ['-version']);
  onceFor(folder, version, () => {
    run(
      'mvn',
      [
        '-q',
        '-B',
        `-Dpeer.build=${out}`,
        'package',
        'dependency:copy-dependencies',
        `-DoutputDirectory=${join(out, 'lib')}`,
      ],
      folder,
    );
  });
  return `${out}/*:${join(out, 'lib')}/*`;
}

/**
 * Creates a virtual environment with the locked requirements, and returns the environment's interpreter. `interpreter`
 * is the Python that creates it.
 */
export function buildPython(folder: string, interpreter = 'python3'): string {
  const out = join(cacheFolder, folder);
  const python = join(out, 'bin/python');
  const version = requireTool(interpreter, ['--version']);
  onceFor(folder, version, () => {
    run(interpreter, ['-m', 'venv', out], folder);
    run(
      python,
      ['-m', 'pip', 'install', '-q', '--disable-pip-version-check', '--require-hashes', '-r', 'requirements.txt'],
      folder,
    );
  });
  return python;
}

/** Installs the locked npm packages of a folder, without their install scripts, and returns a `require` that finds them. */
export function installNpm(folder: string): NodeJS.Require {
  const out = join(cacheFolder, folder);
  onceFor(folder, '', () => {
    cpSync(join(programsFolder, folder), out, { recursive: true });
    pnpmInstall(out, '--frozen-lockfile');
  });
  return createRequire(join(out, 'package.json'));
}

/**
 * Copies a folder to `out` and installs its npm packages there, with `overrides` in place of some. The other packages
 * keep their locked versions.
 */
export function installNpmWithOverrides(folder: string, out: string, overrides: Record<string, string>): void {
  cpSync(join(programsFolder, folder), out, { recursive: true });
  appendFileSync(join(out, 'pnpm-workspace.yaml'), `overrides: ${JSON.stringify(overrides)}\n`);
  pnpmInstall(out, '--no-frozen-lockfile', '--prefer-offline');
}

/** Runs the workspace's version of `pnpm install` in a project, without install scripts. */
export function pnpmInstall(project: string, ...flags: string[]): void {
  const manifest = readFileSync(join(peersFolder, '../../package.json'), 'utf8');
  const { packageManager } = JSON.parse(manifest) as { readonly packageManager: string };
  run('npx', ['--yes', packageManager, `--dir=${project}`, 'install', ...flags, '--ignore-scripts'], '.');
}

/** Installs a major version of Node, or the newest that conda-forge has today, and returns the path of its binary. */
export function installNode(version: number | 'newest'): string {
  const wanted = version === 'newest' ? newestNode() : version;
  return installFromConda(`node-${wanted}`, `nodejs=${wanted}`, 'node');
}

function newestNode(): string {
  requireTool('micromamba', ['--version']);
  const flags = ['--dry-run', '--json', '-y', '-p', join(cacheFolder, 'node-newest'), '-c', 'conda-forge'];
  const { actions } = JSON.parse(run('micromamba', ['create', ...flags, 'nodejs'], '.')) as {
    readonly actions: { readonly LINK: readonly { readonly name: string; readonly version: string }[] };
  };
  return actions.LINK.find(({ name }) => name === 'nodejs')!.version;
}

/**
 * Returns the command of a server that is on the path, or else of the Debian package of that name. The package and its
 * missing libraries are only unpacked into the cache, because installing them would start a service.
 */
export function unpackFromDebian(name: string): string[] {
  if (spawnSync(name, ['-v']).status === 0) return [name];
  const out = join(cacheFolder, name);
  const program = join(out, 'usr/sbin', name);
  if (!existsSync(program)) {
    if (spawnSync('apt-get', ['--version']).status !== 0) throw new PeerUnavailable(`${name} is not installed`);
    const plan = run('apt-get', ['install', '--simulate', '--no-install-recommends', name], '.');
    mkdirSync(out, { recursive: true });
    const folder = relative(programsFolder, out);
    // The program comes last, so that an interrupted run is repeated.
    for (const wanted of [...(plan.match(/(?<=^Inst )lib\S+/gm) ?? []), name]) {
      run('apt-get', ['download', '-qq', wanted], folder);
      run('dpkg', ['-x', readdirSync(out).find((file) => file.startsWith(`${wanted}_`))!, '.'], folder);
    }
  }
  return ['env', `LD_LIBRARY_PATH=${join(out, 'usr/lib', `${machine()}-linux-gnu`)}`, program];
}

/**
 * Installs a package of conda-forge into a folder of the cache and returns the path of one of its programs. It is the
 * build for this machine, unless `platform` is given.
 */
export function installFromConda(folder: string, wanted: string, program: string, platform?: 'win-64'): string {
  const out = join(cacheFolder, folder);
  const path = join(out, platform === undefined ? 'bin' : '', program);
  if (!existsSync(path)) {
    requireTool('micromamba', ['--version']);
    const flags = platform === undefined ? [] : ['--platform', platform];
    run('micromamba', ['create', '-y', '-q', '-p', out, '-c', 'conda-forge', ...flags, wanted], '.');
  }
  return path;
}

/** Calls `build` unless the cache has a build from the same sources and the same tool version. */
function onceFor(folder: string, toolVersion: string, build: () => void, name = folder): void {
  const out = join(cacheFolder, name);
  const stamp = join(out, '.built');
  const hash = createHash('sha256').update(toolVersion);
  for (const file of filesUnder(join(programsFolder, folder)))
    hash.update(relative(programsFolder, file)).update(readFileSync(file));
  const want = hash.digest('hex');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === want) return;
  rmSync(out, { recursive: true, force: true });
  mkdirSync(out, { recursive: true });
  const begin = Date.now();
  build();
  writeFileSync(stamp, want);
  process.stdout.write(`built ${name} in ${((Date.now() - begin) / 1000).toFixed(1)} s\n`);
}

function filesUnder(folder: string): string[] {
  return readdirSync(folder)
    .filter((entry) => entry !== '__pycache__')
    .sort()
    .flatMap((entry) => {
      const path = join(folder, entry);
      return statSync(path).isDirectory() ? filesUnder(path) : [path];
    });
}

/** Returns the output of a program that reports its version. @throws PeerUnavailable if it is missing */
export function requireTool(command: string, args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(command, args, { encoding: 'utf8' });
  if (status !== 0) throw new PeerUnavailable(`${command} is not installed`);
  return `${stdout}${stderr}`;
}

function run(
  command: string,
  args: readonly string[],
  folder: string,
  environment: Record<string, string> = {},
): string {
  const { status, stdout, stderr } = spawnSync(command, args, {
    cwd: join(programsFolder, folder),
    encoding: 'utf8',
    env: { ...process.env, ...environment },
    maxBuffer: 64 << 20,
  });
  if (status !== 0)
    throw new PeerUnavailable(`${command} ${args[0]} failed: ${`${stdout}${stderr}`.trim().slice(-800)}`);
  return stdout;
}
