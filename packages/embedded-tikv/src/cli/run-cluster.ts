import { createLineLogger, systemClock } from '@tikv-client/runtime';
import { createGrpcListener } from '@tikv-client/transport';
import { withAdmin } from './admin-api.js';
import { parseCli } from './cli-options.js';
import { createEmbeddedCluster } from '../cluster/create-embedded-cluster.js';
import type { EmbeddedCluster } from '../cluster/embedded-cluster.js';

/** The parts of the process that the command uses. */
export interface CliProcess {
  readonly args: readonly string[];
  /** The program's version. */
  readonly version: string;
  writeOut(text: string): void;
  writeError(text: string): void;
  /** Resolves when the process receives a stop signal. */
  readonly stopped: Promise<void>;
}

/** The JSON line that lists the cluster's addresses. */
function readyLine(cluster: EmbeddedCluster): string {
  const stores = cluster.stores.map(({ id, address, statusAddress }) => ({
    id: Number(id),
    addr: address,
    status: statusAddress,
  }));
  return `${JSON.stringify({ pd: cluster.pdEndpoints, stores })}\n`;
}

function oneLine(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).replace(/\s*\n\s*/g, ' ');
}

/** Starts the cluster, prints its addresses, and runs it until `io.stopped` resolves. Returns the exit code. */
export async function runCluster(io: CliProcess): Promise<number> {
  const options = parseCli(io.args, io.version);
  if ('exitCode' in options) {
    if (options.exitCode === 0) {
      io.writeOut(options.text);
    } else {
      io.writeError(options.text);
    }
    return options.exitCode;
  }
  let cluster: EmbeddedCluster | undefined;
  // Log the problems that clients rarely report: closed connections, and requests that would harm a real cluster.
  const lines = { write: (line: string) => io.writeError(line), clock: systemClock, format: 'text' } as const;
  const logger = createLineLogger({ ...lines, level: 'warn' });
  const plain = createGrpcListener({ logger: createLineLogger(lines) });
  const listener = options.admin ? withAdmin(plain, () => cluster) : plain;
  try {
    cluster = await createEmbeddedCluster(options.cluster, { listener, logger });
  } catch (error) {
    io.writeError(`error: ${oneLine(error)}\n`);
    return 1;
  }
  io.writeOut(readyLine(cluster));
  await io.stopped;
  await cluster.close();
  return 0;
}
