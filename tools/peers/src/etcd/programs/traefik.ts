import { execFile } from 'node:child_process';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { freePorts } from '@tikv-client/simulator';
import type { PeerResult } from '../../runner/peer-result.js';
import { installFromConda } from '../../runner/toolchains.js';
import { launchDaemon } from '../../runner/launch.js';
import { eventually } from '../../runner/eventually.js';
import { runProgram } from './run-program.js';
import type { ProgramSurroundings, RunningProgram } from './run-program.js';

const version = '3.7.1';
const run = promisify(execFile);

/** The proxy Traefik, whose routes are keys that it watches. */
export function runTraefik(): Promise<PeerResult> {
  const program = installFromConda(`traefik-${version}`, `traefik=${version}`, 'traefik');
  return runProgram(version, (surroundings) => startTraefik(program, surroundings));
}

async function startTraefik(program: string, surroundings: ProgramSurroundings): Promise<RunningProgram> {
  const { endpoints, folder, etcdctl } = surroundings;
  const etcd = async (...args: string[]): Promise<void> => {
    await run(etcdctl, [...args, '--endpoints', endpoints.join()]);
  };
  const backend = createServer((request, response) => response.end(`behind ${request.url}`));
  await new Promise<void>((resolve) => backend.listen(0, '127.0.0.1', resolve));
  const { port: backendPort } = backend.address() as AddressInfo;
  await etcd('put', 'traefik/http/services/backend/loadBalancer/servers/0/url', `http://127.0.0.1:${backendPort}`);

  const [port] = await freePorts(1);
  const traefik = launchDaemon('traefik', folder, [
    program,
    `--entrypoints.web.address=127.0.0.1:${port}`,
    '--providers.etcd.rootkey=traefik',
    `--providers.etcd.endpoints=${endpoints.join()}`,
    '--global.checknewversion=false',
    '--global.sendanonymoususage=false',
    '--log.level=DEBUG',
  ]);

  const add = async (name: string): Promise<void> => {
    await etcd('put', `traefik/http/routers/${name}/service`, 'backend');
    await etcd('put', `traefik/http/routers/${name}/rule`, `PathPrefix(\`/${name}\`)`);
  };
  const leads = (name: string): Promise<void> =>
    eventually(`/${name} leads to the server behind`, async () => {
      const response = await fetch(`http://127.0.0.1:${port}/${name}`);
      return (await response.text()) === `behind /${name}`;
    });
  const isGone = (name: string): Promise<void> =>
    eventually(`/${name} leads nowhere`, async () => {
      const response = await fetch(`http://127.0.0.1:${port}/${name}`);
      await response.arrayBuffer();
      return response.status === 404;
    });
  const routesFollow = async (made: string, left: string): Promise<void> => {
    await leads(left);
    await add(made);
    await leads(made);
    await etcd('del', '--prefix', `traefik/http/routers/${left}/`);
    await isGone(left);
  };
  return {
    onEtcd: {
      'a route appears once its keys are written': async () => {
        await add('first');
        await leads('first');
      },
    },
    onOurs: { 'routes come and go with their keys': () => routesFollow('second', 'first') },
    afterKill: { 'routes come and go with their keys': () => routesFollow('third', 'second') },
    async stop() {
      await traefik.kill();
      backend.closeAllConnections();
      await new Promise((resolve) => backend.close(resolve));
    },
  };
}
