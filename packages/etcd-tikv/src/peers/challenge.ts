import type { Clock, Random } from '@tikv-client/runtime';
import { StatusError } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { readLatest, withTransaction } from '../read/tikv-access.js';
import { complaintKey, encodeComplaint } from './complaints.js';
import type { ComplaintDeps } from './complaints.js';
import { challengePath, encodeChallenge } from './messages.js';

// A challenge is a row with a random name, which a front end writes to its store and asks the sequencer to find. Rows
// reach a copy from its original, and never the other way, so the sequencer of the original cannot find a copy's.

/** The resources for challenging a sequencer. */
export interface ChallengeDeps extends ComplaintDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly signal: AbortSignal;
}

const nameBytes = 16;

/**
 * Returns whether the sequencer that has `secret` reads this front end's store.
 * @throws StatusError if the peer is unreachable or not that sequencer, with UNIMPLEMENTED if it runs release 0.3 or 0.4
 */
export async function challenge(deps: ChallengeDeps, channel: Channel, secret: Uint8Array): Promise<boolean> {
  const { clock, layout, random, signal, tikv, timing } = deps;
  const call = (name: Uint8Array): Promise<boolean> =>
    new Promise((resolve, reject) => {
      const limits = { deadline: clock.monotonic() + timing.stallMs, signal };
      channel.unary(challengePath, encodeChallenge({ secret, name }), limits, (failure, response) => {
        if (failure === undefined) resolve(response![0] === 1);
        else reject(new StatusError(failure.code, failure.message));
      });
    });
  // Call without a name first, so that polling an unreachable sequencer writes nothing.
  await call(new Uint8Array(0));
  const name = random.bytes(nameBytes);
  await withTransaction(tikv, async (txn, reader) => {
    // Leave no row in a store that has been deleted.
    if ((await reader.get(layout.head)) === undefined) return;
    // The row is a complaint about epoch 0, which no sequencer counts, and which it deletes when it is outdated.
    const value = encodeComplaint({ memberId: 0n, epoch: 0n, isCandidate: false, writtenAt: txn.startTs });
    txn.put(complaintKey(layout, name), value);
    await txn.commit({ signal, timeoutMs: timing.stallMs });
  });
  return call(name);
}

/** Returns the sequencer's response to a challenge: the byte 1 if its store has the row. */
export async function respondToChallenge(
  { layout, tikv, timing }: ComplaintDeps,
  name: Uint8Array,
): Promise<Uint8Array> {
  if (name.length !== nameBytes) return Uint8Array.of(0);
  const row = await (await readLatest(tikv)).get(complaintKey(layout, name), { timeoutMs: timing.stallMs });
  return Uint8Array.of(Number(row !== undefined));
}
