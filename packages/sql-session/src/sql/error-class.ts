/**
 * The category of a SQL error. It is the same on every server, whatever the error number.
 *
 * | Class | Meaning and remedy |
 * | --- | --- |
 * | `lock-timeout` | The statement was undone and the transaction is still open. Roll back and retry. |
 * | `conflict` | A deadlock or write conflict. Retry the whole transaction. |
 * | `schema-changed` | The table changed after the transaction started. Retry the whole transaction. |
 * | `busy` | The cluster lacks a leader, quorum or capacity, or is working on the table. Wait and retry. |
 * | `connection` | The connection failed. Reconnect. A COMMIT in flight may have been applied. |
 * | `interrupted` | The statement was killed or timed out. |
 * | `statement` | Invalid or unsupported SQL, an unknown name or a missing privilege. Do not retry. |
 * | `constraint` | A duplicate key, missing parent row or value out of range. |
 * | `limit` | A size limit was exceeded. |
 * | `corruption` | Data and indexes disagree. Stop and preserve the evidence. |
 * | `other` | Any other error. |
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
  // 8229: a pessimistic transaction's locks have expired. 9006: the transaction is older than the GC safe point.
  conflict: [1213, 1020, 9007, 8002, 8005, 8022, 8229, 9006],
  'schema-changed': [1412, 8027, 8028],
  // 8258: an import into the table is running. 8176, 8252: the server's memory or a resource group's quota is
  // exhausted.
  busy: [9001, 9002, 9003, 9004, 9005, 9008, 9010, 9011, 9012, 9013, 8176, 8252, 8258, 1040, 1203],
  connection: [1053, 1927, 2002, 2003, 2005, 2006, 2012, 2013, 2026],
  interrupted: [1317, 1969, 3024, 8253],
  statement: [
    1044, 1045, 1049, 1050, 1051, 1054, 1060, 1061, 1064, 1091, 1142, 1146, 1193, 1235, 1273, 1305, 1503, 2061, 8048,
    8108, 8154, 8200,
  ],
  constraint: [1048, 1062, 1264, 1364, 1366, 1406, 1451, 1452, 3819, 4025],
  limit: [8001, 8004, 8025, 8175, 8178],
  corruption: [8003, 8133, 8134, 8138, 8139, 8140, 8141, 8223],
};

const classes = new Map(
  Object.entries(numbers).flatMap(([name, list]) => list.map((errno) => [errno, name as ErrorClass] as const)),
);

/** Every error class, for validating user input. */
export const errorClasses: readonly string[] = [...Object.keys(numbers), 'other'];

/** Classes by the first two characters of the SQLSTATE, for error numbers that are not listed. */
const states: Readonly<Record<string, ErrorClass>> = {
  '08': 'connection',
  '22': 'constraint',
  '23': 'constraint',
  '40': 'conflict',
  '42': 'statement',
};

export function classOf(error: { errno: number; sqlState: string; message: string }): ErrorClass {
  // 1105 is TiDB's generic error number.
  if (error.errno === 1105 && /schema is changed|schema has changed/i.test(error.message)) return 'schema-changed';
  return classes.get(error.errno) ?? states[error.sqlState.slice(0, 2)] ?? 'other';
}
