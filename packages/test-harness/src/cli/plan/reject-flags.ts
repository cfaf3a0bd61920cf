import { longFlag } from '../../config/resolve-config.js';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import type { Settings } from '../../config/setting.js';
import { UsageError } from '../usage-error.js';

/**
 * Rejects flags that would have no effect. `reasons` maps the key of each such setting to the explanation for the user.
 * Throws UsageError for the first of these flags that is on the command line. Values from the environment or a file are
 * ignored, because they may be meant for other commands.
 */
export function rejectFlags<Rows extends Settings>(
  { written }: Pick<ResolvedConfig<Settings>, 'written'>,
  rows: Rows,
  reasons: { readonly [Key in keyof Rows]?: string | undefined },
): void {
  for (const [key, why] of Object.entries<string | undefined>(reasons)) {
    const row = rows[key];
    if (why !== undefined && row !== undefined && written.get(key)?.source === 'flag')
      throw new UsageError(`${longFlag(row)}: ${why}`);
  }
}
