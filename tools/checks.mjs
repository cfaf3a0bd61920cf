// The steps of `npm run check`, by name. `needs` is how much of the build a step reads: `install`, `bundle` or `types`.
import { installedProgram, node, typeScript } from './commands.mjs';

const sourceFolders = ['packages', 'e2e', 'tools', 'examples'];

export const checks = {
  format: { needs: 'install', commands: () => [installedProgram('oxfmt', 'oxfmt', '--check', '.')] },
  types: {
    needs: 'types',
    commands: () => [installedProgram('typescript-native', 'tsc', '-p', 'tools/tsconfig.scripts.json')],
  },
  examples: {
    needs: 'install',
    commands: () => [
      typeScript('e2e/readme/main.ts'),
      installedProgram('typescript-native', 'tsc', '-p', 'e2e/readme'),
    ],
  },
  lint: {
    needs: 'install',
    commands: () => [installedProgram('oxlint', 'oxlint', '--type-aware', '--deny-warnings', ...sourceFolders)],
  },
  tidy: { needs: 'install', commands: () => [typeScript('tools/tidy/src/main.ts')] },
  unused: { needs: 'bundle', commands: () => [installedProgram('knip', 'knip', '--no-progress', '--no-config-hints')] },
  generated: { needs: 'install', commands: () => [typeScript('tools/codegen/src/main.ts', '--check')] },
  api: { needs: 'types', commands: () => [typeScript('tools/api/src/main.ts')] },
  reference: { needs: 'types', commands: () => [typeScript('tools/reference/src/main.ts')] },
  languages: { needs: 'install', commands: () => [typeScript('tools/languages/src/main.ts')] },
  turbo: { onlyByName: true, needs: 'bundle', commands: () => [node('tools/turbo/check-turbo.mjs')] },
  installations: { onlyByName: true, needs: 'types', commands: () => [node('tools/install/check.mjs')] },
  release: { onlyByName: true, needs: 'install', commands: () => [node('tools/release/dry-run.mjs')] },
};

/** The names of the steps that the arguments select, in the order in which they run. @throws Error for an unknown name */
export function selectChecks(args) {
  const names = Object.keys(checks);
  const unknown = args.filter((name) => name !== 'all' && !names.includes(name));
  if (unknown.length > 0) throw new Error(`unknown step ${unknown.join(', ')}; steps: ${names.join(', ')}, or all`);
  if (args.length === 0) return names.filter((name) => !checks[name].onlyByName);
  return names.filter((name) => args.includes('all') || args.includes(name));
}
