import type { Health } from '@tikv-client/sql-session/internal';

/** Describes the server's outages in one line. Returns no line if there were none. */
export function describeHealth(health: Health | undefined): string[] {
  if (health === undefined || health.outages.length === 0) return [];
  const times = health.outages.map(({ atMs, ms }) => `${seconds(ms)} at ${seconds(atMs)}`);
  return [`the server was unresponsive for ${times.slice(0, 5).join(', ')}${times.length > 5 ? ' and more' : ''}`];
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
