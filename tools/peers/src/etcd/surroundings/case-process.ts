// Runs the cases of one server, and prints their verdicts as a line of JSON: `case-process.ts NAMESPACES SERVER [ENGINE]`.
// NAMESPACES is the result of `currentNamespaces` in the parent process.
import { verdictOf } from '../../runner/peer-result.js';
import type { Verdict } from '../../runner/peer-result.js';
import type { ServerName } from '../deploy/deploy-files.js';
import { fewDescriptors } from './descriptor-case.js';
import { fullDisk, readOnlyDisk } from './disk-cases.js';
import { smallHeap } from './heap-case.js';
import { hangingLookups } from './lookup-case.js';
import { PrivateMounts } from './namespaces.js';
import { Scene } from './scene.js';

type Case = (scene: Scene) => Promise<void>;

const [outer, server, engine] = process.argv.slice(2) as [string, ServerName, string?];
const mounts = PrivateMounts.enter(JSON.parse(outer) as string[]);

/** A case is `undefined` if it cannot run without private namespaces. */
const cases: Record<string, Case | undefined> = {
  'full-disk': mounts && ((scene) => fullDisk(scene, mounts)),
  'read-only-disk': mounts && ((scene) => readOnlyDisk(scene, mounts)),
  'hanging-lookups': mounts && ((scene) => hangingLookups(scene, mounts)),
  'few-descriptors': fewDescriptors,
  'small-heap': smallHeap,
};

const verdicts: Verdict[] = [];
for (const [title, run] of Object.entries(cases)) {
  const id = `${title}/${server}${engine === undefined ? '' : `/${engine}`}`;
  if (!id.startsWith(process.env['PEERS_CASES'] ?? '')) continue;
  if (run === undefined)
    verdicts.push({ id, outcome: 'skipped', reason: 'needs unshare, mount, ip and their privileges' });
  else verdicts.push(verdictOf(id, await problemOf(run)));
}
process.stdout.write(`${JSON.stringify(verdicts)}\n`, () => process.exit(0));

async function problemOf(run: Case): Promise<string | undefined> {
  const scene = new Scene(server, engine === undefined ? {} : { ETCD_ENGINE: engine });
  try {
    await run(scene);
    return undefined;
  } catch (error) {
    return `${String(error)}\n${scene.lastLines()}`;
  } finally {
    await scene.stop();
    mounts?.unmount();
    await scene.close();
  }
}
