import type { Verdict } from '../../runner/peer-result.js';
import type { MixedCluster } from './mixed-cluster.js';

/** The steps of an upgrade, by name. */
export type Steps = Readonly<Record<string, () => Promise<unknown>>>;

/** Runs the steps until one fails. After each, writes through every member and compares all contents. */
export async function runSteps(title: string, cluster: MixedCluster, steps: Steps): Promise<Verdict[]> {
  const verdicts: Verdict[] = [];
  for (const [name, step] of Object.entries(steps)) {
    const id = `${title}/${name}`;
    try {
      await step();
      await cluster.write();
      await cluster.verify();
      verdicts.push({ id, outcome: 'passed' });
    } catch (error) {
      verdicts.push({ id, outcome: 'failed', detail: String(error) });
      break;
    }
  }
  return verdicts;
}
