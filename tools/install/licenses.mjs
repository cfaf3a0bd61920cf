import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';

/** Collects the license notices that must accompany the code of bundled packages. */
export function licenses(files) {
  const paths = files.map((file) => resolve(file).replaceAll(sep, '/'));
  const packages = new Set(paths.flatMap((path) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(path) ?? []));
  return Array.from(packages, (folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const texts = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
    return [`${name} ${version}: ${license}`, ...texts.map((file) => readFileSync(join(folder, file), 'utf8'))];
  })
    .map((parts) => parts.join('\n\n'))
    .sort()
    .join(`\n\n${'-'.repeat(80)}\n\n`);
}
