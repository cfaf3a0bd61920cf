import type { ComparisonOptions } from '../../differential/comparison.js';

/** How a search saves its schedules. */
export interface SavingOptions extends Pick<ComparisonOptions, 'save'> {
  /** Deletes the schedules that earlier runs saved. */
  readonly clearSaved?: () => void;
}

/** Runs a search. The schedules of earlier runs are kept until it saves one, or completes with a conclusive verdict. */
export async function replacingSaved<Result extends { readonly verdict: string }>(
  { save, clearSaved }: SavingOptions,
  search: (saving: Pick<ComparisonOptions, 'save'>) => Promise<Result>,
): Promise<Result> {
  let isCleared = false;
  const clearOnce = (): void => {
    if (!isCleared) clearSaved?.();
    isCleared = true;
  };
  const result = await search({
    ...(save && {
      save(schedule: string, number: number) {
        clearOnce();
        return save(schedule, number);
      },
    }),
  });
  if (!['inconclusive', 'crash', 'hang'].includes(result.verdict)) clearOnce();
  return result;
}
