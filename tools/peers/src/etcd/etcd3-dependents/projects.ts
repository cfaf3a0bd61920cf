import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { outputOf } from '../../runner/run-cases.js';
import type { Cases } from '../../runner/run-cases.js';
import { cacheFolder, installNpm, installNpmWithOverrides, peersFolder } from '../../runner/toolchains.js';

const root = join(peersFolder, '../..');
const folder = 'etcd/etcd3-dependents';

/** The folders of two installations of one project. */
export interface Projects {
  /** As locked, with npm's `etcd3`. */
  readonly original: string;
  /** With our tarball in its place. */
  readonly overridden: string;
}

/** Installs the project as locked, and again in the empty folder `scratch` with the override. */
export async function installProjects(scratch: string): Promise<Projects> {
  installNpm(folder);
  await outputOf(process.execPath, ['--import', 'tsx', 'tools/install/pack-etcd3.mjs', scratch], { cwd: root });
  const [tarball] = readdirSync(scratch);
  installNpmWithOverrides(folder, scratch, { etcd3: `file:${tarball}` });
  return { original: join(cacheFolder, folder), overridden: scratch };
}

/** The checks that need no server. */
export function projectCases({ original, overridden }: Projects): Cases {
  return {
    'the override removes grpc-js and adds only the tarball': async () => {
      const [before, after] = [lockedPackages(original), lockedPackages(overridden)];
      assert.match(before.join(), /@grpc\/grpc-js/);
      assert.doesNotMatch(after.join(), /@grpc\/|(^|,)etcd3@1/);
      assert.match(after.filter((name) => !before.includes(name)).join(), /^[^,]*@file:[^,]*\.tgz$/);
    },
    "a program compiles against etcd3's declarations": () => compile(original),
    'the same program compiles against ours': () => compile(overridden),
  };
}

function lockedPackages(project: string): string[] {
  const { packages } = parse(readFileSync(join(project, 'pnpm-lock.yaml'), 'utf8')) as { readonly packages: object };
  return Object.keys(packages);
}

/** Compiles `whole-api.ts` as CommonJS and as an ES module. */
function compile(project: string): Promise<string> {
  const files = ['whole-api.cts', 'whole-api.mts'];
  for (const file of files) copyFileSync(join(project, 'whole-api.ts'), join(project, file));
  const options = '--ignoreConfig --noEmit --strict --module nodenext --target es2022 --types node'.split(' ');
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  return outputOf(process.execPath, [tsc, ...options, ...files], { cwd: project });
}
