import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { DriverCommand } from '../runner/driver.js';
import { buildGo, buildJava, buildPython, buildRust, peersFolder, programsFolder } from '../runner/toolchains.js';

export type ApiVersion = 'v1' | 'v1ttl' | 'v2';

/** The flags that start an embedded cluster with this API version. */
export function apiFlags(api: ApiVersion): readonly string[] {
  if (api === 'v2') return ['--api-version', '2'];
  return api === 'v1ttl' ? ['--enable-ttl'] : [];
}

/** A client that runs one of the shared case lists. */
export interface Peer {
  readonly name: string;
  readonly about: string;
  readonly list: 'raw' | 'txn';
  /** The clusters to run on, one after the other. */
  readonly apis: readonly ApiVersion[];
  /**
   * Whether it also runs the cases that send single RPCs directly. Those cases test the server, and few clients can
   * send such RPCs.
   */
  readonly commands?: boolean;
  /** Whether it runs only when selected by name. */
  readonly long?: boolean;
  /**
   * Builds the driver, a program that performs the cases' steps with this client, and returns a function that creates
   * its command line. Throws `PeerUnavailable` if its toolchain is missing.
   */
  prepare(): (pd: readonly string[], api: ApiVersion) => DriverCommand;
}

type PeerList = Pick<Peer, 'name' | 'about' | 'list' | 'apis' | 'commands' | 'long'>;

function go(peer: PeerList, variant?: 'newest'): Peer {
  return {
    ...peer,
    prepare() {
      const binary = buildGo('tikv/go', variant);
      const mode = (api: ApiVersion): string => (peer.list === 'raw' ? api : api === 'v2' ? 'txn-v2' : 'txn');
      return (pd, api) => ({ command: binary, args: [mode(api), ...pd] });
    },
  };
}

function java(peer: PeerList): Peer {
  return {
    ...peer,
    prepare() {
      const classPath = buildJava('tikv/java');
      const flags = ['-Xmx1g', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.defaultLogLevel=off'];
      const mode = (api: ApiVersion): string => (api === 'v2' ? `${peer.list}-v2` : peer.list);
      return (pd, api) => ({
        command: 'java',
        args: [...flags, '-cp', classPath, 'peer.Peer', mode(api), pd.join(','), '3.3.5'],
      });
    },
  };
}

function python(peer: PeerList): Peer {
  return {
    ...peer,
    prepare() {
      const interpreter = buildPython('tikv/python');
      return (pd) => ({ command: interpreter, args: [join(programsFolder, 'tikv/python/peer.py'), peer.list, ...pd] });
    },
  };
}

/** The Rust client takes minutes to build, so it runs only when selected by name. */
function rust(peer: PeerList): Peer {
  return {
    ...peer,
    long: true,
    prepare() {
      const binary = buildRust('tikv/rust');
      const mode = (api: ApiVersion): string => (api === 'v2' ? `${peer.list}-v2` : peer.list);
      return (pd, api) => ({ command: binary, args: [mode(api), ...pd] });
    },
  };
}

function ours(peer: PeerList, flags: readonly string[] = []): Peer {
  const program = fileURLToPath(new URL(peer.list === 'raw' ? 'raw/ours.ts' : 'txn/ours-txn.ts', import.meta.url));
  // PEERS_FROM_SOURCE=1 runs our client from source, which saves a build during development.
  const conditions = process.env['PEERS_FROM_SOURCE'] === '1' ? ['--conditions=source'] : [];
  const node = [...conditions, '--import', 'tsx', program];
  return {
    ...peer,
    prepare: () => (pd, api) => ({
      command: process.execPath,
      args: [...node, api, ...flags, ...pd],
      cwd: peersFolder,
    }),
  };
}

const rawV1 = { list: 'raw', apis: ['v1ttl', 'v1'] } as const;
const rawV2 = { list: 'raw', apis: ['v2'] } as const;
const txnV1 = { list: 'txn', apis: ['v1'] } as const;
const txnV2 = { list: 'txn', apis: ['v2'] } as const;
const commands = true;
/** Marks a variant that runs only by name. The default jobs cover its cases and its client. */
const long = true;

export const peers: readonly Peer[] = [
  go({ name: 'go', about: 'client-go, BatchCommands', ...rawV1 }),
  go({ name: 'go-newest', about: 'client-go of August 2026', ...rawV1, long }, 'newest'),
  go({ name: 'go-v2', about: 'the same under API v2', ...rawV2 }),
  java({ name: 'java', about: 'tikv-client-java, unary', ...rawV1 }),
  java({ name: 'java-v2', about: 'the same under API v2', ...rawV2, long }),
  python({ name: 'python', about: 'tikv-client for Python, unary', ...rawV1 }),
  rust({ name: 'rust', about: 'tikv-client for Rust, unary', ...rawV1 }),
  rust({ name: 'rust-v2', about: 'the same under API v2', ...rawV2 }),
  ours({ name: 'ours', about: 'tikv-client (ours), BatchCommands', ...rawV1 }),
  ours({ name: 'ours-v2', about: 'the same under API v2', ...rawV2 }),
  ours({ name: 'ours-unary', about: 'tikv-client (ours), unary', ...rawV1 }, ['--unary']),
  go({ name: 'go-txn', about: 'client-go: transactions and commands', ...txnV1, commands }),
  go({ name: 'go-txn-newest', about: 'client-go of August 2026', ...txnV1, commands, long }, 'newest'),
  go({ name: 'go-txn-v2', about: 'the same under API v2', ...txnV2, commands, long }),
  java({ name: 'java-txn', about: 'tikv-client-java: two-phase commits, snapshots', ...txnV1, long }),
  python({ name: 'python-txn', about: 'tikv-client for Python: both kinds of transaction', ...txnV1 }),
  rust({ name: 'rust-txn', about: 'tikv-client for Rust: both kinds of transaction', ...txnV1 }),
  rust({ name: 'rust-txn-v2', about: 'the same under API v2', ...txnV2 }),
  ours({ name: 'ours-txn', about: 'tikv-client (ours): transactions and commands', ...txnV1, commands }),
  ours({ name: 'ours-txn-v2', about: 'the same under API v2', ...txnV2, commands }),
  ours({ name: 'ours-txn-2pc', about: 'ours, every commit in two phases', ...txnV1 }, ['--commit=2pc']),
  ours({ name: 'ours-txn-async', about: 'ours, async commits and two phases', ...txnV1, long }, ['--commit=async']),
  ours({ name: 'ours-txn-1pc', about: 'ours, one phase or two', ...txnV1, long }, ['--commit=1pc']),
];
