import type { Fault } from '../fault-table.js';
import { between, pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

type Details = Omit<Fault, 'action'>;

const words: Readonly<Record<Fault['action'], string>> = {
  drop: 'are dropped',
  delay: 'are delayed',
  duplicate: 'are duplicated',
  error: 'fail',
};

/** A fault that affects a few requests or responses of one RPC. */
function rpcFault<Action extends Fault['action']>(action: Action): TikvFault<`rpc-${Action}`, Details> {
  return {
    name: `rpc-${action}`,
    draw: (random, { methods }) => ({
      method: pick(random, methods, 'methods'),
      on: pick(random, ['request', 'reply'], 'on'),
      times: between(random, 1, 4),
      ...(action === 'delay' ? { delayMs: between(random, 10, 600) } : {}),
    }),
    read: (fields) => ({
      method: fields.text('method'),
      storeId: fields.optional('store_id', (name) => fields.id(name)),
      on: fields.oneOf('on', ['request', 'reply']),
      delayMs: fields.optional('delay_ms', (name) => fields.number(name)),
      times: fields.optional('times', (name) => fields.number(name)),
    }),
    perform: async (cluster, details) => {
      const injected = cluster.addFault({ ...details, action });
      return () => injected.remove();
    },
    describe: ({ method, on, times }) =>
      `${times ?? 'all'} ${on === 'request' ? 'requests' : 'responses'} of ${method} ${words[action]}`,
  };
}

export const rpcDrop = rpcFault('drop');
export const rpcDelay = rpcFault('delay');
export const rpcDuplicate = rpcFault('duplicate');
export const rpcError = rpcFault('error');
