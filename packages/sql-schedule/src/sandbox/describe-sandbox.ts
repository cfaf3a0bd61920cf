import type { SandboxPlan } from './plan-sandbox.js';

const standIns = {
  home: "the test's temporary schema",
  existing: 'an empty temporary schema',
  new: 'a temporary schema that the schedule may create',
} as const;

/** Describes what the sandbox does to a schedule, as lines for a dry run. Empty if the schedule runs as written. */
export function describeSandbox({ schemas, readSchemas, globals, rejections }: SandboxPlan): string[] {
  const entries: (readonly [line: number, text: string])[] = [
    ...schemas.map(({ line, name, role }) => [line, `schema ${name} is mapped to ${standIns[role]}`] as const),
    ...readSchemas.map(({ line, name }) => [line, `schema ${name} is only read, so the real one is used`] as const),
    ...globals.map(({ line, name }) => [line, `global variable ${name} is restored afterwards`] as const),
    ...rejections.map(({ line, message }) => [line, `rejected: ${message}`] as const),
  ];
  return entries.toSorted(([a], [b]) => a - b).map(([line, text]) => `line ${line}: ${text}`);
}
