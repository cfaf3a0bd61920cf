import { join } from 'node:path';
import type { PeerResult } from '../runner/peer-result.js';
import { buildJava, buildPython, programsFolder } from '../runner/toolchains.js';
import { clientProcess, compareClient } from './client-steps.js';

export async function runJetcd(): Promise<PeerResult> {
  const classPath = buildJava('etcd/jetcd');
  const args = ['-XX:TieredStopAtLevel=1', '-cp', classPath, 'peer.Peer'];
  return compareClient('0.8.7', (endpoints) => clientProcess({ command: 'java', args: [...args, ...endpoints] }));
}

export async function runEtcdClientPy(): Promise<PeerResult> {
  const command = buildPython('etcd/etcd-client-py');
  const program = join(programsFolder, 'etcd/etcd-client-py/peer.py');
  return compareClient('0.5.1', (endpoints) => clientProcess({ command, args: [program, ...endpoints] }));
}

export async function runEtcd3gw(): Promise<PeerResult> {
  const command = buildPython('etcd/etcd3gw');
  const program = join(programsFolder, 'etcd/etcd3gw/peer.py');
  return compareClient('2.8.0', (endpoints) => clientProcess({ command, args: [program, ...endpoints] }));
}
