/** The part of a route that `matchRoute` needs. A route may have any other fields. */
export interface RoutePath {
  /** The path pattern, such as `/v3/members/{id}`. `{name}` matches one non-empty segment. */
  readonly path: string;
}

/** The result of `matchRoute`. */
export interface RouteMatch<Route extends RoutePath> {
  /** The route that matched. */
  readonly route: Route;
  /** The values of the `{name}` segments, still percent-encoded. */
  readonly params: Readonly<Record<string, string>>;
}

/** Returns the first route that matches a path, or `undefined`. Segments are compared without decoding. */
export function matchRoute<Route extends RoutePath>(
  routes: readonly Route[],
  path: string,
): RouteMatch<Route> | undefined {
  const parts = path.split('/');
  for (const route of routes) {
    const params = fit(route.path.split('/'), parts);
    if (params !== undefined) return { route, params };
  }
  return undefined;
}

function fit(pattern: readonly string[], parts: readonly string[]): Record<string, string> | undefined {
  if (pattern.length !== parts.length) return undefined;
  const params: Record<string, string> = {};
  for (const [at, wanted] of pattern.entries()) {
    const part = parts[at] ?? '';
    if (!wanted.startsWith('{')) {
      if (wanted !== part) return undefined;
    } else if (part === '') return undefined;
    else params[wanted.slice(1, -1)] = part;
  }
  return params;
}
