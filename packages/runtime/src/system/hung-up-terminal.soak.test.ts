import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { needProgram } from '../../../../tools/vitest/need-program.js';

// Node cannot open a pseudo-terminal, so this Python script does. Once the program has printed, the script closes the
// terminal and then the program's stdin.
const hangUp = `
import os, pty, subprocess, sys
master, terminal = pty.openpty()
child = subprocess.Popen(sys.argv[1:], stdin=subprocess.PIPE, stdout=terminal, stderr=terminal)
os.close(terminal)
os.read(master, 1)
os.close(master)
child.stdin.close()
print(child.wait())`;

test('a program keeps its exit code after its terminal has hung up', () => {
  needProgram('python3');
  const program = `
    import { keepExitCodeAfterHangup } from '${new URL('hung-up-terminal.ts', import.meta.url).href}';
    keepExitCodeAfterHangup();
    process.exitCode = 3;
    process.stdout.write('x');
    process.stdin.resume();`;
  const node = [process.execPath, '--import', 'tsx', '--input-type=module', '-e', program];
  expect(spawnSync('python3', ['-c', hangUp, ...node], { encoding: 'utf8' }).stdout).toBe('3\n');
});
