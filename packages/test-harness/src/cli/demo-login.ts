import type { ClusterTarget, EtcdLogin } from '../config/cluster-target.js';
import { readPassword } from './read-files.js';

type Flags = Readonly<Record<string, string | undefined>>;

/** Who asks an etcd with authentication: flags come before what the target says. Throws TypeError or UsageError. */
export function demoLogin(flags: Flags, target: ClusterTarget | undefined): EtcdLogin | undefined {
  const given = [
    ['--user', flags['user']],
    ['--password', flags['password']],
    ['--password-file', flags['passwordFile']],
  ].find(([, value]) => value !== undefined);
  if (given === undefined) return target?.login;
  if (target?.kind !== 'etcd' || target.addresses === undefined)
    throw new TypeError(`${given[0]}: is for --target etcd://host:port`);
  const password = flags['password'] ?? (flags['passwordFile'] && readPassword(flags['passwordFile']));
  return { user: flags['user'] ?? target.login?.user ?? 'root', password: password ?? target.login?.password };
}
