import { etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { MemberFolders } from '../../src/cli/replace-member.js';
import { runServer } from '../../src/cli/run-server.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command, endpointOf } from './command.js';

const key = Buffer.from('key');

export const flagsOf = ({ dataDir, walDir = '' }: MemberFolders): string[] => [
  `--data-dir=${dataDir}`,
  `--wal-dir=${walDir}`,
];

export async function stop(server: Command): Promise<void> {
  server.stop();
  await server.exitCode;
}

/** Creates a folder for the current test, and returns the commands on single members in it. */
export async function memberHome(engine = 'memory') {
  const root = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const backup = join(root, 'backup.db');
  const foldersOf = (name: string, hasWalDir: boolean): MemberFolders => ({
    dataDir: join(root, name, 'data'),
    walDir: hasWalDir ? join(root, name, 'wal') : undefined,
  });
  const restore = (folders: MemberFolders, ...more: string[]): Command =>
    new Command(runSnapshot, 'snapshot', 'restore', backup, ...flagsOf(folders), ...more);

  function start(folders: MemberFolders, ...more: string[]): Command {
    const urls = ['listen-client', 'advertise-client', 'listen-peer'].map(
      (name) => `--${name}-urls=http://127.0.0.1:0`,
    );
    return new Command(runServer, ...flagsOf(folders), ...urls, `--engine=${engine}`, ...more);
  }

  /** Starts a member whose key has the value `current`, after it was saved to `backup` with the value `saved`. */
  async function startWithBackup(folders: MemberFolders, ...more: string[]): Promise<Command> {
    const server = start(folders, ...more);
    const endpoint = await endpointOf(server);
    const channel = createGrpcTransport().open(endpoint);
    const put = (value: string) => {
      const request = etcdserverpb.PutRequest.fromPartial({ key, value: Buffer.from(value) });
      return callMethod(channel, kvMethods.Put, request, { deadline: Infinity });
    };
    await put('saved');
    expect(await new Command(runSnapshot, 'snapshot', 'save', backup, '--endpoints', endpoint).exitCode).toBe(0);
    await put('current');
    channel.close();
    return server;
  }

  /** Starts a member, and returns the key's value or `no start`. */
  async function valueIn(folders: MemberFolders, ...more: string[]): Promise<string> {
    const server = start(folders, ...more);
    const endpoint = await Promise.race([endpointOf(server), server.exitCode]);
    if (typeof endpoint === 'number') return 'no start';
    const channel = createGrpcTransport().open(endpoint);
    const request = etcdserverpb.RangeRequest.fromPartial({ key });
    const { kvs } = await callMethod(channel, kvMethods.Range, request, { deadline: Infinity });
    channel.close();
    await stop(server);
    return kvs.map(({ value }) => Buffer.from(value).toString()).join();
  }

  return { root, backup, foldersOf, restore, start, startWithBackup, valueIn };
}
