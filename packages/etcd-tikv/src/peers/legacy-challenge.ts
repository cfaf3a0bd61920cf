import { anonymous, encodeCommand, Refusal } from '@tikv-client/etcd-server/internal';
import { waitWithin } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import { randomId } from '../format/head.js';
import type { Owner } from '../format/head.js';
import { withTransaction } from '../read/tikv-access.js';
import type { ChallengeDeps } from './challenge.js';
import { SequencerLink } from './sequencer-link.js';
import type { SequencerLinkDeps } from './sequencer-link.js';

// A sequencer of release 0.3 or 0.4 has no challenge RPC, but can be made to look for a row. The expiry of a lease in
// epoch 0 is a command that every sequencer rejects without effect, after it has loaded the lease's attachment rows. So
// the challenge is an undecodable attachment of a random lease that does not exist. A sequencer that finds the row fails
// the command with the decoder's error, and one that does not rejects it with an etcd error.

/** The resources for challenging a sequencer of release 0.3 or 0.4. */
export type LegacyChallengeDeps = ChallengeDeps & Pick<SequencerLinkDeps, 'transport'>;

const truncatedVarint = Uint8Array.of(0x80);
/** Part of the error with which those releases reject `truncatedVarint`. */
const decoderError = 'the input ends inside a field';
/**
 * The peer URL of every challenge's stream. Nothing connects to it. A sequencer forgets a disconnected member when another
 * has the same URL, so broken streams leave at most one member behind, and do not add up to a missing majority.
 */
const placeholderUrl = 'http://challenge.invalid';

/**
 * Returns whether the sequencer `owner`, of release 0.3 or 0.4, reads this front end's store.
 * @throws StatusError if the peer is unreachable or not that sequencer
 */
export async function legacyChallenge(deps: LegacyChallengeDeps, owner: Owner): Promise<boolean> {
  const { layout, random, signal, tikv, timing } = deps;
  const lease = BigInt.asIntN(64, randomId(random));
  const key = layout.attachmentsOf(lease).keyOf('');
  const write = (value: Uint8Array | undefined): Promise<void> =>
    withTransaction(tikv, async (txn, reader) => {
      if (value === undefined) txn.delete(key);
      // Leave no row in a store that has been deleted.
      else if ((await reader.get(layout.head)) !== undefined) txn.put(key, value);
      await txn.commit({ timeoutMs: timing.stallMs });
    });
  let onOpen!: () => void;
  const opened = new Promise<void>((resolve) => (onOpen = resolve));
  // The sequencer lists every stream as a member. Without a name and client URLs, etcd's clients take it for one that
  // has not started. With this front end's ID or peer URL, it would replace this front end's entry.
  const self = { id: randomId(random), name: '', peerUrls: [placeholderUrl], clientUrls: [], isLearner: false };
  // Nothing that the sequencer sends on this stream is used.
  const ignore = { adopt: () => true, onMembers: () => undefined };
  const link = new SequencerLink({ ...deps, ...ignore, self, onOpen }, owner);
  try {
    await within(deps, Promise.race([opened, link.ended]));
    if (!link.isOpen) throw unavailable(link.problem);
    try {
      await write(truncatedVarint);
      // The sequencer may have opened the transaction of its next batch before the write, so only a second miss counts.
      return (await findsRow(deps, link, lease)) || (await findsRow(deps, link, lease));
    } finally {
      // A row that stays behind is never read.
      await write(undefined).catch(() => undefined);
    }
  } finally {
    if (link.isOpen && !signal.aborted) {
      link.leave();
      await within(deps, link.ended).catch(() => undefined);
    }
    link.close();
  }
}

function findsRow(deps: LegacyChallengeDeps, link: SequencerLink, ID: bigint): Promise<boolean> {
  const found = new Promise<boolean>((resolve, reject) => {
    if (!link.isOpen) return reject(unavailable(link.problem));
    link.submit({
      data: encodeCommand({ kind: 'expireLease', request: { ID, term: 0n }, caller: anonymous }),
      deadline: deps.clock.monotonic() + deps.timing.stallMs,
      isAbandoned: false,
      started: () => undefined,
      resolve: (result) => (result instanceof Refusal ? resolve(false) : reject(unavailable('unexpected response'))),
      reject: ({ message }) => (message.includes(decoderError) ? resolve(true) : reject(unavailable(message))),
      reroute: () => reject(unavailable()),
    });
  });
  return within(deps, found);
}

function within<Result>({ clock, signal, timing }: LegacyChallengeDeps, work: Promise<Result>): Promise<Result> {
  const limits = { deadline: clock.monotonic() + timing.stallMs, signal };
  return waitWithin(work, clock, limits, () => unavailable('the sequencer does not respond'));
}

function unavailable(problem = 'the sequencer has stopped'): StatusError {
  return new StatusError(StatusCode.UNAVAILABLE, problem);
}
