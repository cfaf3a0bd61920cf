/** The requests that etcd's benchmark tool sends. */
export interface ToolLoad {
  /** The tool's command and its flags. */
  readonly request: readonly string[];
  readonly writes: boolean;
  /** Set for the `watch` command, whose requests are puts and whose operations are the delivered events. */
  readonly watchersPerKey?: number;
}

/** One named load of etcd's benchmark tool. */
export interface Load extends ToolLoad {
  /** The name for `--operations`. */
  readonly operation: string;
  readonly members: number;
  readonly title: string;
}

/** The sizes from etcd's performance guide, with fewer keys. */
const values = ['--key-size=8', '--val-size=256', '--key-space-size=10000'];
export const puts = ['put', ...values, '--sequential-keys'];
/** A range that contains exactly one of the keys that `puts` writes. */
export const oneKey = ['range', 'b', 'c'];

const requests = [
  { operation: 'put', title: 'puts', request: puts, writes: true },
  { operation: 'range', title: 'linearizable ranges', request: [...oneKey, '--consistency=l'], writes: false },
  {
    operation: 'serializable-range',
    title: 'serializable ranges',
    request: [...oneKey, '--consistency=s'],
    writes: false,
  },
  { operation: 'txn-put', title: 'transactions of one put', request: ['txn-put', ...values], writes: true },
];

/** The loads, in the order in which they run. */
export const loads: readonly Load[] = [
  ...requests.map((request) => ({ ...request, members: 1, title: `${request.title}, one member` })),
  ...requests.map((request) => ({
    ...request,
    operation: `cluster-${request.operation}`,
    members: 3,
    title: `${request.title}, three members`,
  })),
];

/** The number of the tool's clients, and of the connections that they share. */
export interface Width {
  readonly clients: number;
  readonly connections: number;
}

/** Returns every combination of client and connection counts, omitting connections that no client would use. */
export function widths(clientCounts: readonly number[], connectionCounts: readonly number[]): Width[] {
  const all = clientCounts.flatMap((clients) =>
    connectionCounts.map((connections) => ({ clients, connections: Math.min(clients, connections) })),
  );
  return all.filter(
    ({ clients, connections }, at) =>
      all.findIndex((other) => other.clients === clients && other.connections === connections) === at,
  );
}
