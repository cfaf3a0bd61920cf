/** Returns the environment variables of this process. */
export function systemEnvironment(): Readonly<Record<string, string | undefined>> {
  return process.env;
}
