// A throwaway Verdaccio on loopback, and an environment in which npm can reach no other registry.
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { npm, root } from '../commands.mjs';
import { createProject, run } from './user-project.mjs';

/** The last release that runs on Node 20. */
const verdaccio = 'verdaccio@6.8.0';
const serve = `
  require('verdaccio').runServer(require('node:path').resolve('config.yaml')).then((server) => {
    server.listen(0, '127.0.0.1', () => process.send(server.address().port));
  });
  process.on('disconnect', () => process.exit());`;

/**
 * Returns the whole environment for commands that publish to `registry`, and writes their settings to `home`. It takes
 * no setting, credential or proxy from `inherited`.
 *
 * @throws Error if `registry` is not on loopback. A host name could resolve to any address, so none is accepted.
 */
export function isolatedEnvironment(home, registry, token, inherited = process.env) {
  if (!/^http:\/\/127\.0\.0\.1:\d+\/$/.test(registry))
    throw new Error(`the registry must be http://127.0.0.1:PORT/, got ${registry}`);
  const settings = {
    registry,
    [`${registry.slice('http:'.length)}:_authToken`]: token,
    // A request for any other host also goes to the local registry, which is not a proxy.
    proxy: registry,
    'https-proxy': registry,
    noproxy: '127.0.0.1',
    audit: false,
    fund: false,
    'update-notifier': false,
  };
  const npmrc = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  createProject(home, { '.npmrc': npmrc.join(''), 'global.npmrc': '' });
  return {
    ...Object.fromEntries(Object.entries(inherited).filter(([name]) => /^(path|systemroot|te?mp|tmpdir)$/i.test(name))),
    HOME: home,
    USERPROFILE: home,
    npm_config_userconfig: join(home, '.npmrc'),
    npm_config_globalconfig: join(home, 'global.npmrc'),
    npm_config_cache: join(home, 'cache'),
  };
}

/**
 * Runs `use` with `{ url, environment }` of a registry in `folder`. It has the package rules that the manual gives for
 * a team's registry, and takes third-party packages from npm's configured registry.
 */
export async function withLocalRegistry(folder, use) {
  createProject(folder);
  await run(folder, npm('install', '--ignore-scripts', verdaccio));
  const upstream = (await run(folder, npm('config', 'get', 'registry'))).trim();
  await withUplink(upstream, async (uplink) => {
    createProject(folder, { 'config.yaml': configuration(uplink), 'serve.cjs': serve });
    const child = fork('serve.cjs', { cwd: folder, execArgv: [], stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
    const exited = once(child, 'exit');
    try {
      const [port] = await Promise.race([once(child, 'message'), exited.then(() => assert.fail('Verdaccio exited'))]);
      const url = `http://127.0.0.1:${port}/`;
      await use({ url, environment: isolatedEnvironment(join(folder, 'home'), url, await addUser(url)) });
    } finally {
      child.kill();
      await exited;
    }
  });
}

/** Relays downloads of third-party packages to `upstream`. Fails if it receives any other request. */
async function withUplink(upstream, use) {
  const forbidden = [];
  const server = createServer(({ method, url }, response) => {
    if (method === 'GET' && !/tikv/i.test(url)) {
      // Verdaccio does not follow a redirect from HTTP to HTTPS.
      relay(upstream.replace(/\/$/, '') + url, response).catch((error) => {
        process.stderr.write(`cannot download ${url}: ${error.cause?.message ?? error.message}\n`);
        response.writeHead(502).end();
      });
    } else {
      forbidden.push(`${method} ${url}`);
      response.writeHead(404).end();
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await use(`http://127.0.0.1:${server.address().port}/`);
  } finally {
    server.close();
  }
  assert.deepEqual(forbidden, [], `the registry tried to pass these requests on: ${forbidden.join(', ')}`);
}

async function relay(url, response) {
  const download = await fetch(url);
  const body = Buffer.from(await download.arrayBuffer());
  response.writeHead(download.status, { 'content-type': download.headers.get('content-type') ?? '' }).end(body);
}

function configuration(uplink) {
  const [, packages] = /^```yaml\n(packages:[^`]*)/m.exec(readFileSync(join(root, 'docs/installing.md'), 'utf8'));
  const settings = {
    storage: './storage',
    auth: { htpasswd: { file: './htpasswd' } },
    uplinks: { npmjs: { url: uplink, timeout: '120s' } },
    web: { enable: false },
    log: { type: 'stdout', format: 'pretty', level: 'error' },
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`);
  return lines.join('') + packages;
}

/** Returns the new user's token. */
async function addUser(registry) {
  const response = await fetch(`${registry}-/user/org.couchdb.user:check`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'check', password: randomUUID() }),
  });
  assert.equal(response.status, 201, 'the registry did not create a user');
  return (await response.json()).token;
}
