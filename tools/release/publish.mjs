// Builds the packages, and publishes each version that a registry does not have yet. There is no default registry.
import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { node, npm, root } from '../commands.mjs';
import { registryPackCommands } from '../install/pack.mjs';
import { publishedPackages } from '../install/workspace.mjs';
import { requestedBumps } from './changesets.mjs';
import { inDependencyOrder } from './plan.mjs';
import { uncommittedChanges } from './work-tree.mjs';

const usage = `Usage: npm run release:publish -- --registry URL [--repository URL]

  --registry URL    The registry to publish to, with the credentials that npm has for it
  --repository URL  The repository's page on GitHub, for the manifests and the links in the READMEs`;
const concurrentQueries = 4;

const { registry, repository } = readFlags();
// A scope's registry in a user's npmrc would take precedence over `--registry`.
const target = [`--registry=${registry}`, `--@tikv-client:registry=${registry}`];
if (requestedBumps(root).size > 0)
  exit(1, 'Changesets are pending, so the code is newer than its versions. Run npm run release:version first.');
const uncommitted = uncommittedChanges(root);
if (uncommitted !== '')
  exit(1, `${uncommitted}These changes are uncommitted, so nothing was published. Commit or discard them.`);

const manifests = await unpublished(inDependencyOrder(publishedPackages().map(({ manifest }) => manifest)));
if (manifests.length > 0) buildAndPublish();
process.stdout.write(`Published ${manifests.length} packages. The registry already has the other versions.\n`);

function readFlags() {
  try {
    const { values } = parseArgs({ options: { registry: { type: 'string' }, repository: { type: 'string' } } });
    if (!/^https?:\/\/[^/]/.test(values.registry ?? '')) throw new Error('--registry must be an http or https URL');
    return values;
  } catch ({ message }) {
    return exit(2, `${message}\n\n${usage}`);
  }
}

async function unpublished(all) {
  const [queue, found] = [[...all], new Set()];
  const work = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift())
      if ((await publishedVersions(next.name)).includes(next.version)) found.add(next);
  };
  await Promise.all(Array.from({ length: concurrentQueries }, work));
  return all.filter((manifest) => !found.has(manifest));
}

async function publishedVersions(name) {
  const [program, ...args] = npm('view', name, 'versions', '--json', '--prefer-online', ...target);
  try {
    const { stdout } = await promisify(execFile)(program, args);
    return [JSON.parse(stdout || '[]')].flat(2);
  } catch (error) {
    if (/\bE404\b/.test(error.stdout)) return [];
    return exit(1, `Cannot list the versions of ${name}, so nothing was published.\n${error.message}`);
  }
}

/** Dependencies go first, so a run that fails leaves only installable versions. Another run completes it. */
function buildAndPublish() {
  const folder = mkdtempSync(join(tmpdir(), 'publish-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  run(node('tools/build/bundle.mjs'));
  run(node('tools/build/emit-types.mjs', '--no-check'));
  const names = manifests.map(({ name }) => name);
  for (const command of registryPackCommands(folder, names, repository)) run(command);
  for (const { name, version } of manifests) {
    const tarball = join(folder, `${name.replace('@', '').replace('/', '-')}-${version}.tgz`);
    run(npm('publish', tarball, '--access=public', '--loglevel=warn', ...target));
  }
}

function run([program, ...args]) {
  try {
    execFileSync(program, args, { cwd: root, stdio: 'inherit' });
  } catch ({ message }) {
    exit(1, `${message}\nFix the cause and run the command again. It skips the versions that are published.`);
  }
}

function exit(status, message) {
  process.stderr.write(`${message}\n`);
  process.exit(status);
}
