import { describe, expect, test } from 'vitest';
import { commandLines } from './grammar.js';
import type { ScriptGrammar } from './grammar.js';
import { parseScript, ScriptMismatchError } from './script.js';
import type { ScriptCommand } from './script.js';

/** Prints its words, then its input. */
function echo({ args, input }: ScriptCommand): string {
  const named = ['x', 'list']
    .filter((name) => args.has(name))
    .map((name) => [`${name}:`, ...args.list(name)].join(' '));
  return [...args.positional, ...named, ...(input === '' ? [] : [input])].join('\n');
}

async function rewritten(text: string, print: (command: ScriptCommand) => string, grammar?: ScriptGrammar) {
  let result = text;
  for (const section of parseScript(text, { grammar, rewrite: (next) => (result = next) })) await section.run(print);
  return result;
}

const datadrivenScript = `# Input, lists, and output with blank lines.
echo a x=1 \\
  list=(1, 2,3)
of two
lines
----
a
x: 1
list: 1 2 3
of two
lines

echo
a

b
----
----
a

b
----
----
echo list=()
----
list:
`;

describe('scripts', () => {
  test('commands with input and output, in the datadriven grammar', async () => {
    const [section, more] = parseScript(datadrivenScript, { name: 'echo.txt' });
    expect(more).toBeUndefined();
    expect(section?.name).toBe('echo.txt');
    expect(section?.commands.map(({ name, line }) => `${name} ${line}`)).toEqual(['echo 2', 'echo 13', 'echo 24']);
    await section?.run(echo);
  });

  test('one command per line, in sections', async () => {
    const text = '== one\nsay ok\nsay a\n----\na\n\n== two\nsay b\n----\nb\n';
    const sections = parseScript(text, { grammar: commandLines });
    expect(sections.map(({ name, commands }) => `${name} ${commands.length}`)).toEqual(['one 2', 'two 1']);
    for (const section of sections) await section.run(echo);
  });

  test('the first wrong output ends the run, and shows the difference', async () => {
    const [section] = parseScript('say a\n----\nb\n\nsay c\n----\nd\n', { name: 'x.txt' });
    const failure = await section?.run(echo).catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(ScriptMismatchError);
    expect(failure).toMatchObject({ expected: 'b', actual: 'a', showDiff: true });
    expect(String(failure)).toContain('x.txt:1 say');
  });

  test('an argument that the command does not read is rejected', async () => {
    const [section] = parseScript('say y=1\n----\n');
    await expect(section?.run(echo)).rejects.toThrow('script:1 say: unknown argument: y');
  });

  test('a duplicate argument is rejected, unless the arguments are read with inOrder', async () => {
    const [section] = parseScript('say 1 x=2 x=(3, 4)\n----\n1; x 2; x 3 4\n');
    await expect(section?.run(echo)).rejects.toThrow('argument given twice: x');
    await section?.run(({ args }) =>
      args
        .inOrder()
        .map(({ name, values }) => [name, ...values].join(' '))
        .join('; '),
    );
  });

  test.each([
    ['a command comes before the first section', 'say\n', commandLines],
    ['script:2: the command has no ---- line', '\nsay\ninput\n', undefined],
    ['b has no commands', '== a\nsay\n== b\n', commandLines],
    ['must end with two ---- lines', 'say\n----\n----\na\n', undefined],
  ])('%s', (message, text, grammar) => {
    expect(() => parseScript(text, { grammar })).toThrow(message);
  });
});

describe('rewriting', () => {
  test('leaves a correct script unchanged, byte for byte', async () => {
    expect(await rewritten(datadrivenScript, echo)).toBe(datadrivenScript);
  });

  test('writes the actual output, and the result passes', async () => {
    const text = '# kept\nsay a\n----\nwrong\n\nsay\nx\n\ny\n----\nwrong\n\nsay z\n----\n';
    const right = '# kept\nsay a\n----\na\n\nsay\nx\n\ny\n----\n----\nx\n\ny\n----\n----\n\nsay z\n----\nz\n';
    expect(await rewritten(text, echo)).toBe(right);
    expect(await rewritten(right, () => '')).toBe('# kept\nsay a\n----\n\nsay\nx\n\ny\n----\n\nsay z\n----\n');
    await parseScript(right)[0]?.run(echo);
  });

  test('adds or removes the expected output of a one-line command', async () => {
    const text = '== one\nsay a\nsay ok\n----\nwrong\n\n== two\nsay b\n';
    const right = '== one\nsay a\n----\na\n\nsay ok\n\n== two\nsay b\n----\nb\n\n';
    expect(await rewritten(text, echo, commandLines)).toBe(right);
    for (const section of parseScript(right, { grammar: commandLines })) await section.run(echo);
  });
});
