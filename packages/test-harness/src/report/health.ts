import type { Health } from '@tikv-client/sql-session/internal';

/** A line where the server was away; none where it always answered. */
export function describeHealth(health: Health | undefined): string[] {
  if (health === undefined || health.outages.length === 0) return [];
  const times = health.outages.map(({ atMs, ms }) => `${seconds(ms)} after ${seconds(atMs)}`);
  return [`the server did not answer for ${times.slice(0, 5).join(', ')}${times.length > 5 ? ' and more' : ''}`];
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
