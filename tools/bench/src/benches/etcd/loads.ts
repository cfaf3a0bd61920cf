/** What etcd's benchmark tool sends. */
export interface ToolLoad {
  /** The tool's command and its flags. */
  readonly request: readonly string[];
  readonly writes: boolean;
  /** Set for the `watch` command, whose requests are puts and whose operations are the delivered events. */
  readonly watchersPerKey?: number;
}

/** One way of asking a cluster, as etcd's benchmark tool has it. */
export interface Load extends ToolLoad {
  /** As `--operations` has it. */
  readonly operation: string;
  readonly members: number;
  readonly title: string;
}

/** As etcd's own performance guide has them, on fewer keys. */
const values = ['--key-size=8', '--val-size=256', '--key-space-size=10000'];
export const puts = ['put', ...values, '--sequential-keys'];
/** One of the keys that `puts` writes lies there. */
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

/** In the order in which they run. */
export const loads: readonly Load[] = [
  ...requests.map((request) => ({ ...request, members: 1, title: `${request.title}, one member` })),
  ...requests.map((request) => ({
    ...request,
    operation: `cluster-${request.operation}`,
    members: 3,
    title: `${request.title}, three members`,
  })),
];

/** How many clients of the tool share how many connections. */
export interface Width {
  readonly clients: number;
  readonly connections: number;
}

/** Every number of clients over every number of connections, without connections that no client would use. */
export function widths(clientCounts: readonly number[], connectionCounts: readonly number[]): Width[] {
  const all = clientCounts.flatMap((clients) =>
    connectionCounts.map((connections) => ({ clients, connections: Math.min(clients, connections) })),
  );
  return all.filter(
    ({ clients, connections }, at) =>
      all.findIndex((other) => other.clients === clients && other.connections === connections) === at,
  );
}
