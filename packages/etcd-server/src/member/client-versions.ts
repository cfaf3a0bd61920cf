import type { Metadata } from '@tikv-client/transport';
import type { Registry } from 'prom-client';
import { BufferedCounter } from './buffered-counter.js';
import type { CounterCell } from './buffered-counter.js';

/** Limits the number of label values, which clients choose and could otherwise use to fill memory. */
const maxVersions = 100;

/** Counts requests by the client API version in their metadata. */
export class ClientVersions {
  readonly #requests: BufferedCounter;
  readonly #cells = { unary: new Map<string, CounterCell>(), stream: new Map<string, CounterCell>() };

  constructor(registry: Registry) {
    this.#requests = new BufferedCounter({
      name: 'etcd_server_client_requests_total',
      help: 'Requests, by the API version that the client reports.',
      labelNames: ['type', 'client_api_version'],
      registry,
    });
  }

  add(type: 'unary' | 'stream', metadata: Metadata): void {
    const cells = this.#cells[type];
    const version = versionIn(metadata);
    let cell = cells.get(version);
    if (cell === undefined) {
      const name = cells.size < maxVersions ? version : 'unknown';
      cell = cells.get(name) ?? this.#requests.of({ type, client_api_version: name });
      cells.set(name, cell);
    }
    cell.add();
  }
}

function versionIn(metadata: Metadata): string {
  for (const [name, value] of metadata) if (name === 'client-api-version' && typeof value === 'string') return value;
  return 'unknown';
}
