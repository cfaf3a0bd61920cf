/** Which packages one package may import. Names without their scope, as the folders under `packages/`. */
export interface Layer {
  readonly layer: 'base' | 'client' | 'server' | 'service' | 'testing';
  readonly mayImport: readonly string[];
  /** Packages that only test files may import, through devDependencies. */
  readonly testsMayImport?: readonly string[];
  /** Optional peer dependencies, which may be loaded only on demand, with `await import(…)`. */
  readonly mayLoad?: readonly string[];
}

/** The base packages that all client packages and several server packages may import. */
const base = ['runtime', 'errors', 'codec', 'interceptor', 'latch', 'backoff'] as const;
const testing = ['checkers', 'simulator'] as const;

function client(...mayImport: string[]): Layer {
  return { layer: 'client', mayImport: [...base, ...mayImport], testsMayImport: testing };
}

/** The layering table. Every package must have a row here. */
export const layers: Readonly<Record<string, Layer>> = {
  runtime: { layer: 'base', mayImport: [] },
  wire: { layer: 'base', mayImport: [] },
  codec: { layer: 'base', mayImport: [] },
  errors: { layer: 'base', mayImport: [] },
  kvproto: { layer: 'base', mayImport: ['wire'] },
  'etcd-proto': { layer: 'base', mayImport: ['wire'] },
  interceptor: { layer: 'base', mayImport: [] },
  latch: { layer: 'base', mayImport: [] },
  'text-file': { layer: 'base', mayImport: [] },
  backoff: { layer: 'base', mayImport: ['runtime', 'errors'] },
  http2: { layer: 'base', mayImport: ['runtime', 'errors'] },
  transport: { layer: 'base', mayImport: ['runtime', 'wire', 'errors', 'http2'] },

  rpc: client('transport', 'kvproto'),
  'pd-client': client('transport', 'kvproto', 'etcd-proto'),
  'region-cache': client('kvproto'),
  'region-request': client('region-cache', 'rpc', 'kvproto'),
  'resource-control': client('region-request', 'kvproto'),
  'change-feed': client('region-cache', 'transport', 'kvproto'),
  rawkv: client('region-request', 'change-feed', 'kvproto'),
  txnkv: client('region-request', 'change-feed', 'kvproto'),
  connection: client(
    'text-file',
    'kvproto',
    'transport',
    'rpc',
    'pd-client',
    'region-cache',
    'region-request',
    'resource-control',
    'change-feed',
  ),
  admin: client('kvproto', 'rpc', 'pd-client', 'region-cache', 'connection', 'txnkv'),
  telemetry: client('kvproto', 'region-cache', 'region-request', 'change-feed', 'rawkv', 'txnkv'),
  'tikv-client': client(
    'connection',
    'admin',
    'telemetry',
    'kvproto',
    'transport',
    'rpc',
    'pd-client',
    'region-cache',
    'region-request',
    'resource-control',
    'change-feed',
    'rawkv',
    'txnkv',
  ),
  'tikv-cli': client('text-file', 'tikv-client'),
  'etcd-client': client('http2', 'etcd-proto'),
  etcd3: client('etcd-client', 'etcd-proto'),

  engine: { layer: 'server', mayImport: ['runtime'] },
  'engine-rocksdb': { layer: 'server', mayImport: ['engine', 'runtime'] },
  percolator: { layer: 'server', mayImport: ['engine', 'codec', 'kvproto'], testsMayImport: ['simulator'] },
  'embedded-tikv': {
    layer: 'server',
    mayImport: [...base, 'percolator', 'engine', 'transport', 'kvproto', 'etcd-proto'],
    testsMayImport: testing,
  },
  raft: { layer: 'server', mayImport: ['wire'], testsMayImport: testing },
  replication: { layer: 'server', mayImport: ['runtime'] },
  'raft-node': {
    layer: 'server',
    mayImport: ['runtime', 'errors', 'raft', 'replication', 'transport'],
    testsMayImport: testing,
  },
  'etcd-server': {
    layer: 'server',
    mayImport: [...base, 'text-file', 'wire', 'replication', 'engine', 'http2', 'transport', 'etcd-proto'],
    testsMayImport: [...testing, 'engine-rocksdb'],
  },
  'etcd-raft': {
    layer: 'server',
    mayImport: [
      ...base,
      'text-file',
      'wire',
      'replication',
      'raft-node',
      'engine',
      'transport',
      'etcd-proto',
      'etcd-server',
    ],
    testsMayImport: [...testing, 'engine-rocksdb'],
    mayLoad: ['engine-rocksdb'],
  },

  'etcd-tikv': {
    layer: 'service',
    mayImport: [
      ...base,
      'wire',
      'transport',
      'etcd-proto',
      'replication',
      'etcd-server',
      'tikv-client',
      'embedded-tikv',
    ],
    testsMayImport: [...testing, 'etcd-client', 'etcd-raft'],
  },

  checkers: { layer: 'testing', mayImport: [] },
  simulator: { layer: 'testing', mayImport: ['runtime', 'transport'] },
  'app-simulator': {
    layer: 'testing',
    mayImport: [
      'codec',
      'embedded-tikv',
      'errors',
      'etcd-client',
      'etcd-proto',
      'etcd-raft',
      'kvproto',
      'runtime',
      'simulator',
      'transport',
      'tikv-client',
    ],
  },
  workflow: { layer: 'testing', mayImport: ['runtime', 'errors'] },
  'sql-session': { layer: 'testing', mayImport: ['runtime', 'errors'] },
  'sql-schedule': { layer: 'testing', mayImport: ['runtime', 'errors', 'text-file', 'simulator', 'sql-session'] },
  workloads: { layer: 'testing', mayImport: ['runtime', 'checkers'] },
  'tidb-import-mock': { layer: 'testing', mayImport: ['runtime'], testsMayImport: ['sql-session'] },
  'sql-test': {
    layer: 'testing',
    mayImport: ['runtime', 'errors', ...testing, 'workflow', 'sql-session', 'sql-schedule', 'workloads'],
    testsMayImport: ['tidb-import-mock'],
  },
  'test-harness': {
    layer: 'testing',
    mayImport: [
      'runtime',
      'errors',
      'backoff',
      'text-file',
      'checkers',
      'simulator',
      'workflow',
      'sql-session',
      'sql-schedule',
      'workloads',
      'sql-test',
      'tidb-import-mock',
      'tikv-client',
      'etcd-client',
      'embedded-tikv',
      'etcd-raft',
    ],
  },
};
