import { execFile } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { reservePort } from '@tikv-client/simulator';
import type { PeerResult } from '../../runner/peer-result.js';
import { buildGo } from '../../runner/toolchains.js';
import { launchDaemon } from '../../runner/launch.js';
import { eventually } from '../../runner/eventually.js';
import { runProgram } from './run-program.js';
import type { ProgramSurroundings, RunningProgram } from './run-program.js';

const run = promisify(execFile);

/** Runs the name server CoreDNS, which reads a key for each DNS query. */
export function runCoreDns(): Promise<PeerResult> {
  const program = buildGo('etcd/coredns');
  return runProgram('1.15.0', (surroundings) => startCoreDns(program, surroundings));
}

async function startCoreDns(program: string, surroundings: ProgramSurroundings): Promise<RunningProgram> {
  const { endpoints, folder, etcdctl } = surroundings;
  // Release the port at once: its reservation is a UDP socket, and CoreDNS must bind the same UDP port.
  const reserved = await reservePort();
  reserved.release();
  const servers = endpoints.map((endpoint) => `http://${endpoint}`).join(' ');
  const corefile = join(folder, 'Corefile');
  writeFileSync(
    corefile,
    `staging.example:${reserved.port} {\n  bind 127.0.0.1\n  errors\n  etcd {\n    endpoint ${servers}\n  }\n}\n`,
  );
  const coredns = launchDaemon('coredns', folder, [program, '-conf', corefile]);
  const resolver = new Resolver({ timeout: 3_000, tries: 1 });
  resolver.setServers([`127.0.0.1:${reserved.port}`]);

  const set = async (name: string, address: string): Promise<void> => {
    const record = JSON.stringify({ host: address, ttl: 1 });
    await run(etcdctl, ['put', `/skydns/example/staging/${name}`, record, '--endpoints', endpoints.join()]);
  };
  const is = (name: string, address: string): Promise<void> =>
    eventually(`${name} is ${address}`, async () => {
      const found = await resolver.resolve4(`${name}.staging.example`);
      return found.join() === address;
    });
  const namesFollow = async (made: string, kept: string): Promise<void> => {
    await is(kept, '10.0.0.1');
    await set(made, '10.0.0.1');
    await is(made, '10.0.0.1');
    await set(kept, '10.0.0.2');
    await is(kept, '10.0.0.2');
  };
  return {
    onEtcd: {
      'a name resolves once its key is written': async () => {
        await set('first', '10.0.0.1');
        await is('first', '10.0.0.1');
      },
    },
    onOurs: { 'names follow their keys': () => namesFollow('second', 'first') },
    afterKill: { 'names follow their keys': () => namesFollow('third', 'second') },
    async stop() {
      resolver.cancel();
      await coredns.kill();
    },
  };
}
