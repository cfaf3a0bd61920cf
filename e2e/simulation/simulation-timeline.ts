import type { SeedResult } from '@tikv-client/simulator';
import type { Timeline, TimelineEvent } from '@tikv-client/test-harness';

type Event = { -readonly [Key in keyof TimelineEvent]: TimelineEvent[Key] };

/**
 * Builds a seed's timeline, with a lane for each member, client, store and session, and the faults above them. It opens
 * at the violation.
 */
export function simulationTimeline(scenario: string, result: SeedResult, lines: readonly string[]): Timeline {
  const { seed, ok, error } = result;
  const story = new Story();
  for (const line of lines) story.read(line);
  const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const { lanes, events } = story.end(result.elapsedMs);
  return {
    title: `Simulation ${scenario}, seed ${seed}`,
    verdict: ok ? 'OK: all invariants held' : `FAILED: ${message.split('\n')[0] ?? ''}`,
    ok,
    facts: [
      ['operations', String(result.operations)],
      ['faults', String(result.faults)],
      ['simulated', `${(result.elapsedMs / 1000).toFixed(1)} s`],
      ['hash', result.hash],
      ['again', result.replay],
    ],
    sections: [
      {
        title: `${scenario}, seed ${seed}`,
        outcome: ok ? 'passed' : 'failed',
        explanation: ok ? undefined : message,
        lanes,
        events,
        opensAt: ok ? undefined : placeOf(message, events, lanes),
      },
    ],
  };
}

/** Turns lines of a trace into events. */
class Story {
  readonly #events: (Event & { who: string })[] = [];
  /** Each machine's current state event: whether its process runs, and which leader it follows. */
  readonly #lasting = new Map<string, Event>();

  read(line: string): void {
    const [, time = '', what = ''] = /^([\d.]+) ([^]*)$/.exec(line) ?? [];
    const atMs = Number(time);
    const [who = '', ...rest] = what.split(' ');
    const text = rest.join(' ');
    const call = /^(.*): ([^]*), ([\d.]+)(?: of (\d+))? ms$/.exec(text);
    const machine = /^(starts|crashes|leads|follows|knows no leader)/.exec(text)?.[1];
    const copy = /^duplicate (\S+) at ([^:]+)/.exec(what);
    if (who === 'fault') this.#add('faults', { atMs, kind: 'fault', text, untilMs: atMs + lengthIn(text) });
    else if (who === 'failed:') this.#add('judge', { atMs, kind: 'verdict', text: text.split('\n')[0] ?? text });
    else if (copy !== null) this.#add(copy[2] ?? '', { atMs, kind: 'note', text: `${copy[1]} arrives twice` });
    else if (machine !== undefined) this.#turn(who, atMs, machine, text);
    else if (call !== null) {
      const [, request = '', response = '', tookMs] = call;
      const failed = /^(unknown|[A-Z][A-Z_]{3,}|\w*Error)\b/.test(response);
      const from = Math.max(0, atMs - Number(tookMs));
      this.#add(who, { atMs: from, untilMs: atMs, kind: failed ? 'error' : 'call', text: request, detail: response });
    } else if (/^client-\d+$/.test(who)) this.#add(who, { atMs, kind: 'note', text });
    else this.#add('world', { atMs, kind: 'note', text: what });
  }

  end(elapsedMs: number): { readonly lanes: readonly string[]; readonly events: readonly TimelineEvent[] } {
    for (const event of this.#lasting.values()) event.untilMs = elapsedMs;
    const rank = ['faults', 'judge', 'world'];
    const placeAmong = (lane: string): number => (rank.includes(lane) ? rank.indexOf(lane) : rank.length);
    const lanes = [...new Set(this.#events.map(({ who }) => who))].sort(
      (a, b) => placeAmong(a) - placeAmong(b) || a.localeCompare(b, 'en', { numeric: true }),
    );
    const events = this.#events.map(({ who, ...event }) => ({ ...event, lane: lanes.indexOf(who) }));
    return { lanes, events: events.sort((a, b) => a.atMs - b.atMs) };
  }

  #add(who: string, event: Omit<Event, 'lane'>): Event {
    const added = { ...event, who, lane: 0 };
    this.#events.push(added);
    return added;
  }

  /** Ends a machine's previous state, and begins its new one. */
  #turn(who: string, atMs: number, change: string, text: string): void {
    const before = this.#lasting.get(who);
    if (before !== undefined) before.untilMs = atMs;
    this.#lasting.delete(who);
    if (change === 'crashes') this.#add(who, { atMs, kind: 'fault', text: 'crashes' });
    else this.#lasting.set(who, this.#add(who, { atMs, kind: 'state', text: change === 'starts' ? 'runs' : text }));
  }
}

/** Parses a fault's duration from its description. */
function lengthIn(text: string): number {
  return Number(
    /"ms":(\d+)|for (\d+) ms/
      .exec(text)
      ?.slice(1)
      .find((part) => part !== undefined) ?? 0,
  );
}

/**
 * Finds the first call that the error names by process and time, or else the call that best matches the error's words.
 */
function placeOf(message: string, events: readonly TimelineEvent[], lanes: readonly string[]): number | undefined {
  const calls = [...events.entries()].filter(([, { kind }]) => kind === 'call' || kind === 'error');
  const [, process = '', began, ended] = /\(process (\S+), ([\d.]+)–(?:([\d.]+) ms|no reply)\)/.exec(message) ?? [];
  const ofProcess = calls.filter(([, { lane }]) => lanes[lane] === process);
  const distance = ({ atMs, untilMs = atMs }: TimelineEvent): number =>
    Math.abs(atMs - Number(began)) + (ended === undefined ? 0 : Math.abs(untilMs - Number(ended)));
  const [named] = ofProcess.toSorted(([, a], [, b]) => distance(a) - distance(b));
  return named?.[0] ?? bestFit(message, calls);
}

/**
 * Returns the last call that shares the most words with the error. Rare words, such as values and revisions, and early
 * words weigh more.
 */
function bestFit(message: string, calls: ReadonlyArray<readonly [number, TimelineEvent]>): number | undefined {
  const texts = calls.map(([at, { text, detail = '' }]) => [at, wordsOf(`${text} ${detail}`)] as const);
  const weights = [...wordsOf(message)].map(
    (word, at) => [word, 1 / (1 + at) / (1 + texts.filter(([, words]) => words.has(word)).length)] as const,
  );
  let best: { readonly at: number; readonly weight: number } | undefined;
  for (const [at, words] of texts) {
    const weight = weights.reduce((sum, [word, worth]) => sum + (words.has(word) ? worth : 0), 0);
    if (weight > 0 && weight >= (best?.weight ?? 0)) best = { at, weight };
  }
  return best?.at;
}

/** Returns the words and adjacent word pairs of a text, because `revision 8` is more specific than `8`. */
function wordsOf(text: string): Set<string> {
  const words = text.match(/[\w-]+(?:\.\w+)*/g) ?? [];
  return new Set(words.flatMap((word, at) => (at === 0 ? [word] : [`${words[at - 1]} ${word}`, word])));
}
