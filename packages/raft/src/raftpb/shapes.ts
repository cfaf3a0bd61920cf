import { RaftArgumentError } from '../errors.js';
import type { Entry, Message } from './messages.js';
import { ConfChangeTransition, ConfChangeType } from './enums.js';

/** A validation failure. `path` is relative to the validated value, such as `.voters[1]`. */
export interface Fault {
  readonly path: string;
  readonly wanted: string;
  readonly given: unknown;
}

/**
 * A runtime validator. JavaScript callers can pass anything, and a wrong type would cause data loss or a silent hang.
 */
export type Shape = (value: unknown) => Fault | undefined;

function shape(wanted: string, fits: (value: unknown) => boolean): Shape {
  return (given) => (fits(given) ? undefined : { path: '', wanted, given });
}

function listOf(one: Shape): Shape {
  return (given) => {
    if (!Array.isArray(given)) return { path: '', wanted: 'an array', given };
    for (let at = 0; at < given.length; at++) {
      const fault = one(given[at]);
      if (fault !== undefined) return { ...fault, path: `[${at}]${fault.path}` };
    }
    return undefined;
  };
}

export function record(fields: Readonly<Record<string, Shape>>): Shape {
  const all = Object.entries(fields);
  return (given) => {
    if ((typeof given !== 'object' && typeof given !== 'function') || given === null) {
      return { path: '', wanted: 'an object', given };
    }
    for (const [name, field] of all) {
      const fault = field((given as Record<string, unknown>)[name]);
      if (fault !== undefined) return { ...fault, path: `.${name}${fault.path}` };
    }
    return undefined;
  };
}

export function optional(one: Shape): Shape {
  return (value) => (value === undefined ? undefined : one(value));
}

function isUint64(value: unknown): boolean {
  return typeof value === 'bigint' && BigInt.asUintN(64, value) === value;
}

export const uint64 = shape('a bigint from 0n to 2n ** 64n - 1n', isUint64);
export const bytes = shape('a Uint8Array', (value) => value instanceof Uint8Array || isForeignBytes(value));
export const flag = shape('true or false', (value) => typeof value === 'boolean');
export const callable = shape('a function', (value) => typeof value === 'function');

/** Bytes from another realm, such as those of a test runner's sandbox. */
function isForeignBytes(value: unknown): boolean {
  return Object.prototype.toString.call(value) === '[object Uint8Array]';
}

export function oneOf(values: readonly unknown[]): Shape {
  return shape(`one of ${values.map(String).join(', ')}`, (value) => values.includes(value));
}

const number = shape('a number', (value) => typeof value === 'number');
const ids = listOf(uint64);
const context = optional(bytes);

const confState = record({ voters: ids, learners: ids, votersOutgoing: ids, learnersNext: ids, autoLeave: flag });
const snapshot = record({ data: bytes, metadata: record({ confState, index: uint64, term: uint64 }) });
const anyEntry = record({ type: number, term: uint64, index: uint64, data: bytes });
/** Validates an entry, with a fast path because entries come in thousands. */
const entry: Shape = (value) => {
  const { type, term, index, data } = (value ?? {}) as Partial<Entry>;
  const fits =
    typeof type === 'number' && typeof term === 'bigint' && typeof index === 'bigint' && data instanceof Uint8Array;
  return fits ? undefined : anyEntry(value);
};
const single = { type: oneOf(Object.values(ConfChangeType)), nodeId: uint64 };
const confChangeV1 = record({ ...single, context, id: optional(uint64) });
const transition = optional(oneOf(Object.values(ConfChangeTransition)));
const confChangeV2 = record({ transition, changes: listOf(record(single)), context });

const entries = listOf(entry);
const anyMessage = record({
  type: number,
  to: uint64,
  from: uint64,
  term: uint64,
  logTerm: uint64,
  index: uint64,
  entries,
  commit: uint64,
  vote: uint64,
  snapshot: optional(snapshot),
  reject: flag,
  rejectHint: uint64,
  context: bytes,
  responses: listOf((value) => message(value)),
});
/** Validates a message, with a fast path. A write takes a dozen messages, and the generic check was 2% of its cost. */
const message: Shape = (value) => (isUsualMessage((value ?? {}) as Message) ? undefined : anyMessage(value));

function isUsualMessage(given: Message): boolean {
  const { type, to, from, term, logTerm, index, commit, vote, rejectHint, responses } = given;
  return (
    typeof type === 'number' &&
    isUint64(to) &&
    isUint64(from) &&
    isUint64(term) &&
    isUint64(logTerm) &&
    isUint64(index) &&
    isUint64(commit) &&
    isUint64(vote) &&
    isUint64(rejectHint) &&
    given.snapshot === undefined &&
    typeof given.reject === 'boolean' &&
    given.context instanceof Uint8Array &&
    Array.isArray(responses) &&
    responses.length === 0 &&
    entries(given.entries) === undefined
  );
}

/** The validators for the types in `messages.ts`. */
export const shapes = {
  confChange: ((value) =>
    (typeof value === 'object' && value !== null && 'changes' in value ? confChangeV2 : confChangeV1)(value)) as Shape,
  confChangeV1,
  confChangeV2,
  confState,
  entries,
  entry,
  hardState: record({ term: uint64, vote: uint64, commit: uint64 }),
  message,
  peers: listOf(record({ id: uint64, context })),
  snapshot,
};

/** @throws RaftArgumentError that names the invalid field of `name` and the expected type */
export function check(one: Shape, value: unknown, name: string): void {
  const fault = one(value);
  if (fault !== undefined) throw new RaftArgumentError(describeFault(fault, name));
}

export function describeFault({ path, wanted, given }: Fault, name: string): string {
  return `${name}${path} must be ${wanted}, not ${describe(given)}`;
}

function describe(value: unknown): string {
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.substring(0, 40)}…` : value);
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return String(value as number | boolean | symbol | undefined | null);
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}
