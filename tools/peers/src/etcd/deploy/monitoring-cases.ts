import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { parse } from 'yaml';
import { eventually } from '../../runner/eventually.js';
import { outputOf, runCases } from '../../runner/run-cases.js';
import type { Verdict } from '../../runner/peer-result.js';
import { launchDaemon } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
import { deployFolder, readDeployFile, serverNames } from './deploy-files.js';
import type { ServerName } from './deploy-files.js';
import { ports } from './local-cluster.js';
import type { LocalCluster } from './local-cluster.js';

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly annotations: { readonly description?: string };
}

interface Panel {
  readonly type: string;
  readonly title: string;
  readonly targets?: readonly { readonly expr: string; readonly legendFormat: string }[];
}

interface Query {
  /** The alert group or dashboard row. One that is named after a server applies only to that server. */
  readonly section: string;
  readonly expr: string;
}

type Clusters = Readonly<Record<ServerName, LocalCluster>>;

/** Checks the rules with `promtool`. */
export function checkRules(): Promise<Verdict[]> {
  const promtool = (...args: string[]): Promise<string> =>
    outputOf('promtool', args, { cwd: join(deployFolder, 'monitoring') });
  return runCases('promtool', {
    'the configuration and its rules are valid': () => promtool('check', 'config', 'prometheus.yaml'),
    'the rule tests pass': () => promtool('test', 'rules', 'alerts.test.yaml'),
    'every alert has a test and says what to do': async () => {
      const tests = readDeployFile('monitoring/alerts.test.yaml');
      for (const { alert, annotations } of readAlerts()) {
        assert.ok(tests.includes(`alertname="${alert}"`), `${alert} never fires in a test`);
        assert.ok(annotations.description, `${alert} has no description`);
      }
    },
  });
}

/** Lets a real Prometheus scrape the running clusters, and evaluates the alerts and the dashboard there. */
export async function checkScrapes(clusters: Clusters, folder: string): Promise<Verdict[]> {
  const address = `127.0.0.1:${(await freePorts(1)).join()}`;
  const prometheus = startPrometheus(address, clusters, folder);
  const query = async (
    expr: string,
  ): Promise<{ readonly metric: object; readonly value: readonly [number, string] }[]> => {
    const response = await fetch(`http://${address}/api/v1/query?query=${encodeURIComponent(expr)}`);
    const { data, error } = (await response.json()) as { data?: { result: [] }; error?: string };
    return data?.result ?? assert.fail(error);
  };
  const hasData = async (expr: string): Promise<boolean> => (await query(expr)).some(({ value }) => value[1] !== 'NaN');
  const untilData = (expr: string): Promise<void> => eventually(expr, () => hasData(expr));
  const queriesOf = (server: ServerName, all: readonly Query[]): string[] =>
    all
      .filter(({ section }) => section === server || !serverNames.some((name) => name === section))
      .map(({ expr }) => expr.replaceAll('$job', server).replaceAll('$__rate_interval', '10m'));
  try {
    return await runCases('prometheus', {
      'every query of the dashboard has data': async () => {
        await untilData('count(up == 1) == 6');
        for (const server of serverNames) {
          for (const expr of queriesOf(server, readPanels())) {
            await eventually(expr, async () => {
              // A series may begin with its first call, and rates and quantiles need it to grow between two scrapes.
              await clusters[server].post(0, '/v3/kv/put', { key: btoa('scraped') });
              return hasData(expr);
            });
          }
        }
      },
      'the legends name pods, whose addresses change in a rollout': async () => {
        const perServer = readPanels().filter(({ legend }) => legend.includes('{{instance}}'));
        for (const server of serverNames) {
          for (const expr of queriesOf(server, perServer)) {
            for (const { metric } of await query(expr))
              assert.match(JSON.stringify(metric), /^\{"instance":"pod-\d"\}$/, expr);
          }
        }
      },
      'an alarm raises its alert': async () => {
        for (const server of serverNames) {
          await clusters[server].post(0, '/v3/maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE' });
          await untilData(`ALERTS{alertname="EtcdAlarmActive", job="${server}", alarm_type="NOSPACE"}`);
        }
      },
      'the servers export every metric that the alerts and the dashboard name': async () => {
        for (const server of serverNames) {
          const expressions = queriesOf(server, [...readAlerts(), ...readPanels()]).join(' ');
          const names = new Set(expressions.match(/\b(?:etcd|grpc_server|process|nodejs)_\w+/g));
          for (const name of names) {
            // A range, because a scrape that times out on a busy machine hides the current samples.
            const found = await query(`${name}{job="${server}"}[10m]`);
            assert.notEqual(found.length, 0, `${server} lacks ${name}`);
          }
        }
      },
      'a killed member raises its alerts': async () => {
        const member = 'ALERTS{alertname=~"EtcdServerDown|EtcdRaftMemberUnreachable"}';
        await eventually('no member alert is pending', async () => (await query(member)).length === 0);
        await clusters['etcd-raft'].stop('SIGKILL', [2]);
        await untilData(`count(${member}) == 2`);
      },
    });
  } finally {
    await prometheus.kill();
  }
}

function startPrometheus(address: string, clusters: Clusters, folder: string): ServerProcess {
  const example = parse(readDeployFile('monitoring/prometheus.yaml')) as {
    readonly rule_files: readonly string[];
    readonly scrape_configs: readonly { readonly job_name: ServerName }[];
  };
  const config = {
    global: { scrape_interval: '1s', evaluation_interval: '1s' },
    rule_files: example.rule_files,
    scrape_configs: example.scrape_configs.map(({ job_name }) => {
      const cluster = clusters[job_name];
      const static_configs = cluster.members.map((member, at) => ({
        targets: [cluster.address(member, ports.metrics)],
        labels: { pod: `pod-${at}` },
      }));
      return { job_name, static_configs };
    }),
  };
  mkdirSync(folder);
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify(config));
  copyFileSync(join(deployFolder, 'monitoring/alerts.yaml'), join(folder, 'alerts.yaml'));
  const flags = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`];
  return launchDaemon('prometheus', folder, ['prometheus', ...flags]);
}

function readAlerts(): (Rule & Query)[] {
  const { groups } = parse(readDeployFile('monitoring/alerts.yaml')) as {
    readonly groups: readonly { readonly name: string; readonly rules: readonly Rule[] }[];
  };
  return groups.flatMap(({ name, rules }) => rules.map((rule) => ({ ...rule, section: name })));
}

function readPanels(): (Query & { readonly legend: string })[] {
  const { panels } = JSON.parse(readDeployFile('monitoring/dashboard.json')) as { readonly panels: readonly Panel[] };
  let section = '';
  return panels.flatMap(({ targets = [], title, type }) => {
    if (type === 'row') section = title;
    return targets.map(({ expr, legendFormat }) => ({ section, expr, legend: legendFormat }));
  });
}
