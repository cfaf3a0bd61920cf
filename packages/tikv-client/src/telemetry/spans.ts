import type { Attributes, Tracer } from '@opentelemetry/api';
import { SpanStatusCode, context, trace } from '@opentelemetry/api';
import type { CommitResult, ObserveWork, ObservedWork } from '@tikv-client/txnkv';

/** A kind of work that can be traced. The categories follow client-go's. */
export type TraceCategory =
  /** `tikv.commit` and `tikv.flush`: what the requests of a transaction's end belong to. */
  | 'commits'
  /** `tikv.resolveLocks`: what locks of others cost. */
  | 'locks'
  /** Every attempt of every request, with what its store says of it. */
  | 'requests'
  /** Questions to the placement driver about regions and stores. */
  | 'regions';

export const traceCategories: readonly TraceCategory[] = ['commits', 'locks', 'requests', 'regions'];

/** Runs `work` in a span that what it does belongs to, as far as the program has a context manager. */
export async function inSpan<T>(
  tracer: Tracer,
  name: string,
  attributes: Attributes,
  work: () => Promise<T>,
  describe?: (result: T) => Attributes,
): Promise<T> {
  const span = tracer.startSpan(name, { attributes });
  try {
    const result = await context.with(trace.setSpan(context.active(), span), work);
    if (describe !== undefined) span.setAttributes(describe(result));
    return result;
  } catch (error) {
    span.setStatus({ code: SpanStatusCode.ERROR, message: error instanceof Error ? error.message : String(error) });
    throw error;
  } finally {
    span.end();
  }
}

/** Traces what transactions do beyond single requests, in these categories. */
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

/** How a commit went. */
function outcomeOf(result: unknown): Attributes {
  const { commitTs, mode }: Partial<CommitResult> = result ?? {};
  return commitTs === undefined ? {} : { 'tikv.commit_ts': commitTs.toString(), 'tikv.commit_mode': mode };
}
