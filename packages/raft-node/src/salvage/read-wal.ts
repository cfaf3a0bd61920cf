import type { Disk } from '@tikv-client/runtime';
import { namesIn } from '../directory/member-files.js';
import { frameOverheadBytes, nextFrameAfter, saltOf, scanFrames } from '../log/frame.js';
import { decodeBatches } from '../log/log-record.js';
import type { LogBatch } from '../log/log-record.js';
import { checkHead, headBytes, headOf, logFolder, segmentsOf, withoutZeros } from '../log/raft-log.js';
import type { Segment } from '../log/raft-log.js';
import { StorageError } from '../model/storage-error.js';
import { describeDamage } from './describe-damage.js';

/** What a reader finds in a WAL, in the order in which it was written. */
export type WalPart =
  | { readonly kind: 'segment'; readonly firstIndex: bigint }
  | { readonly kind: 'batch'; readonly batch: LogBatch }
  /** Any number of writes cannot be read. */
  | { readonly kind: 'hole'; readonly problem: string }
  /** The last write is incomplete, as after a power failure. */
  | { readonly kind: 'torn'; readonly problem: string };

const tornMeaning = 'That is normal after a crash, but writes are lost if the file was truncated';

/**
 * Reads every intact frame of a WAL, including those after damage. It writes nothing.
 * @throws StorageError `newer-format`, or `foreign` if the segments belong to several logs
 */
export async function* readWal(disk: Disk): AsyncGenerator<WalPart> {
  const segments = segmentsOf(await namesIn(disk, logFolder));
  if (segments.length === 0) yield hole(`there is no ${logFolder}/ with a WAL`);
  for (const [at, segment] of segments.entries()) {
    const { path, sequence, firstIndex } = segment;
    const before = segments[at - 1];
    if (before?.sequence === sequence) {
      throw new StorageError('foreign', `${before.path} and ${path} belong to different WALs`, { file: path });
    }
    if (before !== undefined && before.sequence + 1n < sequence) yield hole(`${path}: the file before it is missing`);
    try {
      const bytes = withoutZeros(await readAll(disk, path));
      const head = headOf(bytes);
      if (head !== undefined) checkHead(head, segment);
      else yield hole(`${path}: the head of the file is damaged`);
      const salt = head?.salt ?? saltOf(bytes, headBytes);
      if (salt === undefined) continue;
      yield { kind: 'segment', firstIndex };
      yield* partsOf(segment, bytes, salt, at === segments.length - 1);
    } catch (error) {
      yield hole(describeDamage(path, error));
    }
  }
}

function* partsOf({ path }: Segment, bytes: Uint8Array, salt: number, isLast: boolean): Generator<WalPart> {
  let offset: number | undefined = headBytes;
  while (offset !== undefined) {
    const { payloads, end, how } = scanFrames(bytes, offset, salt);
    for (const payload of payloads) {
      const batches = decodeBatches(payload);
      if (batches === undefined) yield hole(`${path} has malformed records at offset ${offset}`);
      for (const batch of batches ?? []) yield { kind: 'batch', batch };
      offset += payload.length + frameOverheadBytes;
    }
    if (how === 'complete') return;
    offset = nextFrameAfter(bytes, end, salt);
    if (how === 'torn' && isLast)
      yield { kind: 'torn', problem: `${path} ends in an incomplete write at offset ${end}. ${tornMeaning}` };
    else yield hole(`${path} is damaged from offset ${end} to ${offset ?? 'its end'}`);
  }
}

async function readAll(disk: Disk, path: string): Promise<Uint8Array> {
  const file = await disk.open(path);
  try {
    return await file.read(0, await file.size());
  } finally {
    await file.close();
  }
}

function hole(problem: string): WalPart {
  return { kind: 'hole', problem };
}
