import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { splitScenarios } from './scenarios.js';
import type { Transcript } from './scenarios.js';

/**
 * Commands whose output order varies. Members are sorted by id, and leases by remaining TTL, which only the leader
 * knows.
 */
const unordered = /^(?:-w \w+ )?(?:member|lease list|endpoint \w+ --cluster)/;

export const formats: readonly string[] = ['simple', 'json', 'fields', 'table'];
/** How long a command that must be interrupted may run. */
const maxRunMs = 10_000;

/**
 * Runs a list of etcdctl commands against one member. Each line is a command in shell syntax, with these extensions:
 *
 * - The text after ` | ` is its standard input.
 * - A leading `each` runs it once in each output format.
 * - `$REV` is the revision at which the scenario started.
 * - The text or duration after ` ... ` specifies when to interrupt a command that would run forever.
 *
 * Cluster-specific values are removed from the output: ids, terms, sizes, times and ports.
 */
export async function runEtcdctl(
  etcdctl: string,
  list: string,
  endpoint: string,
  inFormats: readonly string[],
): Promise<Transcript> {
  const transcript = new Map<string, string>();
  const folder = mkdtempSync(join(tmpdir(), 'peers-etcdctl-'));
  try {
    for (const [name, lines] of splitScenarios(readFileSync(list, 'utf8'))) {
      const printed: string[] = [];
      const revision = lines.includes('$REV') ? await revisionAt(etcdctl, endpoint) : '';
      for (const line of lines.split('\n').flatMap((text) => inEachFormat(text, inFormats))) {
        const [commandText = '', until] = line
          .replaceAll(String.raw`\n`, '\n')
          .replaceAll('$TMP', folder)
          .replaceAll('$REV', revision)
          .replaceAll('$HOST', endpoint)
          .split(' ... ');
        const [command = '', input = ''] = commandText.split(' | ');
        const output = await run(etcdctl, wordsOf(command), input, endpoint, until);
        const answer = withoutOwn(output.replaceAll(folder, '$TMP'));
        const parts = unordered.test(line) ? answer.split(/[\n,"{}[\]]+/).toSorted() : [answer];
        printed.push(`> ${line}`, parts.join('\n'));
      }
      transcript.set(name, printed.join('\n'));
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return transcript;
}

async function revisionAt(etcdctl: string, endpoint: string): Promise<string> {
  const status = await run(etcdctl, ['endpoint', 'status', '-w', 'json'], '', endpoint, undefined);
  return /"revision":(\d+)/.exec(status)?.[1] ?? '';
}

function inEachFormat(line: string, inFormats: readonly string[]): readonly string[] {
  if (line === '') return [];
  return line.startsWith('each ') ? inFormats.map((format) => line.replace(/^each/, `-w ${format}`)) : [line];
}

function run(
  etcdctl: string,
  args: readonly string[],
  input: string,
  endpoint: string,
  until: string | undefined,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const named = args.some((arg) => arg.startsWith('--endpoints'));
    const child = spawn(etcdctl, [...args], {
      env: named ? process.env : { ...process.env, ETCDCTL_ENDPOINTS: endpoint },
    });
    const output: Buffer[] = [];
    const errors: Buffer[] = [];
    const durationMs = /^(\d+)ms$/.exec(until ?? '')?.[1];
    const timer =
      durationMs === undefined
        ? setTimeout(() => child.kill('SIGKILL'), until === undefined ? 6 * maxRunMs : maxRunMs)
        : setTimeout(() => child.kill('SIGINT'), Number(durationMs));
    child.stdout.on('data', (chunk: Buffer) => {
      output.push(chunk);
      if (until !== undefined && Buffer.concat(output).includes(until)) child.kill('SIGINT');
    });
    child.stderr.on('data', (chunk: Buffer) => errors.push(chunk));
    child.stdin.on('error', () => undefined);
    child.stdin.write(input);
    // Close the input, because a command that reads it exits only at its end.
    if (until === undefined) child.stdin.end();
    child.once('error', reject);
    child.once('close', (code, signal) => {
      clearTimeout(timer);
      const stderr = errors.length === 0 ? '' : `stderr:\n${Buffer.concat(errors).toString()}`;
      resolve(`${Buffer.concat(output).toString()}${stderr}exit ${code ?? signal}`);
    });
  });
}

/** Splits a command into words as a shell does, honouring single and double quotes. */
function wordsOf(command: string): string[] {
  return [...command.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, plain]) => double ?? single ?? plain ?? '',
  );
}

/**
 * Matches a member's address, whose port varies between clusters. The ports that the requests themselves name are above
 * this range, and stay unmasked.
 */
export const ownAddress = /127\.0\.0\.1:(?:[12]\d|3[0-2])\d{3}\b/g;

export function withoutOwn(output: string): string {
  return (
    output
      .replaceAll(ownAddress, 'HOST')
      .replaceAll(/0x[\da-f]+(?=\/)/g, 'POINTER')
      .replaceAll(/(?<=LocalAddr: ')[^']*/g, 'HOST')
      // A table's width depends on its content.
      .replaceAll(/[─ ]*([┌┬┐├┼┤└┴┘│])[─ ]*/g, '$1')
      // The sizes and log positions in `endpoint status`, in its simple format and in tables.
      .replaceAll(/(?<=3\.7\.0[,│] ?)[\d.]+ \w+([,│] ?)[\d.]+ \w+([,│] ?)\d+%/g, 'SIZE$1SIZE$2N%')
      .replaceAll(/(?<=(?:true|false)([,│] ?)(?:true|false)[,│] ?)\d+[,│] ?\d+[,│] ?\d+/g, 'N$1N$1N')
      .replaceAll(/ *\b[\da-f]{13,16}\b/g, ' ID')
      .replaceAll(/\b\d{15,20}\b/g, 'ID')
      .replaceAll(/("(?:raft_term|raftTerm|raftIndex|raftAppliedIndex|dbSize|dbSizeInUse|hash)"): ?\d+/g, '$1:N')
      .replaceAll(
        /("(?:RaftTerm|raft_term|RaftIndex|RaftAppliedIndex|DBSize|DBSizeInUse|Hash|Took)" : )[\d.]+(?:µs|ms|s)?/g,
        '$1N',
      )
      .replaceAll(/│[\d.]+(?:µs|ms|s)│/g, '│T│')
      .replaceAll(/took[" :=]+[\d.]+(?:µs|ms|s)/g, 'took T')
      .replaceAll(/"ts":"[^"]*"/g, '"ts":T')
      // A snapshot's size.
      .replaceAll(/"size":"[^"]*"/g, '"size":N')
  );
}
