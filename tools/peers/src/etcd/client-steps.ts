import { Driver } from '../runner/driver.js';
import type { DriverCommand } from '../runner/driver.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { summary } from '../runner/peer-result.js';
import { buildEtcd } from '../runner/toolchains.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdProgram } from './etcd-servers.js';
import { followerOf, leaderOf } from './leader.js';
import { comparesFrontEnds, frontEndProgram, ourProgram } from './our-program.js';

/** A third-party etcd client, and the steps that its users perform. */
export interface ClientUser {
  /** The steps, in order. In a three-member cluster, the leader is killed before the step named by `afterKill`. */
  readonly steps: readonly string[];
  /** Resolves to the step's observations as JSON, and rejects if the client does. `endpoints` are the live members. */
  perform(step: string, endpoints: readonly string[]): Promise<string>;
  close(): Promise<void>;
}

/** The step before which the leader is killed. It continues the operations that the previous step started. */
const afterKill = 'go on';

/** Runs the steps on one and on three members of etcd and `etcd-raft`, and optionally on three front ends of `etcd-tikv`. Results must match. */
export async function compareClient(
  version: string,
  open: (endpoints: readonly string[]) => Promise<ClientUser>,
  { withFrontEnds = false } = {},
): Promise<PeerResult> {
  const { etcd, etcdctl } = buildEtcd();
  const verdicts: Verdict[] = [];
  for (const size of [1, 3]) {
    const answersOf = (program: EtcdProgram): Promise<Answers> => takeSteps(program, size, etcdctl, open);
    const programs = [ourProgram(), ...(size > 1 && withFrontEnds && comparesFrontEnds ? [frontEndProgram()] : [])];
    const [theirs, ...ours] = await Promise.all([
      answersOf({ name: 'etcd', command: [etcd] }),
      ...programs.map(answersOf),
    ]);
    for (const [at, { name }] of programs.entries()) {
      for (const [step, expected] of theirs)
        verdicts.push(judge(`${step} (${name}, ${size})`, expected, ours[at]!.get(step)));
    }
  }
  return summary({ name: '', about: '' }, version, verdicts);
}

/** Runs a client in a separate process, which reads step names from its input. */
export async function clientProcess(command: DriverCommand): Promise<ClientUser> {
  const driver = await Driver.start(command);
  return {
    steps: driver.greeting.ops,
    async perform(op) {
      const reply = await driver.send({ op });
      if (!reply.ok) throw new Error(reply.error);
      return JSON.stringify(reply['answer']);
    },
    close: () => driver.close(),
  };
}

type Answers = ReadonlyMap<string, { readonly answer: string } | { readonly failure: string }>;

/** Compares the results of one step. A step that fails on both servers proves nothing, so it counts as failed. */
function judge(id: string, theirs: object, ours: object | undefined): Verdict {
  const [expected, answer] = [JSON.stringify(theirs), JSON.stringify(ours)];
  if (expected === answer && 'answer' in theirs) return { id, outcome: 'passed' };
  return { id, outcome: 'failed', detail: `\n    etcd: ${expected}\n    ours: ${answer}` };
}

async function takeSteps(
  program: EtcdProgram,
  size: number,
  etcdctl: string,
  open: (endpoints: readonly string[]) => Promise<ClientUser>,
): Promise<Answers> {
  const servers = await EtcdServers.start(program, size);
  const answers = new Map<string, { readonly answer: string } | { readonly failure: string }>();
  try {
    await followerOf(etcdctl, servers.endpoints);
    const urls = (): readonly string[] => servers.endpoints.map((endpoint) => `http://${endpoint}`);
    const user = await open(urls());
    try {
      for (const step of user.steps) {
        if (step === afterKill && size > 1) {
          await servers.kill(await leaderOf(etcdctl, servers.endpoints));
          await followerOf(etcdctl, servers.endpoints);
        }
        const answer = user.perform(step, urls()).then(
          (seen) => ({ answer: seen }),
          (error: unknown) => ({ failure: String(error) }),
        );
        answers.set(step, await answer);
      }
    } finally {
      await user.close();
    }
    answers.set('no client is disconnected', { answer: servers.disconnections.report() });
    return answers;
  } finally {
    await servers.stop();
  }
}
