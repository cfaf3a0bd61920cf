import { createSocket } from 'node:dgram';
import { EventEmitter, once } from 'node:events';
import { onTestFinished } from 'vitest';

/** IPv4 addresses, or a way to fail. */
export type NameRecord = readonly string[] | 'silent' | 'servfail';

export interface NameServer {
  /** `host:port`, for `Resolver.setServers`. */
  readonly address: string;
  /** The names of the A and PTR queries so far, without retransmissions. */
  readonly queries: readonly string[];
  /** Resolves once a name has been queried. */
  queried(name: string): Promise<void>;
}

const types = { a: 1, aaaa: 28 };
const responseCodes = { ok: 0, servfail: 2, nxdomain: 3 };

/** Starts a DNS server on loopback for the current test. It reads `records` for each query. */
export async function startNameServer(records: Readonly<Record<string, NameRecord>>): Promise<NameServer> {
  const queries: string[] = [];
  const seen = new Set<string>();
  const events = new EventEmitter();
  const socket = createSocket('udp4').on('message', (query, from) => {
    const labels: string[] = [];
    let at = 12;
    for (; query[at] !== 0; at += 1 + query[at]!) labels.push(query.toString('latin1', at + 1, at + 1 + query[at]!));
    const [name, type] = [labels.join('.').toLowerCase(), query.readUInt16BE(at + 1)];
    const id = `${query.readUInt16BE(0)} ${name}`;
    if (type !== types.aaaa && !seen.has(id)) queries.push(name);
    seen.add(id);
    events.emit('query');

    const record = records[name];
    if (record === 'silent') return;
    const addresses = type === types.a && typeof record === 'object' ? record : [];
    const code = record === undefined ? 'nxdomain' : record === 'servfail' ? record : 'ok';
    const head = Buffer.from(query.subarray(0, at + 5));
    head.writeUInt16BE(0x8580 + responseCodes[code], 2);
    head.writeUInt16BE(addresses.length, 6);
    head.writeUInt32BE(0, 8);
    const rows = addresses.map((one) =>
      Buffer.of(0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 5, 0, 4, ...one.split('.').map(Number)),
    );
    socket.send(Buffer.concat([head, ...rows]), from.port, from.address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void socket.close());
  return {
    address: `127.0.0.1:${socket.address().port}`,
    queries,
    async queried(name) {
      while (!queries.includes(name)) await once(events, 'query');
    },
  };
}
