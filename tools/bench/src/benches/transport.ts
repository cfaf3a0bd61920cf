import { runClient, script, startPinned } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Result } from '../measure/rounds.js';
import { keyBytes, recordCount, valueBytes } from '../measure/settings.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { fillRaw, pdOf, startCluster } from './cluster.js';
import { wireSizes } from './wire-sizes.js';

/**
 * Compares our batching client with plain grpc-js: with unary calls at 64 in flight, and at 256 in flight with a bare
 * stream whose frames have the same size as ours.
 */
export async function transport(settings: Settings): Promise<void> {
  const cluster = await startCluster();
  try {
    const pd = pdOf(cluster);
    await fillRaw(pd);
    const get = (inFlight: number, seconds: number): Promise<Measurement> =>
      runClient(cluster, script('client-ours', 'get', inFlight, recordCount, valueBytes, seconds, ...pd));
    await againstUnary(get, settings);
    await againstStream(get, settings);
  } finally {
    await cluster.stop();
  }
}

type MeasureGet = (inFlight: number, seconds: number) => Promise<Measurement>;

async function againstUnary(get: MeasureGet, { seconds, rounds }: Settings): Promise<void> {
  const single = wireSizes(keyBytes, valueBytes, 1);
  const echo = await startPinned(script('echo-server', single.response, 1));
  try {
    const unaryLoad = script('client-grpc-unary', 64, single.request, seconds, echo.firstLine);
    const results = await inRotation(
      [
        { name: 'ours, batched get, 64 in flight', measure: () => get(64, seconds) },
        { name: 'grpc-js unary echo, 64 in flight', measure: () => runClient(echo, unaryLoad) },
      ],
      rounds,
    );
    printTable('against plain grpc-js unary', results);
    const [ours, unary] = results as [Result, Result];
    say(`throughput ${ratio(ours.operationsPerSecond, unary.operationsPerSecond)} of unary (goal ≥ 8)`);
  } finally {
    await echo.stop();
  }
}

async function againstStream(get: MeasureGet, { seconds, rounds }: Settings): Promise<void> {
  const probe = await get(256, 1);
  const perFrame = Math.max(1, Math.round(probe.packed ?? 32));
  const frames = Math.max(1, Math.round(256 / perFrame));
  const { requestFrame, responseFrame } = wireSizes(keyBytes, valueBytes, perFrame);
  const stream = await startPinned(script('echo-server', 1, responseFrame));
  try {
    const streamLoad = script('client-grpc-stream', frames, perFrame, requestFrame, seconds, stream.firstLine);
    const results = await inRotation(
      [
        { name: 'ours, batched get, 256 in flight', measure: () => get(256, seconds) },
        {
          name: `bare grpc-js stream, ${frames} frames of ${perFrame} requests (${requestFrame} B out, ${responseFrame} B back)`,
          measure: () => runClient(stream, streamLoad),
        },
      ],
      rounds,
    );
    printTable('above a bare stream of equal frames', results);
    const [ours, bare] = results as [Result, Result];
    const above = (ours.clientMicros - bare.clientMicros).toFixed(2);
    say(`${above} µs of client CPU per request above the bare stream (goal ≤ 6)`);
  } finally {
    await stream.stop();
  }
}
