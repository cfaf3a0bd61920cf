import { promisify } from 'node:util';

/**
 * Tells systemd that a unit of `Type=notify` has started, and returns a line for the log; undefined where the process is no such unit.
 * Node cannot send to systemd's socket, so a program of systemd's does. Of root it is heard as if it were this process.
 * @throws when the program fails, or is not there
 */
export async function notifySystemd(
  environment: Readonly<Record<string, string | undefined>>,
  isRoot: boolean,
): Promise<string | undefined> {
  if (environment['NOTIFY_SOCKET'] === undefined) return undefined;
  const { execFile } = await import('node:child_process');
  await promisify(execFile)('systemd-notify', ['--ready'], { env: environment });
  return isRoot
    ? 'successfully notified init daemon'
    : 'notified init daemon; the unit needs NotifyAccess=all to receive this, because the server does not run as root';
}
