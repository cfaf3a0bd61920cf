// Skips the selected tests that cannot run under Wine. Each is a counted skip with its reason.
import { beforeEach } from 'vitest';

const isWine = process.platform === 'win32' && process.env['WINEPREFIX'] !== undefined;

/** The titles of tests, by the reason. */
const skips: Readonly<Record<string, readonly string[]>> = {
  'Wine cannot create links': ['locks its directory under every path that leads to it'],
  'Wine keeps a deleted file visible while it is open': [
    'it fails if its file is removed',
    'it fails if its file is replaced',
  ],
  "Node's fetch cannot connect under Wine": [
    'it protects the snapshot in a keyspace that has its own safe point',
    'the output of dump and restore names the cluster, the keyspace and the range',
    "a restore to another keyspace of the dump's cluster does not warn about feeds",
  ],
};

beforeEach(({ task, skip }) => {
  const reason = Object.keys(skips).find((one) => skips[one]?.includes(task.name));
  if (!isWine || reason === undefined) return;
  Object.assign(task.meta, { skipReason: reason });
  skip(reason);
});
