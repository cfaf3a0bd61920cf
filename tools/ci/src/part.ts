/** One step of `.ci/run` or `.ci/before-release`. */
export interface Part {
  readonly name: string;
  /** A shell command, which runs in the root of the repository after the packages are bundled. */
  readonly command: string;
  /**
   * Consecutive parts that have a lane run together: the lanes concurrently, and the parts of a lane in order. A part
   * without a lane has the machine to itself.
   */
  readonly lane?: string | undefined;
  /** Matches the files that cannot change the result. Every other file that git does not ignore is an input. */
  readonly ignores?: RegExp;
  /** Folders of `packages`. Their sources and test helpers, and those of their dependencies, are inputs too. */
  readonly packages?: readonly string[];
  /** Shell commands that identify the servers and toolchains that the part uses. Their output is an input. */
  readonly probes?: readonly string[];
}

/** Returns the parts that `pattern` names. A final `*` matches any ending. @throws Error if there is none */
export function named(parts: readonly Part[], pattern: string): Part[] {
  const found = parts.filter(({ name }) =>
    pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern,
  );
  if (found.length === 0) throw new Error(`unknown part "${pattern}"; --list prints the parts`);
  return found;
}
