import type { ServerTls } from './server-config.js';
import { callServer } from './server-http.js';

/** A region as PD's HTTP API reports it. Keys are upper-case hex. */
interface PdRegion {
  readonly id: number;
  readonly start_key: string;
  readonly end_key: string;
  readonly peers: readonly { readonly store_id: number; readonly role_name: string }[];
  readonly leader?: { readonly store_id?: number };
  readonly pending_peers?: readonly unknown[];
}

interface PdStore {
  readonly id: number;
  readonly address: string;
  readonly state_name: string;
}

const requestTimeoutMs = 30_000;

/** The calls of PD's HTTP API that set up and disturb a real cluster. */
export class PdApi {
  readonly #address: string;
  readonly #tls: ServerTls | undefined;

  constructor(address: string, tls?: ServerTls) {
    this.#tls = tls;
    this.#address = address;
  }

  async hasLeader(): Promise<boolean> {
    return ((await this.#call('leader')) as { name?: string } | null)?.name !== undefined;
  }

  async stores(): Promise<PdStore[]> {
    const { stores } = (await this.#call('stores')) as { stores: readonly { store: PdStore }[] };
    return stores.map(({ store }) => store);
  }

  async regions(): Promise<readonly PdRegion[]> {
    return ((await this.#call('regions')) as { regions: readonly PdRegion[] }).regions;
  }

  /** Throws while PD knows no region for the key, as happens briefly during a split. */
  async regionOf(key: Uint8Array): Promise<PdRegion> {
    const at = hex(key);
    const region = (await this.regions()).find(({ start_key: start, end_key: end }) => {
      return start <= at && (end === '' || at < end);
    });
    if (region === undefined) throw new Error(`PD has no region for key ${at}`);
    return region;
  }

  async regionEndingAt(key: Uint8Array): Promise<PdRegion | undefined> {
    return (await this.regions()).find(({ end_key: end }) => end === hex(key));
  }

  /**
   * Returns true if PD already reports a region that starts at the key. Otherwise requests a split and returns false.
   */
  async trySplit(key: Uint8Array): Promise<boolean> {
    const { id, start_key: start } = await this.regionOf(key);
    if (start === hex(key)) return true;
    await this.#call('operators', { name: 'split-region', region_id: id, policy: 'usekey', keys: [hex(key)] });
    return false;
  }

  /**
   * Returns true if PD already reports the store as the leader. Otherwise requests a leader transfer and returns false.
   */
  async tryTransferLeader(regionId: number, storeId: number): Promise<boolean> {
    const { leader } = (await this.#call(`region/id/${regionId}`)) as PdRegion;
    if (leader?.store_id === storeId) return true;
    await this.#call('operators', { name: 'transfer-leader', region_id: regionId, to_store_id: storeId }).catch(
      (error: unknown) => {
        // PD rejects a store that has just restarted or resumed, until its next heartbeats.
        if (!String(error).includes('target leader is not allowed')) throw error;
      },
    );
    return false;
  }

  /** Returns true if PD no longer reports the source. Otherwise requests a merge into its neighbour and returns false. */
  async tryMerge(sourceId: number, targetId: number): Promise<boolean> {
    if ((await this.regions()).every(({ id }) => id !== sourceId)) return true;
    await this.#call('operators', { name: 'merge-region', source_region_id: sourceId, target_region_id: targetId });
    return false;
  }

  /** Lifts the default limit of 15 new replicas per store and minute. */
  async liftStoreLimit(): Promise<void> {
    await this.#call('stores/limit', { rate: 6000 });
  }

  async #call(path: string, body?: object): Promise<unknown> {
    const options = { body, tls: this.#tls, timeoutMs: requestTimeoutMs };
    return JSON.parse(await callServer(`${this.#address}/pd/api/v1/${path}`, options));
  }
}

function hex(key: Uint8Array): string {
  return Buffer.from(key).toString('hex').toUpperCase();
}
