// Private mount, network and PID namespaces, so that a fault affects only the processes of a test.
import { execFileSync } from 'node:child_process';
import { existsSync, readlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { outputOf } from '../../runner/run-cases.js';

/** The end of the first process of a PID namespace kills all the others, so no server outlives its test. */
const unshareFlags = ['--mount', '--propagation=private', '--net', '--pid', '--fork', '--kill-child'];
const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` };

/** The words to put before a command to run it in private namespaces, or none if the machine does not allow that. */
export async function unshareCommand(): Promise<string[]> {
  const trial = ['sh', '-c', 'ip link set lo up && mount -t tmpfs tmpfs "$0"', tmpdir()];
  for (const flags of [unshareFlags, ['--map-root-user', ...unshareFlags]]) {
    const output = await outputOf('unshare', [...flags, ...trial], { env }).catch(() => undefined);
    if (output !== undefined) return ['unshare', ...flags];
  }
  return [];
}

/** The IDs of this process's mount and network namespaces, or none on a system without them. */
export function currentNamespaces(): string[] {
  return ['/proc/self/ns/mnt', '/proc/self/ns/net']
    .filter((path) => existsSync(path))
    .map((path) => readlinkSync(path));
}

/** The mounts of a process that shares neither its mounts nor its network with the machine. */
export class PrivateMounts {
  readonly #mounted: string[] = [];

  private constructor() {}

  /** Brings up the private loopback interface. Returns `undefined` if this process is in one of the `outer` namespaces. */
  static enter(outer: readonly string[]): PrivateMounts | undefined {
    if (outer.length < 2 || currentNamespaces().some((id) => outer.includes(id))) return undefined;
    execFileSync('ip', ['link', 'set', 'lo', 'up'], { env });
    return new PrivateMounts();
  }

  /** Mounts an empty file system in memory. */
  tmpfs(path: string, mebibytes: number): void {
    this.#mount(path, '-t', 'tmpfs', '-o', `size=${mebibytes}m`, 'tmpfs');
  }

  /** Covers a folder with a read-only view of itself. Files that are already open stay writable. */
  readOnly(path: string): void {
    this.#mount(path, '--bind', '-o', 'ro', path);
  }

  /** Sends all lookups to a name server on loopback, with the longest timeouts of glibc. `folder` takes the settings. */
  privateResolver(folder: string): void {
    const files = {
      'resolv.conf': 'nameserver 127.0.0.1\nsearch .\noptions timeout:30 attempts:5\n',
      'nsswitch.conf': 'hosts: files dns\n',
    };
    for (const [name, content] of Object.entries(files)) {
      writeFileSync(join(folder, name), content);
      if (existsSync(`/etc/${name}`)) this.#mount(`/etc/${name}`, '--bind', join(folder, name));
    }
    // glibc would pass lookups to the machine's cache daemon, through a socket in this folder.
    if (existsSync('/var/run/nscd')) this.tmpfs('/var/run/nscd', 1);
  }

  /** Makes glibc see a machine with IPv4 and without IPv6. It does not count 127.0.0.1 and ::1. */
  onlyIpv4(): void {
    execFileSync('ip', ['address', 'add', '127.0.0.9/8', 'dev', 'lo'], { env });
  }

  /** Removes the newest mounts, by default all. */
  unmount(count = this.#mounted.length): void {
    for (const path of this.#mounted.splice(this.#mounted.length - count).reverse())
      execFileSync('umount', ['--no-mtab', '--lazy', path], { env });
  }

  #mount(path: string, ...args: string[]): void {
    execFileSync('mount', ['--no-mtab', ...args, path], { env });
    this.#mounted.push(path);
  }
}
