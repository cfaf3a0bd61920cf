import { spawn } from 'node:child_process';
import type { ChildProcessByStdio } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';

export interface ScriptLine {
  readonly line: string;
  readonly input: string;
}

/** A command's output, or the reason why etcd's tests would have aborted at it. */
export type Outcome = { readonly output: string } | { readonly aborted: string };

/** etcd's raft in a process that runs scripts: `tools/peers/programs/raft/go`. */
export class EtcdRaft {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #answers: AsyncIterator<string>;

  constructor(binary: string) {
    this.#child = spawn(binary, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#answers = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  /** Runs a script in a new environment. An aborted command is the last outcome. */
  async perform(script: readonly ScriptLine[]): Promise<readonly Outcome[]> {
    this.#child.stdin.write(`${JSON.stringify(script)}\n`);
    const { value, done } = await this.#answers.next();
    if (done === true) throw new Error("the process of etcd's raft has exited");
    return (JSON.parse(value) as { output?: string; aborted?: string }[]).map(({ output = '', aborted }) =>
      aborted === undefined ? { output: oneBlank(output) } : { aborted },
    );
  }

  close(): void {
    this.#child.stdin.end();
  }
}

/** Go's protobuf library prints one or two spaces between fields, depending on the build. */
function oneBlank(output: string): string {
  return output.replace(/^(.* not in the ConfState )(.*)$/gm, (_, before: string, state: string) => {
    return before + state.replaceAll('  ', ' ');
  });
}
