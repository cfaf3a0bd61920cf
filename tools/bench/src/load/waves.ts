// Sends the calls of the `WavePlan` in its argument, whenever its parent requests waves.
import { serveMeters } from '../measure/metered-process.js';
import { recordCount, valueBytes } from '../measure/settings.js';
import { say } from '../measure/tables.js';
import type { WavePlan } from '../measure/wave-plan.js';
import { rawKey } from './keys.js';
import { operations } from './operations.js';
import type { Operation } from './operations.js';

const { client, call, endpoints, inFlight, side, sides } = JSON.parse(process.argv[2]!) as WavePlan;
const etcdKeys = Array.from({ length: 1_024 }, (_, index) => rawKey(index));
let keysUsed = 0;
const nextKey = (): Buffer => etcdKeys[keysUsed++ % etcdKeys.length]!;

const prepared = await { tikv, etcd, grpc }[client]();
serveMeters((waves) => sendWaves(prepared, waves));
say('ready to send waves');

/** A wave starts when the previous one has completed, so batches have the same size however fast a build is. */
async function sendWaves(operation: Operation, waves: number): Promise<void> {
  let pending = 0;
  let endWave: () => void;
  const onDone = (): void => {
    pending -= 1;
    if (pending === 0) endWave();
  };
  for (let wave = 0; wave < waves; wave += 1) {
    await new Promise<void>((resolve, reject) => {
      pending = inFlight;
      endWave = resolve;
      for (let worker = 0; worker < inFlight; worker += 1) operation(side * inFlight + worker).then(onDone, reject);
    });
  }
}

async function tikv(): Promise<Operation> {
  const { createTikvClient } = await import('tikv-client');
  const load = { inFlight: sides * inFlight, keys: recordCount, value: Buffer.alloc(valueBytes) };
  return operations[call]!(await createTikvClient({ pd: [...endpoints] }), load);
}

async function etcd(): Promise<Operation> {
  const { createEtcdClient } = await import('@tikv-client/etcd-client');
  const etcdClient = createEtcdClient({ endpoints: [...endpoints] });
  const value = Buffer.alloc(valueBytes);
  return filled({ get: () => etcdClient.get(nextKey()), put: () => etcdClient.put(nextKey(), value) });
}

/** Uses eight connections to each member and 256-byte values, like the `etcd` benchmark. */
async function grpc(): Promise<Operation> {
  const { kvMethods } = await import('@tikv-client/etcd-proto');
  const { EtcdCalls } = await import('./kubernetes/etcd-calls.js');
  const connections = Array.from({ length: 8 }, () => endpoints).flat();
  const calls = new EtcdCalls({ endpoints: connections, certificates: undefined });
  const value = Buffer.alloc(256);
  return filled({
    get: () => calls.call(kvMethods.Range, { key: nextKey() }),
    put: () => calls.call(kvMethods.Put, { key: nextKey(), value }),
  });
}

/** Writes every key, and returns the plan's call. */
async function filled({ get, put }: Record<'get' | 'put', Operation>): Promise<Operation> {
  await sendWaves(put, etcdKeys.length / inFlight);
  return call === 'get' ? get : put;
}
