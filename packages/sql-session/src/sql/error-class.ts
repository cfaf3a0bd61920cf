/**
 * What an error asks for, the same on every server, whatever its number there:
 *
 * | class | what to do |
 * | --- | --- |
 * | `lock-timeout` | the statement is undone, the transaction still open: roll back and run it again |
 * | `conflict` | a deadlock or a write conflict: run the whole transaction again |
 * | `schema-changed` | the transaction is older than the table: run the whole transaction again |
 * | `busy` | the cluster has no leader, no quorum, no room, or works on the table: wait, then try again |
 * | `connection` | nobody there any more: connect again; a COMMIT under way may have been stored |
 * | `interrupted` | killed or out of time |
 * | `statement` | wrong or unsupported SQL, names or rights: it will never work |
 * | `constraint` | the data refuses it: duplicate, missing parent, out of range |
 * | `limit` | too large |
 * | `corruption` | data and indexes disagree: stop, keep everything |
 * | `other` | none of these |
 */
export type ErrorClass =
  | 'lock-timeout'
  | 'conflict'
  | 'schema-changed'
  | 'busy'
  | 'connection'
  | 'interrupted'
  | 'statement'
  | 'constraint'
  | 'limit'
  | 'corruption'
  | 'other';

const numbers: Readonly<Record<Exclude<ErrorClass, 'other'>, readonly number[]>> = {
  'lock-timeout': [1205, 3572],
  // 8229: the locks of a pessimistic transaction have expired. 9006: it is older than what was collected as garbage.
  conflict: [1213, 1020, 9007, 8002, 8005, 8022, 8229, 9006],
  'schema-changed': [1412, 8027, 8028],
  // 8258: the table is being imported into. 8176, 8252: the server's memory, or the share of a resource group, is used up.
  busy: [9001, 9002, 9003, 9004, 9005, 9008, 9010, 9011, 9012, 9013, 8176, 8252, 8258, 1040, 1203],
  connection: [1053, 1927, 2002, 2003, 2005, 2006, 2012, 2013, 2026],
  interrupted: [1317, 1969, 3024, 8253],
  statement: [
    1044, 1045, 1049, 1050, 1051, 1054, 1060, 1061, 1064, 1091, 1142, 1146, 1193, 1235, 1273, 1305, 1503, 8048, 8108,
    8154, 8200,
  ],
  constraint: [1048, 1062, 1264, 1364, 1366, 1406, 1451, 1452, 3819, 4025],
  limit: [8001, 8004, 8025, 8175, 8178],
  corruption: [8003, 8133, 8134, 8138, 8139, 8140, 8141, 8223],
};

const classes = new Map(
  Object.entries(numbers).flatMap(([name, list]) => list.map((errno) => [errno, name as ErrorClass] as const)),
);

/** All of them, for whoever writes one down. */
export const errorClasses: readonly string[] = [...Object.keys(numbers), 'other'];

/** Two first characters of an SQLSTATE, for numbers that nobody listed. */
const states: Readonly<Record<string, ErrorClass>> = {
  '08': 'connection',
  '22': 'constraint',
  '23': 'constraint',
  '40': 'conflict',
  '42': 'statement',
};

export function classOf(error: { errno: number; sqlState: string; message: string }): ErrorClass {
  // TiDB's number for everything that has none.
  if (error.errno === 1105 && /schema is changed|schema has changed/i.test(error.message)) return 'schema-changed';
  return classes.get(error.errno) ?? states[error.sqlState.slice(0, 2)] ?? 'other';
}
