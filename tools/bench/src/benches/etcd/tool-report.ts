/** The final report of etcd's benchmark tool. */
export interface ToolReport {
  readonly seconds: number;
  /** Latency in microseconds. */
  readonly p50: number;
  readonly p99: number;
  /** The failed calls, by error text. They are excluded from the other figures. */
  readonly failures: readonly { readonly count: number; readonly reason: string }[];
}

/**
 * Parses a report made with `--precise`, without which latencies are rounded to 100 µs. If the output has several
 * reports, it reads the last, because `watch` first reports on the creation of its watchers.
 */
export function readToolReport(output: string): ToolReport {
  const text = output.split(/^Summary:$/m).at(-1)!;
  const seconds = (pattern: RegExp): number => {
    const [, digits] = pattern.exec(text) ?? [];
    if (digits === undefined)
      throw new Error(`the output of etcd's benchmark tool does not match ${pattern.source}: ${text.slice(-500)}`);
    return Number(digits);
  };
  const [, errors = ''] = text.split('Error distribution:');
  return {
    seconds: seconds(/Total:\s+(\S+) secs/),
    p50: seconds(/50% in (\S+) secs/) * 1_000_000,
    p99: seconds(/99% in (\S+) secs/) * 1_000_000,
    failures: [...errors.matchAll(/^\s*\[(\d+)\]\s+(.*)$/gm)].map(([, count, reason = '']) => ({
      count: Number(count),
      reason,
    })),
  };
}
