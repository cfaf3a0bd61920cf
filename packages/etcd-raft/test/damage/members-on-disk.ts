import { kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import { freePorts } from '@tikv-client/simulator';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';
import { onTestFinished } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import { Command, endpointOf } from '../cli/command.js';

/** The files of a data directory, by their paths in it. */
export type Files = Readonly<Record<string, Buffer>>;

/** A member that runs the command in this process. */
export class MemberOnDisk {
  readonly dataDir: string;
  readonly #flags: readonly string[];
  #command: Command | undefined;
  #endpoint = '';

  constructor(dataDir: string, flags: readonly string[]) {
    this.dataDir = dataDir;
    this.#flags = [...flags, `--data-dir=${dataDir}`];
  }

  /** The log of the latest run. */
  get lines(): readonly string[] {
    return this.#command?.lines ?? [];
  }

  /** Resolves with whether the member serves. Otherwise it has exited. */
  async start(...more: string[]): Promise<boolean> {
    this.#command = new Command(runServer, ...this.#flags, ...more);
    const endpoint = await Promise.race([endpointOf(this.#command), this.#command.exitCode]);
    this.#endpoint = String(endpoint);
    return typeof endpoint === 'string';
  }

  async stop(): Promise<void> {
    this.#command?.stop();
    await this.#command?.exitCode;
  }

  async put(key: string): Promise<void> {
    await this.#call(kvMethods.Put, { key: Buffer.from(key), value: Buffer.from(key.repeat(20)) });
  }

  /** Makes RocksDB flush its log to a table, and rewrite its tables. */
  async defragment(): Promise<void> {
    await this.#call(maintenanceMethods.Defragment, {});
  }

  /** The member's own revision, its number of keys, and the hash of its history. */
  async state(): Promise<string> {
    const all = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true };
    const { count, header } = await this.#call(kvMethods.Range, all);
    const { hash } = await this.#call(maintenanceMethods.HashKV, {});
    return `revision ${header!.revision}, ${count} keys, hash ${hash}`;
  }

  /** Reads the files. While the member runs and is idle, they are what `kill -9` would leave. */
  read(): Files {
    for (;;) {
      const found = readdirSync(this.dataDir, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
      const paths = found.map((one) => join(one.parentPath, one.name)).toSorted();
      const nameOf = (path: string) => relative(this.dataDir, path).replaceAll(sep, '/');
      try {
        return Object.fromEntries(paths.map((path) => [nameOf(path), readFileSync(path)]));
      } catch (error) {
        // The member has just removed an obsolete file.
        if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      }
    }
  }

  write(files: Files): void {
    rmSync(this.dataDir, { recursive: true, force: true });
    for (const [path, bytes] of Object.entries(files)) {
      mkdirSync(dirname(join(this.dataDir, path)), { recursive: true });
      writeFileSync(join(this.dataDir, path), bytes);
    }
  }

  #call<Req, Res>(method: Method<Req, Res>, fields: DeepPartial<Req>): Promise<Res> {
    const channel = createGrpcTransport().open(this.#endpoint);
    const request = method.request.fromPartial(fields);
    return callMethod(channel, method, request, { deadline: Infinity }).finally(() => channel.close());
  }
}

/** Prepares the members of one cluster, which are stopped and removed after the current test. */
export async function membersOnDisk(count: number, ...flags: string[]): Promise<MemberOnDisk[]> {
  const root = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  const urls = (await freePorts(count)).map((port) => `http://127.0.0.1:${port}`);
  const members = urls.map(
    (url, at) =>
      new MemberOnDisk(join(root, `m${at}`), [
        `--name=m${at}`,
        '--listen-client-urls=http://127.0.0.1:0',
        '--advertise-client-urls=http://127.0.0.1:0',
        `--listen-peer-urls=${url}`,
        `--initial-advertise-peer-urls=${url}`,
        `--initial-cluster=${urls.map((one, place) => `m${place}=${one}`).join()}`,
        ...flags,
      ]),
  );
  onTestFinished(async () => {
    await Promise.all(members.map((member) => member.stop()));
    await rm(root, { recursive: true });
  });
  return members;
}

/** The path of the last file whose path matches. */
export function pathIn(files: Files, pattern: RegExp): string {
  return Object.keys(files)
    .toSorted()
    .findLast((path) => pattern.test(path))!;
}
