/**
 * The syntax of a script. Blank lines and lines that start with `#` separate commands. A command's expected output runs
 * from `----` to the next blank line. Output that contains blank lines is enclosed between two pairs of `----` lines.
 */
export interface ScriptGrammar {
  /** Whether the lines between a command and its `----` are its input. If not, every line is a separate command. */
  readonly input: boolean;
  /** Whether a line `== name` starts a section, which is an independent test. If not, a file is one section. */
  readonly sections: boolean;
  /** The expected output of a command without `----`. If undefined, every command needs a `----`. */
  readonly silent?: string | undefined;
  /** Whether output is compared exactly. If not, trailing spaces and trailing empty lines are ignored. */
  readonly exact?: boolean | undefined;
}

/**
 * The grammar of cockroachdb/datadriven, which the scripts of etcd's Raft use. Commands have input, and each file is
 * one test. `subtest` lines only group commands, and are skipped.
 */
export const datadriven: ScriptGrammar = { input: true, sections: false, exact: true };

/** A grammar with one command per line and independent sections. A command without expected output must print `ok`. */
export const commandLines: ScriptGrammar = { input: false, sections: true, silent: 'ok' };
