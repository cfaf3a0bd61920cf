// Runs the loads of the `KubernetesPlan` in its argument, and prints their figures as one line of JSON.
import type { KubernetesFigures, KubernetesPlan } from '../measure/kubernetes-plan.js';
import { EtcdCalls } from './kubernetes/etcd-calls.js';
import { burst, events } from './kubernetes/fan-out.js';
import { mix, steady } from './kubernetes/mix.js';

const plan = JSON.parse(process.argv[2]!) as KubernetesPlan;
const figures: Record<string, KubernetesFigures> = {};
for (const load of plan.loads) {
  const calls = new EtcdCalls(plan);
  try {
    figures[load] = await { steady, mix, events, burst }[load](calls, plan);
  } catch (error) {
    // An overloaded server can fail one load, and still run the next.
    process.stderr.write(`${load} could not be measured: ${String(error)}\n`);
  }
  calls.close();
}
process.stdout.write(`${JSON.stringify(figures)}\n`, () => process.exit());
