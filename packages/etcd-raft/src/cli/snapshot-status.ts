import type { DatabaseStatus } from '@tikv-client/etcd-server/internal/snapshot';
import type { StatusFormat } from './snapshot-flags.js';

/** The status of a snapshot as `etcdutl snapshot status` prints it. */
export function formatStatus(status: DatabaseStatus, format: StatusFormat): string {
  const { hash, revision, totalKey, totalSize, version } = status;
  const cells = [hash.toString(16), String(revision), String(totalKey), formatBytes(totalSize), version];
  switch (format) {
    case 'simple':
      return cells.join(', ');
    case 'json':
      return JSON.stringify({ hash, revision, totalKey, totalSize, version });
    case 'table':
      return table(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'], cells);
    case 'fields':
      return [
        `"Hash" : ${hash}`,
        `"Revision" : ${revision}`,
        `"Keys" : ${totalKey}`,
        `"Size" : ${totalSize}`,
        `"Version" : ${version}`,
      ].join('\n');
  }
}

/** Formats a table with a header and one row. */
function table(headers: readonly string[], cells: readonly string[]): string {
  const widths = headers.map((header, at) => Math.max(header.length, cells[at]!.length));
  const line = (left: string, middle: string, right: string): string =>
    `${left}${widths.map((width) => '─'.repeat(width + 2)).join(middle)}${right}`;
  const centred = headers.map((header, at) => header.padStart((widths[at]! + header.length) >> 1).padEnd(widths[at]!));
  const aligned = cells.map((cell, at) => cell.padStart(widths[at]!));
  return [
    line('┌', '┬', '┐'),
    `│ ${centred.join(' │ ')} │`,
    line('├', '┼', '┤'),
    `│ ${aligned.join(' │ ')} │`,
    line('└', '┴', '┘'),
  ].join('\n');
}

const units = ['B', 'kB', 'MB', 'GB', 'TB'];

/** Formats a size in decimal units, with at least two significant digits from 1 kB. */
function formatBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.min(Math.floor(Math.log10(bytes) / 3), units.length - 1);
  const value = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10;
  return `${value.toFixed(value < 10 ? 1 : 0)} ${units[power]}`;
}
