/** The syntax of a flag's value. A `duration` is written as in Go: `1h30m`, `100ms`. */
export type FlagKind =
  | 'text'
  | 'boolean'
  | 'integer'
  | 'signed integer'
  | 'duration'
  | 'features'
  | 'urls'
  | 'cluster state'
  | 'discovery fallback';

/** The definition of a flag. */
export interface Flag {
  readonly kind: FlagKind;
  /** A one-letter alias, for subcommands only. */
  readonly short?: string;
  /** The name of the value in `--help`, such as `FILE`. Empty for a boolean. */
  readonly placeholder: string;
  /** The default, as it would be written on the command line. */
  readonly default: string;
  /** The description. It must make sense without the neighbouring flags. */
  readonly help: string;
}

/** The flags that a server command accepts. */
export interface FlagTable<Name extends string> {
  readonly flags: Readonly<Record<Name, Flag>>;
  /** Flags that are accepted with a warning and have no effect. */
  readonly idle: Readonly<Record<string, Pick<Flag, 'kind'>>>;
}

export function text(placeholder: string, help: string, byDefault = ''): Flag {
  return { kind: 'text', placeholder, default: byDefault, help };
}

export function integer(placeholder: string, help: string, byDefault: number): Flag {
  return { kind: 'integer', placeholder, default: String(byDefault), help };
}

export function boolean(help: string, byDefault = false): Flag {
  return { kind: 'boolean', placeholder: '', default: String(byDefault), help };
}

export function urls(help: string, byDefault = ''): Flag {
  return { kind: 'urls', placeholder: 'URL,...', default: byDefault, help };
}

export function duration(help: string, byDefault: string): Flag {
  return { kind: 'duration', placeholder: 'DURATION', default: byDefault, help };
}
