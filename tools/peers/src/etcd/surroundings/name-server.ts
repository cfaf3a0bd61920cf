import { createSocket } from 'node:dgram';
import type { RemoteInfo } from 'node:dgram';
import { once } from 'node:events';

/** The layout of a DNS message is in RFC 1035, section 4.1. */
const headerBytes = 12;
const typeA = 1;
const authoritativeResponse = 0x8580;
/** The name of the question, type A, class IN, a TTL of 0, and the address 127.0.0.1. */
const loopbackRecord = Buffer.of(0xc0, headerBytes, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 127, 0, 0, 1);

const responseCodes = { SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 };

/** Returns how a query fails, or `undefined` if it succeeds. `isA` is whether it is for IPv4 addresses. */
export type NameFault = (name: string, isA: boolean) => keyof typeof responseCodes | 'drop' | undefined;

/** A DNS server that resolves every name to 127.0.0.1, and can delay or fail queries. Use it in a private network only. */
export class NameServer {
  fault: NameFault | undefined;
  readonly #socket = createSocket('udp4');
  readonly #held: { readonly name: string; readonly query: Buffer; readonly from: RemoteInfo }[] = [];
  #isSlow: (name: string) => boolean = () => false;

  /** Listens on port 53 of the loopback interface. */
  async listen(address = '127.0.0.1'): Promise<void> {
    this.#socket.on('message', (query, from) => this.#receive(query, from));
    await once(this.#socket.bind(53, address), 'listening');
  }

  /** The names of the queries that wait for a response. */
  get heldNames(): string[] {
    return this.#held.map(({ name }) => name);
  }

  /** Holds the queries for the names that `isSlow` selects, and responds to all others, also to those held so far. */
  hold(isSlow: (name: string) => boolean): void {
    this.#isSlow = isSlow;
    for (const { query, from } of this.#held.splice(0)) this.#receive(query, from);
  }

  /** Stops listening. */
  close(): void {
    this.#socket.close();
  }

  #receive(query: Buffer, from: RemoteInfo): void {
    const labels: string[] = [];
    let at = headerBytes;
    for (; query[at]! > 0; at += query[at]! + 1) labels.push(query.toString('latin1', at + 1, at + 1 + query[at]!));
    const name = labels.join('.');
    if (this.#isSlow(name)) return void this.#held.push({ name, query, from });
    const isA = query.readUInt16BE(at + 1) === typeA;
    const fault = this.fault?.(name, isA);
    if (fault === 'drop') return;
    const records = isA && fault === undefined ? [loopbackRecord] : [];
    const response = Buffer.concat([query.subarray(0, at + 5), ...records]);
    response.writeUInt16BE(authoritativeResponse | (fault === undefined ? 0 : responseCodes[fault]), 2);
    response.writeUInt16BE(records.length, 6);
    response.writeUInt32BE(0, 8);
    this.#socket.send(response, from.port, from.address);
  }
}
