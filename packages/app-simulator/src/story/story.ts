/** One line of a run's story. */
export interface StoryLine {
  readonly atMs: number;
  readonly actor: string;
  readonly kind: 'fault' | 'event' | 'write' | 'read';
  readonly text: string;
  /** The outcome of a request. It is filled in when the response arrives. */
  readonly outcome?: Outcome | undefined;
}

export interface Outcome {
  readonly text: string;
  /** Whether the cluster is known to have performed the request. */
  readonly ok: boolean;
}

/** A story that grows to twice this many lines keeps this many, and its faults. */
const keptLines = 5_000;

/** The requests, faults and other events of a run, in the order in which they began. */
export class Story {
  #lines: StoryLine[] = [];

  add(line: StoryLine): void {
    if (this.#lines.push(line) < 2 * keptLines) return;
    this.#lines = this.#lines.filter(({ kind }, at) => kind === 'fault' || at >= keptLines);
  }

  /** Formats the story. Beyond `maxLines`, it leaves out the least telling lines, and adds one that counts them. */
  format(maxLines = Infinity): string[] {
    const repeats = countRepeats(this.#lines);
    const shown = mostTelling([...repeats.keys()], maxLines);
    const width = Math.max(...shown.map(({ actor }) => actor.length));
    const lines = shown.map((line) => {
      const head = `${(line.atMs / 1000).toFixed(3).padStart(8)} s  ${line.actor.padEnd(width)}`;
      const outcome = line.outcome === undefined ? '' : ` -> ${line.outcome.text}`;
      const times = repeats.get(line) === 1 ? '' : ` (${repeats.get(line)} times)`;
      return `${head}  ${line.kind === 'fault' ? 'FAULT: ' : ''}${line.text}${outcome}${times}`;
    });
    if (shown.length < repeats.size) lines.push(`   (${shown.length} of ${repeats.size} lines. A replay prints all.)`);
    return lines;
  }
}

/** Merges each line into the previous line of its actor, if they are equal. Applied writes keep their places. */
function countRepeats(lines: readonly StoryLine[]): Map<StoryLine, number> {
  const repeats = new Map<StoryLine, number>();
  const previous = new Map<string, StoryLine>();
  for (const line of lines) {
    const last = previous.get(line.actor);
    const isRepeat = last?.text === line.text && last.outcome?.text === line.outcome?.text && !isAppliedWrite(line);
    const first = isRepeat ? last : line;
    repeats.set(first, (repeats.get(first) ?? 0) + 1);
    previous.set(line.actor, first);
  }
  return repeats;
}

/** Selects the lines that are nearest to a fault or to the end. It prefers writes, and the processes that were struck. */
function mostTelling(lines: readonly StoryLine[], maxLines: number): readonly StoryLine[] {
  const faults = [...lines.entries()].filter(([, { kind }]) => kind === 'fault');
  const scored = lines.map((line, at) => {
    const distances = faults.map(([place, { actor }]) => Math.abs(at - place) / (actor === line.actor ? 4 : 1));
    const weight = isAppliedWrite(line) || line.kind === 'event' ? 8 : 1;
    return { line, score: Math.min(lines.length - at, ...distances) / weight };
  });
  scored.sort((a, b) => a.score - b.score);
  const chosen = new Set(scored.slice(0, maxLines).map(({ line }) => line));
  return lines.filter((line) => chosen.has(line));
}

function isAppliedWrite({ kind, outcome }: StoryLine): boolean {
  return kind === 'write' && outcome?.ok === true;
}
