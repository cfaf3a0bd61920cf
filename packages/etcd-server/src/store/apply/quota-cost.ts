import type { etcdserverpb } from '@tikv-client/etcd-proto';

/** The estimated size of a put in bytes, excluding its key and value. */
const putOverhead = 256;
/** The estimated size of a lease in bytes. */
export const leaseCost = 64;

export function putCost({ key, value }: etcdserverpb.PutRequest): number {
  return putOverhead + key.length + value.length;
}

/** Returns the cost of the more expensive branch, including nested transactions. 0 means that it puts nothing. */
export function txnCost({ success, failure }: etcdserverpb.TxnRequest): number {
  return Math.max(branchCost(success), branchCost(failure));
}

function branchCost(operations: readonly etcdserverpb.RequestOp[]): number {
  let cost = 0;
  for (const { request } of operations) {
    if (request?.$case === 'requestPut') cost += putCost(request.requestPut);
    else if (request?.$case === 'requestTxn') cost += txnCost(request.requestTxn);
  }
  return cost;
}
