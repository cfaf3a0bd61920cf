import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { knownDefects, summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { buildGoTool, goModule } from '../runner/toolchains.js';
import { serveInterop } from './interop-server.js';

const toolModule = 'github.com/summerwind/h2spec';

/** Runs h2spec's conformance cases against a server built on our HTTP/2 implementation. */
export async function runH2spec(): Promise<PeerResult> {
  const h2spec = buildGoTool('grpc/h2spec', `${toolModule}/cmd/h2spec`);
  const folder = mkdtempSync(join(tmpdir(), 'h2spec-'));
  const report = join(folder, 'report.xml');
  const server = await serveInterop('http2', undefined);
  try {
    const [host = '', port = ''] = server.address.split(':');
    const child = spawn(h2spec, ['-h', host, '-p', port, '-j', report], { stdio: 'ignore' });
    await once(child, 'exit');
    const verdicts = verdictsOf(readFileSync(report, 'utf8'), knownDefects('h2spec'));
    const { version } = goModule('grpc/h2spec', toolModule);
    return summary({ name: 'h2spec', about: 'RFC 9113 and 7541, case by case' }, version, verdicts);
  } finally {
    await server.close();
    rmSync(folder, { recursive: true });
  }
}

/** The cases of a JUnit report. */
function verdictsOf(report: string, known: Readonly<Record<string, string>>): Verdict[] {
  const cases = [...report.matchAll(/<testcase ([^>]*?)(?:\/>|>(.*?)<\/testcase>)/gs)];
  return cases.map(([, attributes = '', body = '']): Verdict => {
    const field = (name: string): string => new RegExp(`${name}="([^"]*)"`).exec(attributes)?.[1] ?? '';
    const id = `${field('package')}: ${field('classname')}`;
    const reason = known[id];
    if (/<(?:error|failure)/.test(body)) {
      if (reason !== undefined) return { id, outcome: 'skipped', reason };
      return { id, outcome: 'failed', detail: body.replaceAll(/<[^>]*>|\s+/g, ' ').trim() };
    }
    if (body.includes('<skipped')) return { id, outcome: 'skipped', reason: 'skipped by h2spec itself' };
    return { id, outcome: 'passed' };
  });
}
