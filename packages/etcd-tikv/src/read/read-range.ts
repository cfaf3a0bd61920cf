import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { readScannedRange } from '@tikv-client/etcd-server/internal/state';
import type { RangeSource, StoredRange } from '@tikv-client/etcd-server/internal/state';
import { costPerTurn, rowCost } from './budget.js';
import type { Budget } from './budget.js';

type RangeRead = Omit<RangeSource, 'afterPage' | 'hold'> & { readonly budget: Budget };

/** Reads a range from TiKV, within the limits on memory and on work per event-loop iteration. */
export function readRange({ budget, ...read }: RangeRead, request: etcdserverpb.RangeRequest): Promise<StoredRange> {
  let sinceTurn = 0;
  return readScannedRange(request, {
    ...read,
    hold: (bytes, count) => budget.charge(rowCost(bytes, count)),
    afterPage(rows) {
      for (const { value } of rows) sinceTurn += rowCost(value.length);
      if (sinceTurn < costPerTurn) return undefined;
      sinceTurn = 0;
      return read.nextTurn();
    },
  });
}
