import type { SqlResult } from '../connection.js';

/** All metadata locks on objects that a session waits for. It returns no rows if the performance schema is off. */
export const metadataLocksQuery = `SELECT t.processlist_id AS owner, l.lock_type AS type, l.lock_status AS status,
    CONCAT_WS('.', l.object_type, l.object_schema, l.object_name) AS object
  FROM performance_schema.metadata_locks l
  JOIN performance_schema.threads t ON t.thread_id = l.owner_thread_id
  WHERE t.processlist_id IS NOT NULL AND EXISTS (
    SELECT 1 FROM performance_schema.metadata_locks p
    WHERE p.lock_status = 'PENDING' AND p.object_type = l.object_type
      AND p.object_schema <=> l.object_schema AND p.object_name <=> l.object_name)`;

const [write, lowPriorityWrite, readOnly] = ['SHARED_WRITE', 'SHARED_WRITE_LOW_PRIO', 'SHARED_READ_ONLY'];
const [upgradable, noWrite, noReadWrite] = ['SHARED_UPGRADABLE', 'SHARED_NO_WRITE', 'SHARED_NO_READ_WRITE'];

/** The lock types from weakest to strongest. Each lists its conflicts with itself and with weaker types. */
const lockTypes: readonly (readonly [type: string, conflicts: readonly string[] | 'all'])[] = [
  ['INTENTION_EXCLUSIVE', []],
  ['SHARED', ['INTENTION_EXCLUSIVE']],
  ['SHARED_HIGH_PRIO', []],
  ['SHARED_READ', []],
  [lowPriorityWrite, []],
  [write, []],
  [upgradable, [upgradable]],
  [readOnly, [write, lowPriorityWrite]],
  [noWrite, [write, lowPriorityWrite, upgradable, noWrite]],
  [noReadWrite, ['SHARED_READ', write, lowPriorityWrite, upgradable, readOnly, noWrite, noReadWrite]],
  ['EXCLUSIVE', 'all'],
];

type Lock = SqlResult['rows'][number];

/** A request waits for conflicting locks that are granted, and queues behind stronger ones that are pending. */
function blocks(other: Lock, request: Lock): boolean {
  if (other['owner'] === request['owner'] || other['object'] !== request['object']) return false;
  const [held = -1, wanted = -1] = [other, request].map((lock) =>
    lockTypes.findIndex(([type]) => type === lock['type']),
  );
  if (held < 0 || wanted < 0) return false;
  if (other['status'] !== 'GRANTED' && !(other['status'] === 'PENDING' && held > wanted)) return false;
  const conflicts = lockTypes[Math.max(held, wanted)]?.[1] ?? [];
  return conflicts === 'all' || conflicts.includes(lockTypes[Math.min(held, wanted)]?.[0] ?? '');
}

/** Returns the connections that hold the lock that `waiter` requested, or are queued ahead of it. */
export function metadataBlockers(locks: SqlResult['rows'], waiter: number): number[] {
  const reached = new Set(locks.filter((lock) => lock['owner'] === waiter && lock['status'] === 'PENDING'));
  for (const request of reached)
    if (request['status'] === 'PENDING') for (const other of locks) if (blocks(other, request)) reached.add(other);
  const owners = new Set([...reached].map((lock) => Number(lock['owner'])));
  return [...owners].filter((owner) => owner !== waiter).toSorted((a, b) => a - b);
}
