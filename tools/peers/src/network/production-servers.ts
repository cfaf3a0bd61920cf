import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { argumentsOf, mutualTlsFlags, readyLine } from '../etcd/etcd-servers.js';
import type { EtcdFlags } from '../etcd/etcd-servers.js';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';

export interface Site {
  /** The path of Node. */
  readonly node: string;
  /** The project that has the packages installed. */
  readonly project: string;
  /** The folder for certificates and data. */
  readonly folder: string;
}

export interface Member {
  readonly port: number;
  readonly process: ServerProcess;
}

/** Launches three members of the installed `etcd-raft`. */
export function launchRaft(site: Site): Promise<Member[]> {
  return launchMembers(site, 'etcd-raft', 3, (name, peerUrls) => ({
    'data-dir': join(site.folder, name),
    'initial-cluster': peerUrls.map((url, place) => `m${place}=${url}`).join(),
  }));
}

/** Launches two front ends of the installed `etcd-tikv`. */
export function launchFrontEnds(site: Site, pd: readonly string[]): Promise<Member[]> {
  const file = (name: string): string => encodeURIComponent(join(site.folder, name));
  const url = `tikv://${pd.join()}?ca=${file('ca.crt')}&cert=${file('server.crt')}&key=${file('server.key')}`;
  return launchMembers(site, 'etcd-tikv', 2, () => ({ pd: url }));
}

/** Every port needs a client certificate, and is advertised under a host name. */
async function launchMembers(
  { node, project, folder }: Site,
  command: string,
  size: number,
  flagsOf: (name: string, peerUrls: readonly string[]) => EtcdFlags,
): Promise<Member[]> {
  const ports = await freePorts(2 * size);
  const peerUrls = ports.slice(size).map((port) => `https://localhost:${port}`);
  return ports.slice(0, size).map((port, place) => {
    const flags = argumentsOf({
      name: `m${place}`,
      'listen-client-urls': `https://127.0.0.1:${port}`,
      'advertise-client-urls': `https://localhost:${port}`,
      'listen-peer-urls': `https://127.0.0.1:${ports[size + place]}`,
      'initial-advertise-peer-urls': peerUrls[place]!,
      'cert-file': join(folder, 'server.crt'),
      'key-file': join(folder, 'server.key'),
      'bcrypt-cost': 4,
      ...mutualTlsFlags(folder),
      ...flagsOf(`m${place}`, peerUrls),
    });
    return { port, process: launch([node, join(project, 'node_modules/.bin', command), ...flags], { readyLine }) };
  });
}
