import assert from 'node:assert/strict';
import { summary } from '../runner/peer-result.js';
import type { PeerResult } from '../runner/peer-result.js';
import { outputOf, runCases } from '../runner/run-cases.js';
import { runVitest } from '../runner/vitest.js';
import { startWindowsNode } from './wine.js';
import { copyWorkspace, hoistPackages } from './workspace.js';

const nodeVersion = 22;

/** Builds the packages with Node for Windows under Wine, and runs `e2e/platform` there. `PEERS_CASES` selects files. */
export async function runWindows(): Promise<PeerResult> {
  const node = await startWindowsNode(nodeVersion);
  try {
    const folder = copyWorkspace();
    const [wine, ...args] = node.command;
    const env = { ...node.env, ROCKSDB_REQUIRED: '1' };
    const run = (script: string) => outputOf(wine, [...args, script], { cwd: folder, env: { ...process.env, ...env } });
    const verdicts = await runCases('windows', {
      'the packages build': async () => {
        await run('tools/build/bundle.mjs');
        hoistPackages(folder);
      },
      'both clients work against both embedded servers': async () => {
        assert.match(await run('e2e/install/use-everything.ts'), /used everything/);
      },
    });
    const selection = ['--config=e2e/platform/vitest.config.ts', process.env['PEERS_CASES'] ?? []].flat();
    verdicts.push(...(await runVitest(selection, env, { node: node.command, folder })));
    const result = summary({ name: 'windows', about: '' }, `Node ${nodeVersion}, ${node.wineVersion}`, verdicts);
    return { ...result, notes: ['Wine is not Windows: its file system and network are those of Linux.'] };
  } finally {
    node.stop();
  }
}
