// PD up to 8.5 stores a service safe point, a resource group or a keyspace under `path.Join(folder, name)` in its etcd.
// A name such as `..` therefore addresses another record. As a service id, `..` addresses the cluster's GC safe point.
import { InvalidArgumentError } from '@tikv-client/errors';

/** Whether PD would resolve the name to a key outside its folder, or through `.` or `..` to another name. */
export function escapesFolder(name: string): boolean {
  return /(^|\/)\.\.?(\/|$)|^\/+$/.test(name);
}

/** Rejects a name that PD would not store under that name. @throws InvalidArgumentError */
export function checkPathName(field: string, name: string): void {
  if (!escapesFolder(name)) return;
  const limit = "a name other than '/' and without '.' or '..' as a path segment, because PD uses it as a path";
  throw InvalidArgumentError.of(field, limit, name);
}
