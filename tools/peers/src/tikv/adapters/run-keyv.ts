import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult } from '../../runner/peer-result.js';
import { installNpm } from '../../runner/toolchains.js';
import { runVitest } from '../../runner/vitest.js';

const config = `export default {
  test: { testTimeout: 60_000, server: { deps: { external: [/\\/packages\\/[^/]+\\/dist\\//] } } },
};
`;

/** Runs `@keyv/test-suite` on `examples/keyv-adapter.ts`. It needs Vitest, so `keyv-suite.ts` runs in a separate process. */
export async function runKeyv(): Promise<PeerResult> {
  const { dependencies } = installNpm('tikv/suites')('./package.json') as { dependencies: Record<string, string> };
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'peers-keyv-')));
  try {
    writeFileSync(join(folder, 'vitest.config.mjs'), config);
    writeFileSync(
      join(folder, 'keyv.test.mjs'),
      `import ${JSON.stringify(join(import.meta.dirname, 'keyv-suite.ts'))};`,
    );
    const verdicts = await runVitest(['--root', folder], {});
    return summary({ name: 'keyv', about: '' }, `suite ${dependencies['@keyv/test-suite']}`, verdicts);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
