// Simulates applications of this folder. It prints a line of JSON for each, with its result or its failure.
// Usage: main.ts [--buggy] [--seeds N] [--replay TEXT] [NAME…]
import { parseArgs } from 'node:util';
import { SimulationError } from '@tikv-client/app-simulator';
import type { Application } from './application.js';
import { etcdApplications } from './etcd-applications.js';
import { recipes } from './recipes.js';
import { tikvApplications } from './tikv-applications.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { buggy: { type: 'boolean', default: false }, seeds: { type: 'string' }, replay: { type: 'string' } },
});
const search = { seeds: values.seeds === undefined ? undefined : Number(values.seeds), replay: values.replay };
const all: Record<string, Application> = { ...tikvApplications, ...etcdApplications };
if (!values.buggy) for (const [name, recipe] of Object.entries(recipes)) all[name] = () => recipe(search);

for (const name of positionals.length > 0 ? positionals : Object.keys(all)) {
  const application = all[name];
  if (application === undefined) throw new Error(`${name} is not one of ${Object.keys(all).join(', ')}`);
  try {
    console.log(JSON.stringify({ name, result: await application(!values.buggy, search) }));
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error;
    console.log(JSON.stringify({ name, failure: error.message, replay: error.replay }));
  }
}
