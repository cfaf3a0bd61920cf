import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { createGrpcTransport } from '@tikv-client/transport';
import { makeCertificates } from '../../../../packages/transport/test/certificates.js';
import type { Certificates } from '../../../../packages/transport/test/certificates.js';
import { launch } from '../runner/launch.js';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { buildGo, goModule } from '../runner/toolchains.js';
import { interopCases } from './interop-cases.js';
import { serveInterop } from './interop-server.js';

/** Tests our HTTP/2 against grpc-go, as both client and server, over plain text and TLS. */
export async function runGrpc(): Promise<PeerResult> {
  const peer = buildGo('grpc/go');
  const certificates = await makeCertificates();
  const folder = mkdtempSync(join(tmpdir(), 'go-grpc-'));
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const files = {
    ca: file('ca.pem', certificates.ca),
    cert: file('cert.pem', certificates.server.cert),
    key: file('key.pem', certificates.server.key),
  };
  try {
    const verdicts = [
      ...(await theirClient(peer, undefined, [])),
      ...(await theirClient(peer, certificates, [files.ca])),
      ...(await ourClient(peer, undefined, [])),
      ...(await ourClient(peer, certificates, [files.cert, files.key])),
      ...(await ourClient(peer, undefined, [], 'gzip')),
    ];
    const { version } = goModule('grpc/go', 'google.golang.org/grpc');
    return summary({ name: 'grpc', about: 'grpc-go and our HTTP/2 at both ends' }, version, verdicts);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function theirClient(peer: string, certificates: Certificates | undefined, args: string[]): Promise<Verdict[]> {
  const server = await serveInterop('http2', certificates?.server);
  try {
    const child = spawn(peer, ['client', server.address, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
    const verdicts: Verdict[] = [];
    for await (const line of createInterface({ input: child.stdout })) {
      const { case: name, error } = JSON.parse(line) as { readonly case: string; readonly error?: string };
      const id = `grpc-go's client${args.length > 0 ? ' over TLS' : ''}: ${name}`;
      verdicts.push(error === undefined ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail: error });
    }
    if (verdicts.length === 0) throw new Error("grpc-go's client printed nothing");
    return verdicts;
  } finally {
    await server.close();
  }
}

async function ourClient(
  peer: string,
  certificates: Certificates | undefined,
  args: string[],
  compression?: 'gzip',
): Promise<Verdict[]> {
  await using server = launch([peer, 'server', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
    readyLine: /^ready /,
  });
  const [, port] = (await server.untilReady()).split(' ');
  const channel = createGrpcTransport({ implementation: 'http2' }).open(`127.0.0.1:${port}`, {
    compression,
    ...(certificates === undefined ? {} : { tls: { ca: certificates.ca } }),
  });
  const verdicts: Verdict[] = [];
  for (const interopCase of interopCases()) {
    const how = `${certificates === undefined ? '' : ' over TLS'}${compression === undefined ? '' : `, ${compression}`}`;
    const id = `our client${how}: ${interopCase.id}`;
    try {
      await interopCase.run(channel);
      verdicts.push({ id, outcome: 'passed' });
    } catch (error) {
      verdicts.push({ id, outcome: 'failed', detail: error instanceof Error ? error.message : String(error) });
    }
  }
  channel.close();
  return verdicts;
}
