import type { Member } from '@tikv-client/replication';
import type { Disk } from '@tikv-client/runtime';
import { crc32 } from 'node:zlib';
import { fromJson, toJson } from '../model/bigint-json.js';
import type { Origin } from '../model/origin.js';
import { StorageError } from '../model/storage-error.js';

/** The member and cluster that a data directory belongs to. */
export interface Identity {
  /** The cluster's ID. */
  readonly clusterId: bigint;
  /** The member's ID. */
  readonly memberId: bigint;
  /** The members to connect to until the log provides the membership. */
  readonly introducedBy: readonly Member[];
}

/** An identity with the history that the member's data belongs to. */
export interface StoredIdentity extends Identity {
  readonly origin?: Origin | undefined;
}

interface WrittenIdentity extends StoredIdentity {
  readonly format: number;
  readonly crc?: number;
  /** Separate from `crc`, so that releases that know no origin still read the file. */
  readonly originCrc?: number;
}

export const identityFile = 'member.json';
/** The format version of the whole directory. Raise it when earlier versions can no longer read the directory. */
const format = 1;

/** @throws StorageError `newer-format`, `corrupt` */
export async function readIdentity(disk: Disk, folder = ''): Promise<StoredIdentity> {
  const path = within(folder, identityFile);
  const file = await disk.open(path);
  let fields;
  try {
    const bytes = await file.read(0, await file.size());
    fields = fromJson(Buffer.from(bytes).toString()) as WrittenIdentity;
    // A later format may have no checksum.
    const hasChecksum = fields.crc !== undefined || !(fields.format > format);
    if (hasChecksum && fields.crc !== checksumOf(fields)) throw new Error('checksum mismatch');
    if (fields.originCrc !== originChecksumOf(fields)) throw new Error('checksum mismatch');
  } catch (cause) {
    throw new StorageError('corrupt', `${path} cannot be read: put the file back, or replace the member`, {
      file: path,
      offset: 0,
      cause,
    });
  } finally {
    await file.close();
  }
  if (fields.format > format) {
    const message = `the data directory is in format ${fields.format} of a later version; this one reads up to format ${format}`;
    throw new StorageError('newer-format', message, { file: path });
  }
  const { clusterId, memberId, introducedBy, origin } = fields;
  return { clusterId, memberId, introducedBy, origin };
}

/** Writes the identity file atomically and durably. */
export async function writeIdentity(disk: Disk, identity: StoredIdentity, folder = ''): Promise<void> {
  const path = within(folder, identityFile);
  const unfinished = `${path}.unfinished`;
  await disk.remove(unfinished);
  const file = await disk.open(unfinished);
  const fields = { format, ...identity };
  await file.append(Buffer.from(toJson({ ...fields, crc: checksumOf(fields), originCrc: originChecksumOf(fields) })));
  await file.sync();
  await file.close();
  await disk.rename(unfinished, path);
  await disk.syncFolder(folder);
}

/** Without a checksum, a damaged digit would silently give the member another ID. */
function checksumOf({ format: written, clusterId, memberId, introducedBy }: WrittenIdentity): number {
  return crc32(toJson({ format: written, clusterId, memberId, introducedBy }));
}

function originChecksumOf({ origin }: StoredIdentity): number | undefined {
  return origin === undefined ? undefined : crc32(toJson(origin));
}

function within(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`;
}
