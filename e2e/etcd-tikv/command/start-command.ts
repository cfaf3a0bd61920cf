import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import { freePorts } from '@tikv-client/simulator';
import { onTestFinished } from 'vitest';
import { Command } from '../../../packages/etcd-raft/test/cli/command.js';
import { runFrontEnd } from '../../../packages/etcd-tikv/src/cli/run-front-end.js';

export async function startTikv(options: EmbeddedClusterOptions = {}): Promise<EmbeddedCluster> {
  const cluster = await createEmbeddedCluster({ stores: 1, ...options });
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Returns a free client URL, and the flags that select it and a free peer URL. */
export async function freeUrls(scheme = 'http'): Promise<{ readonly url: string; readonly flags: string[] }> {
  const [url, peerUrl] = (await freePorts(2)).map((port) => `${scheme}://127.0.0.1:${port}`) as [string, string];
  return {
    url,
    flags: [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, `--listen-peer-urls=${peerUrl}`],
  };
}

/** Runs the command in this process until the test ends. */
export function runCommand(...flags: string[]): Command {
  const command = new Command(runFrontEnd, ...flags);
  onTestFinished(async () => {
    command.stop();
    await command.exitCode;
  });
  return command;
}

/** Runs the command on free ports, and resolves when it serves clients. */
export async function startFrontEnd(
  scheme: 'http' | 'https',
  ...flags: string[]
): Promise<{ readonly url: string; readonly command: Command }> {
  const urls = await freeUrls(scheme);
  const command = runCommand(...urls.flags, ...flags);
  const first = await Promise.race([command.line('ready to serve client requests'), command.exitCode]);
  if (typeof first === 'number') throw new Error(`etcd-tikv exited with ${first}\n${command.lines.join('\n')}`);
  return { url: urls.url, command };
}

export function connect(url: string, options: Omit<EtcdClientOptions, 'endpoints'> = {}): EtcdClient {
  const client = createEtcdClient({ endpoints: url, timeoutMs: 30_000, ...options });
  onTestFinished(() => client.close());
  return client;
}
