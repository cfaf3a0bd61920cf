import { buildGo } from '../measure/go-build.js';
import { runClient, script, startPinned } from '../measure/processes.js';
import type { Server } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Contender, Result } from '../measure/rounds.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';

const requestBytes = 66;
const responseBytes = 100;

/**
 * Measures unary calls with four clients (our HTTP/2, grpc-js, `node:http2` and grpc-go) and three servers (all but
 * `node:http2`), in the combinations that `pairs` lists.
 */
export async function grpc({ seconds, rounds, inFlights }: Settings): Promise<void> {
  const go = buildGo('go-grpc');
  const serverCommands: Readonly<Record<string, readonly string[]>> = {
    http2: script('http2-echo-server', responseBytes),
    'grpc-js': script('echo-server', responseBytes, 1),
    ...(go === undefined ? {} : { 'grpc-go': [go, 'server', String(responseBytes)] }),
  };
  const clients = (inFlight: number): Readonly<Record<string, readonly string[]>> => {
    const load = [inFlight, requestBytes, seconds];
    return {
      http2: script('client-http2-unary', ...load),
      'grpc-js': script('client-grpc-unary', ...load),
      'node:http2': script('client-node-unary', ...load),
      ...(go === undefined ? {} : { 'grpc-go': [go, 'client', ...load.map(String)] }),
    };
  };
  const pairs = [
    ['http2', 'grpc-go'],
    ['grpc-go', 'grpc-go'],
    ['grpc-js', 'grpc-go'],
    ['node:http2', 'grpc-go'],
    ['grpc-go', 'http2'],
    ['grpc-go', 'grpc-js'],
    ['http2', 'http2'],
    ['grpc-js', 'grpc-js'],
  ] as const;
  const servers = new Map<string, Server>();
  try {
    for (const [name, command] of Object.entries(serverCommands)) servers.set(name, await startPinned(command));
    for (const inFlight of inFlights) {
      const contenders = pairs.flatMap(([client, server]): Contender[] => {
        const process = servers.get(server);
        const command = clients(inFlight)[client];
        if (process === undefined || command === undefined) return [];
        const measure: Contender['measure'] = () => runClient(process, [...command, process.firstLine]);
        return [{ name: `${client} to ${server}`, measure }];
      });
      const results = await inRotation(contenders, rounds);
      printTable(`unary, ${inFlight} in flight`, results);
      compare(results);
    }
  } finally {
    for (const server of servers.values()) await server.stop();
  }
}

/** Compares our client and our server with grpc-go's, each with grpc-go at the other end. */
function compare(results: readonly Result[]): void {
  const named = (name: string): Result | undefined => results.find((result) => result.name === name);
  const [ours, theirs, served] = [named('http2 to grpc-go'), named('grpc-go to grpc-go'), named('grpc-go to http2')];
  if (ours === undefined || theirs === undefined || served === undefined) return;
  const client = ratio(ours.clientMicros, theirs.clientMicros);
  const server = ratio(served.serverMicros, theirs.serverMicros);
  say(
    `of grpc-go: client CPU ${client} and server CPU ${server} (goal at 64 ≤ 0.5), p50 ${ratio(ours.p50, theirs.p50)} (goal alone ≤ 1)`,
  );
}
