import { spawnSync } from 'node:child_process';

export interface ToolResult {
  readonly ok: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

export class ToolUnavailable extends Error {
  override readonly name = 'ToolUnavailable';
}

/** @throws ToolUnavailable if the program cannot be started. */
export function runTool(command: string, args: readonly string[], cwd: string, variables: object = {}): ToolResult {
  // ruff takes any FORCE_COLOR, even 0, as a request for colour.
  const env = { ...process.env, FORCE_COLOR: undefined, ...variables };
  const options = { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  const { error, status, stdout, stderr } = spawnSync(command, args, options);
  if (error !== undefined)
    throw new ToolUnavailable(`${command} cannot be started: ${error.message}`, { cause: error });
  return { ok: status === 0, stdout, stderr };
}

/** Returns the program's output. @throws Error if it fails. */
export function outputOf(command: string, args: readonly string[], cwd: string): string {
  const { ok, stdout, stderr } = runTool(command, args, cwd);
  if (!ok) throw new Error(`${command} ${args.join(' ')} failed:\n${stdout}${stderr}`);
  return stdout;
}
