import type { Attributes, Span, SpanStatusCode, Tracer } from '@opentelemetry/api';
import type { CommitResult, ObserveWork, ObservedWork } from '@tikv-client/txnkv';

/** A kind of work that can be traced. The categories follow client-go's. */
export type TraceCategory =
  /** `tikv.commit` and `tikv.flush`, the parents of a transaction's write requests. */
  | 'commits'
  /** `tikv.resolveLocks`, the time spent on other transactions' locks. */
  | 'locks'
  /** Every attempt of every request, with the phases that its store reports. */
  | 'requests'
  /** Lookups of regions and stores in PD. */
  | 'regions';

export const traceCategories: readonly TraceCategory[] = ['commits', 'locks', 'requests', 'regions'];

const errorStatus: SpanStatusCode.ERROR = 2;

/**
 * Runs `work` in a span. If the application has a context manager, spans that `work` starts are its children. The
 * tracer activates the span, so the application's own copy of OpenTelemetry's API is the only one in use.
 */
export async function inSpan<T>(
  tracer: Tracer,
  name: string,
  attributes: Attributes,
  work: () => Promise<T>,
  describe?: (result: T) => Attributes,
): Promise<T> {
  const run = async (span: Span): Promise<T> => {
    try {
      const result = await work();
      if (describe !== undefined) span.setAttributes(describe(result));
      return result;
    } catch (error) {
      span.setStatus({ code: errorStatus, message: error instanceof Error ? error.message : String(error) });
      throw error;
    } finally {
      span.end();
    }
  };
  let running: Promise<T> | undefined;
  try {
    void tracer.startActiveSpan(name, { attributes }, (span) => (running ??= run(span)));
  } catch {
    // A custom tracer needs only `startSpan`, so `startActiveSpan` may be missing or a stub. The work must still run.
  }
  running ??= run(tracer.startSpan(name, { attributes }));
  return running;
}

/** Traces commits, flushes and lock resolution, if `categories` includes them. */
export function txnSpans(tracer: Tracer, categories: readonly TraceCategory[]): ObserveWork {
  const [commits, locks] = [categories.includes('commits'), categories.includes('locks')];
  return async (about, work) => {
    const isWanted = about.name === 'resolveLocks' ? locks : commits && 'keys' in about;
    return isWanted ? inSpan(tracer, `tikv.${about.name}`, attributesOf(about), work, outcomeOf) : work();
  };
}

function attributesOf(about: ObservedWork): Attributes {
  const startTs = about.startTs.toString();
  if (about.name === 'resolveLocks') {
    return { 'tikv.start_ts': startTs, 'tikv.locks': about.locks, 'tikv.access': about.access };
  }
  return 'keys' in about
    ? { 'tikv.start_ts': startTs, 'tikv.keys': about.keys, 'tikv.bytes': about.bytes }
    : { 'tikv.start_ts': startTs };
}

/** Returns the timestamp and protocol of a commit, or nothing for other work. */
function outcomeOf(result: unknown): Attributes {
  const { commitTs, mode }: Partial<CommitResult> = result ?? {};
  return commitTs === undefined ? {} : { 'tikv.commit_ts': commitTs.toString(), 'tikv.commit_mode': mode };
}
