import { authMethods, kvMethods } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { EtcdEnd } from './etcd-end.js';
import { copyKeys } from './migrate-keys.js';
import type { KeyDifferences } from './migrate-keys.js';
import { MigratedLeases } from './migrate-leases.js';
import { copyUsers } from './migrate-users.js';
import type { UserCopyOptions } from './migrate-users.js';
import { quoted } from './quoted-key.js';

export interface MigrationOptions extends UserCopyOptions {
  /** Whether to delete keys that exist only on the destination. */
  readonly removesExtra: boolean;
  readonly clock: Clock;
  /** Prints one line of progress. */
  readonly report: (line: string) => void;
}

/** The number of passes after which the migration gives up, because the source changes faster than it is copied. */
const maxPasses = 10;
const progressIntervalMs = 1_000;

/**
 * Copies keys, leases, roles and users from one cluster to another through the etcd API. Each pass compares everything
 * and writes the differences, until a pass finds none. A migration can therefore be interrupted and rerun, and the last
 * pass of a successful migration verifies the copy. Revisions are not preserved.
 *
 * Resolves with whether the clusters are equal. If they are not, the reason has been reported.
 */
export async function migrate(from: EtcdEnd, to: EtcdEnd, options: MigrationOptions): Promise<boolean> {
  const { clock, report } = options;
  const leases = new MigratedLeases(to, clock);
  try {
    for (let pass = 1; pass <= maxPasses; pass += 1) {
      const users = await copyUsers(from, to, options);
      const granted = await leases.copy(from);
      const everything = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true };
      const { header, count } = await from.call(kvMethods.Range, everything);
      const { revision } = header!;
      report(`pass ${pass}: ${counted(count, 'key')} at revision ${revision}`);
      const found = await copyPass(from, to, revision, options);
      if (found === undefined) continue;
      const { keys, written, extra } = found;
      if (written + granted + users.changes > 0 || (extra > 0 && options.removesExtra)) {
        report(
          `pass ${pass}: ${written} of ${counted(keys, 'key')} written, ${counted(granted, 'lease')} granted, ${counted(users.changes, 'change')} to users and roles`,
        );
        continue;
      }
      if (extra > 0) {
        report(extraKeys(found));
        return false;
      }
      report(`equal at revision ${revision}: ${counted(keys, 'key')}`);
      const { withoutPassword } = users;
      if (withoutPassword.length > 0) {
        report(
          `passwords cannot be read through the API: set those of ${withoutPassword.join(', ')} with "etcdctl user passwd NAME", unless you already have`,
        );
      }
      if ((await from.call(authMethods.AuthStatus)).enabled && !(await to.call(authMethods.AuthStatus)).enabled) {
        report(
          'authentication is enabled on the source but not on the destination: enable it with "etcdctl auth enable"',
        );
      }
      return true;
    }
    report('the source keeps changing: stop its clients and run the command again');
    return false;
  } finally {
    leases.close();
  }
}

function extraKeys({ extra, firstExtra }: KeyDifferences): string {
  const more = extra - firstExtra.length;
  const names = `${firstExtra.map(quoted).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  const [are, them] = extra === 1 ? ['is', 'it'] : ['are', 'them'];
  return `${counted(extra, 'key')} ${are} only on the destination: ${names}; --delete removes ${them}`;
}

function counted(count: number | bigint, noun: string): string {
  return `${count} ${noun}${BigInt(count) === 1n ? '' : 's'}`;
}

/** Returns `undefined` if the revision was compacted or a lease expired. The next pass reads a newer revision. */
async function copyPass(
  from: EtcdEnd,
  to: EtcdEnd,
  revision: bigint,
  { clock, report, removesExtra }: MigrationOptions,
): Promise<KeyDifferences | undefined> {
  let reportedAt = clock.monotonic();
  try {
    return await copyKeys(from, to, {
      revision,
      removesExtra,
      onProgress({ keys, written }) {
        if (clock.monotonic() - reportedAt < progressIntervalMs) return;
        reportedAt = clock.monotonic();
        report(`${counted(keys, 'key')} compared, ${written} written`);
      },
    });
  } catch (error) {
    const { code } = error instanceof StatusError ? error.status : { code: undefined };
    // NOT_FOUND means that a lease has expired, which deletes its keys on the source too.
    if (code !== StatusCode.OUT_OF_RANGE && code !== StatusCode.NOT_FOUND) throw error;
    return undefined;
  }
}
