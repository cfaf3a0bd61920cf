import { Backoffer } from '@tikv-client/backoff';
import type { BackoffBudget, BackoffKind } from '@tikv-client/backoff';
import type { CallLimits } from '@tikv-client/runtime';
import type { RequestComponents } from './components.js';

/** Creates a call's backoffer at its first retry. Closing the client also cancels its sleeps. */
export function lazyBackoffer(
  components: RequestComponents,
  budget: BackoffBudget,
  limits: CallLimits,
): () => Backoffer {
  let backoffer: Backoffer | undefined;
  return () => (backoffer ??= newBackoffer(components, budget, limits));
}

export function newBackoffer(components: RequestComponents, budget: BackoffBudget, limits: CallLimits): Backoffer {
  const { clock, random, settings, requester, retryCause } = components;
  const { deadline, signal } = limits;
  const { closing } = requester.cache;
  const onSleep =
    retryCause === undefined
      ? undefined
      : (kind: BackoffKind, _ms: number, reason: Error): void => retryCause.note(kind.name, reason);
  const deps = { clock, random, signal, closing, deadline, onSleep };
  return new Backoffer({ ...budget, weight: settings.backoffWeight }, deps);
}
