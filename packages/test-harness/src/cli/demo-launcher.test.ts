import { expect, test } from 'vitest';
import { demoLauncher } from './demo-launcher.js';

const built = '/app/packages/test-harness/dist/cli/main.js';
const installed = '/app/node_modules/.bin/tikv-harness';
const cached = '/cache/_npx/1/node_modules/.bin/tikv-toolkit';
const by = (manager: string) => ({
  npm_config_user_agent: `${manager}/1.0.0 node/v20`,
  PATH: '/app/node_modules/.bin',
});

test.each([
  ['npm start --', built, { ...by('npm'), npm_package_name: 'tikv-toolkit', npm_lifecycle_event: 'start' }],
  [
    'npx --no-install tikv-harness demo',
    installed,
    { ...by('npm'), npm_package_name: 'app', npm_lifecycle_event: 'start' },
  ],
  ['pnpm exec tikv-harness demo', installed, by('pnpm')],
  ['yarn run tikv-harness demo', installed, by('yarn')],
  [`node ${cached} demo`, cached, { ...by('npm'), PATH: '/cache/_npx/1/node_modules/.bin' }],
  ['tikv-harness demo', '/usr/bin/tikv-harness', { PATH: '/usr/bin' }],
  ['node node_modules/.bin/tikv-harness demo', installed, { PATH: '/usr/bin' }],
  ['node packages/test-harness/dist/cli/main.js demo', built, by('npm')],
  ["node '/my tools/main.js' demo", '/my tools/main.js', {}],
])('the demo is started again with %s', (words, script, environment) => {
  expect(demoLauncher({ script, cwd: '/app', environment })).toBe(words);
});
