import { kvrpcpb } from '@tikv-client/kvproto';
import type { Command, errorpb } from '@tikv-client/kvproto';
import type { Clock } from '@tikv-client/runtime';
import type { Channel, Transport } from '@tikv-client/transport';
import type { TikvClient } from 'tikv-client';
import { borderOf } from './txn-keys.js';

interface RegionResponse {
  readonly regionError?: errorpb.Error | undefined;
}

const attemptMs = 400;
const retryMs = 20;

/** The error for a request whose outcome is unknown. */
export class NoAnswer extends Error {
  override readonly name = 'NoAnswer';
}

/**
 * A minimal client that sends single requests to a key's leader according to PD, for requests that `TikvClient` would
 * not send.
 */
export class StoreCaller {
  readonly #transport: Transport;
  readonly #clock: Clock;
  readonly #channels = new Map<string, Channel>();

  constructor(transport: Transport, clock: Clock) {
    this.#transport = transport;
    this.#clock = clock;
  }

  /**
   * Sends a request, and retries after region errors and lost responses. After a lost response, retries set
   * `isRetryRequest`. Throws `NoAnswer` or PD's error.
   */
  async send<Req, Res extends RegionResponse>(
    client: TikvClient,
    command: Command<Req, Res>,
    key: string,
    request: (context: kvrpcpb.Context) => Req,
    deadline: number,
  ): Promise<Res> {
    let isRetryRequest = false;
    while (this.#clock.monotonic() < deadline) {
      const timing = { deadline };
      const region = await client.pd.getRegion(borderOf(key), timing);
      const store = region?.leader === undefined ? undefined : await client.pd.getStore(region.leader.storeId, timing);
      if (region?.leader !== undefined && store !== undefined) {
        const context = kvrpcpb.Context.fromPartial({
          regionId: region.meta.id,
          regionEpoch: region.meta.regionEpoch,
          peer: region.leader,
          isRetryRequest,
        });
        const answer = await this.#unary(store.address, command, request(context), deadline);
        if (answer !== undefined && answer.regionError === undefined) return answer;
        isRetryRequest ||= answer === undefined;
      }
      await this.#clock.sleep(retryMs);
    }
    throw new NoAnswer(command.name);
  }

  close(): void {
    for (const channel of this.#channels.values()) channel.close();
    this.#channels.clear();
  }

  #unary<Req, Res>(address: string, command: Command<Req, Res>, request: Req, limit: number): Promise<Res | undefined> {
    let channel = this.#channels.get(address);
    if (channel === undefined) this.#channels.set(address, (channel = this.#transport.open(address)));
    const deadline = Math.min(limit, this.#clock.monotonic() + attemptMs);
    const bytes = command.request.encode(request);
    return new Promise((resolve) => {
      channel.unary(command.path, bytes, { deadline }, (failure, response) => {
        resolve(failure !== undefined || response === undefined ? undefined : command.response.decode(response));
      });
    });
  }
}
