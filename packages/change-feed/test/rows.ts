import { cdcpb } from '@tikv-client/kvproto';
import type { StoredChange } from '../src/core/stored-change.js';

const { PREWRITE, COMMIT, ROLLBACK, COMMITTED, INITIALIZED } = cdcpb.Event_LogType;
const { PUT, DELETE } = cdcpb.Event_Row_OpType;

type Row = cdcpb.Event_Row;

const bytes = (text = ''): Uint8Array => Buffer.from(text, 'latin1');

/** An undefined value makes a deletion. */
function row(
  type: cdcpb.Event_LogType,
  key: string,
  startTs: number,
  commitTs: number,
  value?: string,
  old?: string,
): Row {
  return cdcpb.Event_Row.fromPartial({
    type,
    opType: value === undefined ? DELETE : PUT,
    key: bytes(key),
    startTs: BigInt(startTs),
    commitTs: BigInt(commitTs),
    value: bytes(value),
    oldValue: bytes(old),
  });
}

export const initialized: Row = cdcpb.Event_Row.fromPartial({ type: INITIALIZED });

export function prewrite(key: string, startTs: number, value?: string, old?: string): Row {
  return row(PREWRITE, key, startTs, 0, value, old);
}

/** Pass `''` for a long value, which only the prewrite row carries. */
export function commit(key: string, startTs: number, commitTs: number, value?: string): Row {
  return row(COMMIT, key, startTs, commitTs, value);
}

export function committed(key: string, startTs: number, commitTs: number, value?: string, old?: string): Row {
  return row(COMMITTED, key, startTs, commitTs, value, old);
}

export function rollback(key: string, startTs: number): Row {
  return cdcpb.Event_Row.fromPartial({ type: ROLLBACK, key: bytes(key), startTs: BigInt(startTs), value: bytes('p') });
}

/** `key=value (previous)`, with the length in place of a long value. */
export function describeChange({ key, value, previous }: StoredChange): string {
  const shown = (text: string): string => (text.length > 20 ? `${text.length} bytes` : text);
  return `${key}${value === undefined ? ' deleted' : `=${shown(value)}`}${previous === '' ? '' : ` (${shown(previous)})`}`;
}
