import type { TikvVersion } from '@tikv-client/embedded-tikv';
import type { ReplayCommand } from '@tikv-client/simulator';
import type { ScenarioName } from './scenarios.js';

/** The command that shows a seed again, with its trace. */
export function replayCommand(scenario: ScenarioName, bug?: string, tikvVersion?: TikvVersion): ReplayCommand {
  const ofScenario = scenario === 'raw' ? '' : ` --scenario ${scenario}`;
  const withBug = bug === undefined ? '' : ` --bug ${bug}`;
  const ofVersion = tikvVersion === undefined ? '' : ` --tikv-version ${tikvVersion}`;
  return (seed, _scenario, only) => {
    const faults = only === undefined ? '' : ` --only ${only.length === 0 ? "''" : only.join(',')}`;
    return `npm run simulate --${ofScenario}${ofVersion} --seed ${seed}${faults}${withBug}`;
  };
}
