import type { KeyMode } from '@tikv-client/codec';
import type { commands } from '@tikv-client/kvproto';

/** The commands that change data or region boundaries for a caller. A read that resolves locks sends none of them. */
const writes: ReadonlySet<string> = new Set<keyof typeof commands>([
  'RawPut',
  'RawBatchPut',
  'RawDelete',
  'RawBatchDelete',
  'RawDeleteRange',
  'RawCompareAndSwap',
  'KvPrewrite',
  'KvFlush',
  'KvDeleteRange',
  'SplitRegion',
]);

/** Returns a listener for the requests of one API v1 client. It emits one warning once both kinds of data are written. */
export function mixedDataWarning(): (mode: KeyMode, command: string) => void {
  const written = { raw: false, txn: false };
  return (mode, command) => {
    if (written[mode] || !writes.has(command)) return;
    written[mode] = true;
    if (!written.raw || !written.txn) return;
    process.emitWarning(
      'This TiKV client writes both raw and transactional data to an API v1 cluster, where they share one key space and ' +
        'can destroy each other. Use one kind of data per cluster, or API v2.',
      { code: 'TIKV_MIXED_DATA' },
    );
  };
}
