// Tests that each installed version of real helm can install, upgrade and roll back a chart, and shares releases with
// the simulated helm. Skipped if helm is not installed.
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRealFileSystem } from '#app/run/files.ts';
import { run } from '#clients/helm/index.ts';
import { generousLimits, runToCompletion } from '#practice/terminal/scripts/driver.ts';
import { TestApiServer } from './fixture.ts';

const programs = new Map<string, string>();
for (const path of ['helm', '/opt/helm3/bin/helm', '/opt/helm4/bin/helm']) {
  const [, major] = /^v(\d+)/.exec(spawnSync(path, ['version', '--short'], { encoding: 'utf8' }).stdout ?? '') ?? [];
  if (major && !programs.has(major)) programs.set(major, path);
}

const chart: Readonly<Record<string, string>> = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 0.1.0\n',
  'values.yaml': 'replicas: 1\n',
  'templates/web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec: {containers: [{name: web, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec: {selector: {app: {{ .Release.Name }}}, ports: [{port: 80}]}
`,
};

describe.skipIf(programs.size === 0)('helm', () => {
  let lab: TestApiServer;
  beforeAll(async () => {
    lab = await TestApiServer.start();
    lab.kubeconfigFile();
    mkdirSync(join(lab.folder, 'shop', 'templates'), { recursive: true });
    for (const [name, text] of Object.entries(chart)) writeFileSync(join(lab.folder, 'shop', name), text);
  });
  afterAll(() => lab.stop());

  /** Runs the simulated helm against the same cluster. */
  const ours = (...argv: string[]): string => {
    let screen = '';
    const show = (text: string): void => {
      screen += text;
    };
    const { cluster, folder } = lab;
    const files = createRealFileSystem(folder);
    const environment = {
      stdout: show,
      stderr: show,
      files,
      env: { KUBECONFIG: join(folder, 'kubeconfig') },
      cwd: folder,
      home: folder,
      user: 'ada',
      terminal: false,
      connect: () => cluster.transport,
      now: () => cluster.now,
    };
    runToCompletion(
      run(argv, environment),
      cluster,
      {
        edit: () => ({ text: '', path: '' }),
        input: () => '',
        line: () => undefined,
      },
      generousLimits,
    );
    return screen;
  };

  const helmOf =
    (program: string) =>
    (...argv: string[]): Promise<string> =>
      new Promise((resolve) => {
        const env = { PATH: process.env.PATH, HOME: lab.folder, KUBECONFIG: join(lab.folder, 'kubeconfig') };
        const child = spawn(program, argv, { cwd: lab.folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
        let text = '';
        for (const stream of [child.stdout, child.stderr])
          stream.on('data', (part) => {
            text += part;
          });
        child.on('close', () => resolve(text));
      });

  it.each([...programs])('%s installs, upgrades and rolls back', { tags: ['nightly'] }, async (major, program) => {
    const release = `v${major}`;
    const helm = helmOf(program);
    const replicas = async (): Promise<number> =>
      (await lab.json('GET', `/apis/apps/v1/namespaces/default/deployments/${release}`)).spec.replicas;
    expect(await helm('install', release, 'shop')).toContain('STATUS: deployed');
    expect(await helm('upgrade', release, 'shop', '--set', 'replicas=2')).toContain(
      `Release "${release}" has been upgraded`,
    );
    expect(await replicas()).toBe(2);
    expect(await helm('rollback', release, '1')).toContain('Rollback was a success');
    expect(await replicas()).toBe(1);
    const history = JSON.parse(await helm('history', release, '-o', 'json')) as {
      status: string;
      description: string;
    }[];
    expect(history.map(({ status, description }) => `${status}: ${description}`)).toEqual([
      'superseded: Install complete',
      'superseded: Upgrade complete',
      'deployed: Rollback to 1',
    ]);
    expect(await helm('uninstall', release)).toContain(`release "${release}" uninstalled`);
  });

  it.each([...programs])("%s and the simulated helm can manage each other's releases", async (major, program) => {
    const release = `shared${major}`;
    const helm = helmOf(program);
    expect(ours('install', release, 'shop')).toContain('STATUS: deployed');
    expect(JSON.parse(await helm('list', '-o', 'json'))).toMatchObject([
      { name: release, revision: '1', status: 'deployed', chart: 'shop-0.1.0' },
    ]);
    expect(await helm('upgrade', release, 'shop', '--set', 'replicas=2')).toContain(
      `Release "${release}" has been upgraded`,
    );
    expect(ours('get', 'values', release)).toBe('USER-SUPPLIED VALUES:\nreplicas: 2\n');
    expect(ours('rollback', release, '1')).toContain('Rollback was a success');
    expect(await helm('rollback', release, '2')).toContain('Rollback was a success');
    expect(ours('history', release).match(/\tdeployed .*/g)).toHaveLength(1);
    expect(ours('get', 'manifest', release)).toBe(await helm('get', 'manifest', release));
    expect(ours('uninstall', release)).toBe(`release "${release}" uninstalled\n`);
    expect(await helm('list', '-q')).toBe('');
  });
});
