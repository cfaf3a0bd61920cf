import { cdcpb } from '@tikv-client/kvproto';

const empty = new Uint8Array(0);

/**
 * A row of TiKV's CDC service. Fields that are missing or `undefined` get their protobuf defaults. Bytes are not
 * copied.
 */
export function changeRow(fields: {
  readonly [F in keyof cdcpb.Event_Row]?: cdcpb.Event_Row[F] | undefined;
}): cdcpb.Event_Row {
  return {
    startTs: fields.startTs ?? 0n,
    commitTs: fields.commitTs ?? 0n,
    type: fields.type ?? cdcpb.Event_LogType.UNKNOWN,
    opType: fields.opType ?? cdcpb.Event_Row_OpType.UNKNOWN,
    key: fields.key ?? empty,
    value: fields.value ?? empty,
    oldValue: fields.oldValue ?? empty,
    expireTsUnixSecs: fields.expireTsUnixSecs ?? 0n,
    txnSource: fields.txnSource ?? 0n,
    generation: 0n,
  };
}

/** The operation of a row for a lock or a commit record of this kind. */
export function opTypeOf(kind: 'put' | 'delete'): cdcpb.Event_Row_OpType {
  return kind === 'put' ? cdcpb.Event_Row_OpType.PUT : cdcpb.Event_Row_OpType.DELETE;
}
