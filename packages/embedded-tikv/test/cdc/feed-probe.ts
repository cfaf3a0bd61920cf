import { cdcMethods, cdcpb } from '@tikv-client/kvproto';
import type { DeepPartial } from '@tikv-client/kvproto';
import type { ClientStream, Metadata, Status } from '@tikv-client/transport';
import type { ClusterRegion } from '../../src/index.js';
import { textOf } from '../sim-cluster.js';
import type { SimCluster } from '../sim-cluster.js';

export interface ProbeOptions {
  /** Default: the leader of the region of the key `a`. */
  readonly storeId?: bigint | undefined;
  readonly method?: keyof typeof cdcMethods;
  readonly metadata?: Metadata;
}

/** Long enough for a short scan, and shorter than the interval of resolved timestamps. */
const settleMs = 20;

/** One stream to a store's CDC service. It records what arrives. */
export class FeedProbe {
  readonly stream: ClientStream;
  readonly messages: cdcpb.ChangeDataEvent[] = [];
  status: Status | undefined;
  readonly #sim: SimCluster;
  #taken = 0;
  #paused: Promise<void> | undefined;

  constructor(sim: SimCluster, { storeId, method = 'EventFeed', metadata }: ProbeOptions = {}) {
    this.#sim = sim;
    const id = storeId ?? sim.region('a').leaderStoreId;
    const channel = sim.network.open(sim.cluster.stores.find((store) => store.id === id)?.address ?? '');
    this.stream = channel.stream(
      cdcMethods[method].path,
      { deadline: Infinity, metadata },
      {
        onMessage: (message) => {
          this.messages.push(cdcpb.ChangeDataEvent.decode(Uint8Array.from(message)));
          return this.#paused;
        },
        onEnd: (status) => {
          this.status = status;
        },
      },
    );
  }

  get rows(): cdcpb.Event_Row[] {
    return this.events.flatMap(({ event }) => (event?.$case === 'entries' ? event.entries.entries : []));
  }

  get events(): cdcpb.Event[] {
    return this.messages.flatMap(({ events }) => events);
  }

  get errors(): cdcpb.Error[] {
    return this.events.flatMap(({ event }) => (event?.$case === 'error' ? [event.error] : []));
  }

  get resolved(): cdcpb.ResolvedTs[] {
    return this.messages.flatMap(({ resolvedTs }) => resolvedTs ?? []);
  }

  /** Sends a valid registration for a region, with `fields` replaced. */
  send(fields: DeepPartial<cdcpb.ChangeDataRequest> = {}, region: ClusterRegion = this.#sim.region('a')): this {
    const header = { clusterId: this.#sim.cluster.clusterId, ticdcVersion: '6.5.0', ...fields.header };
    const request = { regionId: region.id, regionEpoch: region.epoch, requestId: 1n, ...fields, header };
    this.stream.send(cdcMethods.EventFeed.request.encode(cdcpb.ChangeDataRequest.fromPartial(request)));
    return this;
  }

  /** Waits a little, and returns a line for each row and error that has arrived since the last call. */
  async take(): Promise<string[]> {
    await this.#sim.clock.advance(settleMs);
    const events = this.messages.slice(this.#taken).flatMap((message) => message.events);
    this.#taken = this.messages.length;
    return events.flatMap(({ event }) => {
      if (event?.$case === 'entries') return event.entries.entries.map(rowText);
      return event?.$case === 'error' ? Object.entries(event.error).flatMap(([name, set]) => (set ? [name] : [])) : [];
    });
  }

  /** Waits for one more round of resolved timestamps, and returns the last value. */
  async nextResolved(): Promise<bigint | undefined> {
    const before = this.resolved.length;
    await this.#sim.clock.advance(1000);
    return this.resolved.slice(before).at(-1)?.ts;
  }

  /** Stops reading until the returned function is called. */
  pause(): () => void {
    let resume = (): void => undefined;
    this.#paused = new Promise((resolve) => {
      resume = resolve;
    });
    return resume;
  }
}

/** For example `COMMITTED PUT a=new was old`. */
function rowText({ type, opType, key, value, oldValue }: cdcpb.Event_Row): string {
  const nameOf = (names: object, wanted: number): string =>
    Object.entries(names).find(([, one]) => one === wanted)?.[0] ?? '';
  const shown = (bytes: Uint8Array): string => (bytes.length > 20 ? `(${bytes.length} bytes)` : textOf(bytes));
  return [
    nameOf(cdcpb.Event_LogType, type),
    opType === 0 ? '' : nameOf(cdcpb.Event_Row_OpType, opType),
    value.length === 0 ? shown(key) : `${shown(key)}=${shown(value)}`,
    oldValue.length === 0 ? '' : `was ${shown(oldValue)}`,
  ]
    .filter((part) => part !== '')
    .join(' ');
}
