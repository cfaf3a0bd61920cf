import { Option } from 'commander';
import type { Settings } from '../../config/setting.js';
import { logSettings } from '../../config/settings.js';
import { isModulePath } from '../../plugin/load-module.js';

/**
 * Loads the positional arguments for which `isFile` holds, and returns them in the order of the command line. The value
 * of a flag is never loaded, even if `isFile` holds for it.
 *
 * A loaded file may define more flags, so a word that follows an unknown flag may be that flag's value. Such a word is
 * loaded only after all files that are certainly positional, and only if it is still not a known flag's value.
 */
export async function loadPositionals<Loaded extends { readonly settings: Settings }>(
  args: readonly string[],
  builtIn: Settings,
  isFile: (argument: string) => boolean,
  load: (path: string) => Promise<Loaded>,
): Promise<readonly Loaded[]> {
  const loaded = new Map<number, Loaded>();
  for (;;) {
    const waiting = wordsOf(args, [builtIn, ...[...loaded.values()].map(({ settings }) => settings)]).filter(
      ({ index, isFlag }) => !isFlag && isFile(args[index]!) && !loaded.has(index),
    );
    // If every remaining file follows an unknown flag, load the first test module among them. It may define that flag,
    // as in `run --my-switch tests.js`. Other kinds of file cannot define flags.
    const next = waiting.find(({ isCertain }) => isCertain) ?? waiting.find(({ index }) => isModulePath(args[index]!));
    if (next === undefined) return [...loaded].toSorted(([a], [b]) => a - b).map(([, file]) => file);
    loaded.set(next.index, await load(args[next.index]!));
  }
}

/** Whether a word that looks like a flag follows an unknown flag, whose value it may be: `--client-args --port=1`. */
export function hasAmbiguousFlag(args: readonly string[], builtIn: Settings): boolean {
  return wordsOf(args, [builtIn]).some(({ isFlag, isCertain }) => isFlag && !isCertain);
}

/** A flag or a positional argument, but not the value of a known flag. */
interface Word {
  readonly index: number;
  readonly isFlag: boolean;
  /** False if it follows an unknown flag, whose value it may be. */
  readonly isCertain: boolean;
}

function wordsOf(args: readonly string[], known: readonly Settings[]): Word[] {
  const rows = [...known, logSettings].flatMap(Object.values<Settings[string]>);
  const options = ['-c, --config <file>', ...rows.map(({ flag }) => flag)].map((flag) => new Option(flag));
  const find = (name: string): Option | undefined => options.find(({ long, short }) => name === long || name === short);
  const found: Word[] = [];
  let isCertain = true;
  for (let index = 0; index < args.length; index++) {
    const word = args[index]!;
    if (word === '--')
      return [
        ...found,
        ...[...args.keys()].slice(index + 1).map((at) => ({ index: at, isFlag: false, isCertain: true })),
      ];
    const isFlag = /^-./.test(word);
    found.push({ index, isFlag, isCertain });
    if (!isFlag) {
      isCertain = true;
      continue;
    }
    // Short flags may be combined, as in `-vc FILE`. The first one that takes a value takes the rest of the word.
    const names = word.startsWith('--')
      ? [word]
      : word
          .slice(1)
          .split('')
          .map((letter) => `-${letter}`);
    const withValue = names.findIndex((name) => find(name)?.isBoolean() === false && !find(name)?.negate);
    isCertain = withValue >= 0 || word.includes('=') || names.every((name) => find(name) !== undefined);
    if (withValue !== names.length - 1) continue;
    const { required, variadic } = find(names[withValue]!)!;
    const isValue = (at: number): boolean => at < args.length && !/^-./.test(args[at]!);
    if (required || isValue(index + 1)) index++;
    if (variadic) while (isValue(index + 1)) index++;
  }
  return found;
}
