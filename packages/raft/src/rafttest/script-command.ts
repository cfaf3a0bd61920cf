/** One argument of a command: a name, and optionally its values. */
export interface Arg {
  /** The text before any `=`. */
  readonly name: string;
  /** The values after `=`. Empty for a bare name. */
  readonly values: readonly string[];
}

/** A script command, as `@tikv-client/simulator` parses it. */
export interface Command {
  /** The first word of the command. */
  readonly name: string;
  /** The words after the name. */
  readonly args: { inOrder(): readonly Arg[] };
  /** The lines between the command and its `----`. */
  readonly input: string;
}

/** The words without values, as numbers. */
export function numbers(args: readonly Arg[]): number[] {
  return args.filter(({ values }) => values.length === 0).map(({ name }) => count(name));
}

export function count(text: string): number {
  if (!/^\d+$/.test(text)) throw new TypeError(`not a number: ${text}`);
  return Number(text);
}

export function id(text: string): bigint {
  return BigInt(count(text) && text);
}

export function flag(text: string): boolean {
  if (/^(1|t|T|true|TRUE|True)$/.test(text)) return true;
  if (/^(0|f|F|false|FALSE|False)$/.test(text)) return false;
  throw new TypeError(`strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`);
}

export function size(text: string): number {
  return text === 'unlimited' ? Infinity : count(text);
}
