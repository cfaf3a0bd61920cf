import { closedLoop } from './closed-loop.js';

/** The calls that the load needs from an etcd client. */
interface LoadedClient {
  get(key: string): Promise<unknown>;
  put(key: string, value: Buffer): Promise<unknown>;
  /** Resolves once the watch is established. */
  watch(key: string, onEvent: () => void): Promise<unknown>;
}

/** Runs the load that the arguments describe, prints its figures and exits: OPERATION IN_FLIGHT VALUE_BYTES WATCHES SECONDS ENDPOINT */
export async function runEtcdClientLoad(connect: (endpoint: string) => LoadedClient): Promise<void> {
  const [operation, inFlight, valueBytes, watches, seconds, endpoint] = process.argv.slice(2);
  const client = connect(endpoint!);
  const value = Buffer.alloc(Number(valueBytes));
  const calls: (() => Promise<unknown>)[] = [];
  for (let worker = 0; worker < Number(inFlight); worker += 1) {
    const key = `bench/${worker}`;
    await client.put(key, value);
    if (operation === 'watch') calls.push(await watchedPut(client, key, value, Number(watches)));
    else calls.push(operation === 'get' ? () => client.get(key) : () => client.put(key, value));
  }
  const measurement = await closedLoop(calls.length, Number(seconds), (worker) => calls[worker]!());
  process.stdout.write(`${JSON.stringify(measurement)}\n`, () => process.exit(0));
}

/** Returns a call that puts the key, and waits until every watch has received the event. */
async function watchedPut(
  client: LoadedClient,
  key: string,
  value: Buffer,
  watches: number,
): Promise<() => Promise<unknown>> {
  let events = 0;
  let onAll = (): void => {};
  const onEvent = (): void => {
    events += 1;
    if (events % watches === 0) onAll();
  };
  await Promise.all(Array.from({ length: watches }, () => client.watch(key, onEvent)));
  return () => Promise.all([new Promise<void>((resolve) => (onAll = resolve)), client.put(key, value)]);
}
