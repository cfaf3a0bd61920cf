import { posix, join } from 'node:path';
import { runTool } from './run-tool.js';

/**
 * Returns the findings of `go vet` in `files`. It analyses whole packages, so findings in the exempt files beside them
 * are dropped. A failure without a position, such as a missing module, is always reported.
 */
export function checkGo(root: string, files: readonly string[], exempt: ReadonlySet<string>): string[] {
  return [...new Set(files.map((file) => posix.dirname(file)))].flatMap((folder) => {
    // Use the settings with which `tools/peers` builds its Go programs, so that vetting and building share Go's build
    // cache.
    const { ok, stderr } = runTool('go', ['vet', '-trimpath', '.'], join(root, folder), { CGO_ENABLED: '0' });
    if (ok) return [];
    const lines = stderr.split(/\r?\n/).filter((line) => !/^($|#|\s|go: downloading)/.test(line));
    return lines.flatMap((line) => {
      // Go replays cached findings with the path of the checkout that first produced them.
      const [, name, finding] = /^(?:\S*[/\\])?([^:\s/\\]+\.go)(:\d+:.*)$/.exec(line) ?? [];
      if (name === undefined) return [`${folder}: ${line}`];
      const file = posix.join(folder, name);
      return exempt.has(file) ? [] : [`${file}${finding}`];
    });
  });
}
