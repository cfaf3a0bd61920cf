import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { peersFolder } from '../runner/toolchains.js';

/**
 * Calls `use` with a copy of `cases/etcd` whose address placeholders are filled in. Clients and servers dial those
 * addresses, so this process owns them.
 *
 * - `{unused}` refuses connections.
 * - `{peer0}` to `{peer9}` close each connection at once. Their ports are ephemeral, so they are not masked when the
 *   servers' outputs are compared.
 */
export async function withCaseFiles<T>(use: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-cases-'));
  const peers = Array.from({ length: 10 }, () => createServer((socket) => socket.destroy()).listen(0, '127.0.0.1'));
  try {
    await Promise.all(peers.map((peer) => once(peer, 'listening')));
    const [unused] = await freePorts(1);
    const addressOf = (_: string, peer: string | undefined): string =>
      `127.0.0.1:${peer === undefined ? unused : (peers[Number(peer)]!.address() as AddressInfo).port}`;
    cpSync(join(peersFolder, 'cases/etcd'), folder, { recursive: true });
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      if (!name.endsWith('.txt')) continue;
      const file = join(folder, name);
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/\{(?:unused|peer(\d))\}/g, addressOf));
    }
    return await use(folder);
  } finally {
    for (const peer of peers) peer.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
