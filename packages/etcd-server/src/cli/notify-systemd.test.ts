import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { notifySystemd } from './notify-systemd.js';

test('readiness is reported through systemd-notify', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const outputFile = join(folder, 'told');
  const environment = { PATH: folder, NOTIFY_SOCKET: '/run/systemd/notify' };
  await expect(notifySystemd(environment, true)).rejects.toMatchObject({ code: 'ENOENT' });
  await writeFile(join(folder, 'systemd-notify'), `#!/bin/sh\necho "$1 $NOTIFY_SOCKET" > "${outputFile}"\n`, {
    mode: 0o755,
  });
  expect(await notifySystemd(environment, true)).toBe('successfully notified init daemon');
  expect(await readFile(outputFile, 'utf8')).toBe('--ready /run/systemd/notify\n');
  expect(await notifySystemd(environment, false)).toContain('NotifyAccess=all');
  expect(await notifySystemd({ PATH: folder }, true)).toBeUndefined();
});
