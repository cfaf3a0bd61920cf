import { loadDeclarations } from './declarations.js';
import { findEntryPoints } from './entry-points.js';
import { formatList } from './name-list.js';
import { errorCodeRows, manifestRows, protobufRows, valueRows } from './package-lists.js';
import type { Report } from './reconcile.js';
import { typeReport } from './type-reports.js';

/** The reports that derive from the manifests and the built output of a workspace's packages. */
export async function packageReports(root: string): Promise<Report[]> {
  const entries = findEntryPoints(root);
  const program = loadDeclarations(entries.map(({ declarations }) => declarations));
  return [
    ...entries.map((entry) => ({ file: `${entry.name}.api.txt`, text: typeReport(entry, program), entry })),
    { file: 'entry-points.txt', text: formatList('Entry points and programs', manifestRows(root)) },
    { file: 'values.txt', text: formatList('Exports that exist at run time', await valueRows(entries)) },
    { file: 'error-codes.txt', text: formatList('Error codes', errorCodeRows(entries, program)) },
    { file: 'protobuf.txt', text: formatList('Generated protobuf messages', protobufRows(entries, program)) },
  ];
}
