import { promisify } from 'node:util';

/**
 * Notifies systemd that a `Type=notify` unit is ready, and returns a log message. Returns `undefined` outside such a
 * unit.
 *
 * Node cannot write to systemd's datagram socket, so this runs `systemd-notify`. systemd attributes the message to this
 * process only if this process runs as root.
 * @throws if the program fails or is missing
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
