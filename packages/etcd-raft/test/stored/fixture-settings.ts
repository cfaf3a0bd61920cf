/** The revision that the history compacts. */
export const compactedRevision = 5;
export const passwords = { root: 'root-password', alice: 'second-password' } as const;

/** Flags of the member in every fixture. It listens on free ports, and nothing connects to the URLs that it advertises. */
export const memberFlags = [
  '--name=fixture',
  '--listen-client-urls=http://127.0.0.1:0',
  '--listen-peer-urls=http://127.0.0.1:0',
  '--advertise-client-urls=http://localhost:2379',
  '--bcrypt-cost=4',
];

/** The data directories of one release. `formats` are the versions of their log segments, oldest segment first. */
export const dataDirectories = [
  { name: 'memory', engine: 'memory', formats: [2], tailFlags: [] },
  { name: 'memory-no-fsync', engine: 'memory', formats: [2, 1], tailFlags: ['--unsafe-no-fsync'] },
  { name: 'rocksdb', engine: 'rocksdb', formats: [2], tailFlags: [] },
] as const;
