import type { CommittedEntry, StateMachine, StateMachineSnapshot } from '@tikv-client/replication';

/** A state machine that records lines in order. The result of each line is the number of lines so far. */
export class Ledger implements StateMachine<number> {
  readonly appliedIndex = 0n;
  lines: string[] = [];
  #index = 0n;

  apply(entries: readonly CommittedEntry[]): number[] {
    return entries.map(({ index, data }) => {
      if (index <= this.#index) throw new RangeError(`entry ${index} after ${this.#index}`);
      this.#index = index;
      return this.lines.push(Buffer.from(data).toString());
    });
  }

  snapshot(): StateMachineSnapshot {
    const bytes = Buffer.from(JSON.stringify({ lines: this.lines, index: String(this.#index) }));
    async function* chunks() {
      for (let at = 0; at < bytes.length; at += 1_000) yield bytes.subarray(at, at + 1_000);
    }
    return { index: this.#index, chunks: chunks() };
  }

  async restore(_index: bigint, chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const bytes: Uint8Array[] = [];
    for await (const chunk of chunks) bytes.push(chunk);
    const state = JSON.parse(Buffer.concat(bytes).toString()) as { readonly lines: string[]; readonly index: string };
    this.lines = state.lines;
    this.#index = BigInt(state.index);
  }
}
