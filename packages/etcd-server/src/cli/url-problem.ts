/** Returns etcd's error message for an invalid comma-separated URL list, or `undefined` if it is valid or empty. */
export function urlsProblem(written: string): string | undefined {
  if (written === '') return undefined;
  for (const part of written.split(',')) {
    const problem = urlProblem(part.trim());
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Like `urlsProblem`, for one URL. */
export function urlProblem(url: string): string | undefined {
  if (/^[^a-z/][^/]*:/i.test(url)) {
    return `parse ${JSON.stringify(url)}: first path segment in URL cannot contain colon`;
  }
  const [, scheme = '', host = '', path = ''] = /^(\w+):(?:\/\/([^/]*))?(.*)$/.exec(url) ?? [];
  if (scheme === 'unix' || scheme === 'unixs') return undefined;
  if (scheme !== 'http' && scheme !== 'https') return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (!/^(?:[^:]*|\[[^\]]*\]):\d*$/.test(host)) return `URL address does not have the form "host:port": ${url}`;
  return path === '' ? undefined : `URL must not contain a path: ${url}`;
}
