// Tests full frames of the components view while commands run against a cluster.

import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { openTutorial } from '#app/ui/screens/sandbox/open.ts';
import { createTheme } from '#app/ui/text/theme.ts';
import { widthOf } from '#app/ui/text/width.ts';
import { maskDiagram } from '../../masks.ts';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';
import { observerFactory } from './observer.ts';
import { keys, openTestApp, sizes } from './window.tsx';

it.each(sizes)('shows at %dx%d who does what because of a command', async (columns, rows) => {
  const { type, cluster, pass } = createKubectlTerminal();
  type('create deployment hello --image=nginx --replicas=2');
  pass(10);
  const app = openTestApp(columns, rows, { observeCluster: observerFactory(cluster) });
  app.app.navigate('live');
  await app.type('');
  expect(app.frame()).toMatch(/^.* step 1 of \d+\n/i);
  await app.type('\x1b[F', keys.left.repeat(8));
  expect(maskDiagram(app.frame())).toMatchSnapshot();
  expect(app.frame().split('\n')).toHaveLength(rows);
  await app.type('\r');
  expect(app.frame()).toContain(' + spec.nodeName: node02\n');
});

it.each(sizes)('shows the sandbox and the tutorial at %dx%d', async (columns, rows) => {
  const { type, cluster, pass } = createKubectlTerminal();
  type('create deployment hello --image=nginx --replicas=2');
  pass(10);
  const app = openTestApp(columns, rows, { observeCluster: observerFactory(cluster) });
  await app.type('6');
  expect(maskDiagram(app.frame())).toMatchSnapshot('sandbox');
  openTutorial(app.app);
  await app.type('');
  expect(maskDiagram(app.frame())).toMatchSnapshot('tutorial');
});

it('stops a component as an administrator would, shows pending work, and restarts it', {
  tags: ['nightly'],
}, async () => {
  const { type, cluster, pass } = createKubectlTerminal();
  const app = openTestApp(100, 30, { observeCluster: observerFactory(cluster) });
  app.app.navigate('live');
  // Tab from the API server past etcd and the controller manager.
  await app.type('\t', '\t', '\t', ' ');
  expect(type('create deployment hello --image=nginx --replicas=2')).toBe('deployment.apps/hello created\n');
  pass(30);
  await app.type('\x1b[F', '\t', '\t', '\x1b[Z');
  expect(maskDiagram(app.frame())).toMatchSnapshot();
  await app.type(' ');
  expect(app.frame()).toContain(
    'Ran on controlplane: mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/\n',
  );
  pass(30);
  expect(type('get pods')).toMatch(/(hello-\w+-\w+ +1\/1 +Running .*\n){2}/);
});

it("shows a request's client, Service, rule and target, and the NetworkPolicy that blocks it", async () => {
  const { type, cluster, pass, apply } = createKubectlTerminal();
  type('create deployment web --image=nginx --replicas=2');
  type('expose deployment web --port=80');
  type('run client --image=nicolaka/netshoot -- sleep 1d');
  pass(30);
  type('exec client -- curl -s web');
  const app = openTestApp(80, 24, { observeCluster: observerFactory(cluster) });
  app.app.navigate('live');
  await app.type('3');
  expect(app.frame()).toContain('This tab lists the traffic between Pods');
  expect(type('exec client -- curl -sI web')).toContain('HTTP/1.1 200 OK');
  await app.type('\x1b[F');
  expect(maskDiagram(app.frame())).toMatchSnapshot('answered');
  apply(
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: closed}\nspec: {podSelector: {matchLabels: {app: web}}}\n',
  );
  expect(type('exec client -- curl -s -m 3 web')).toContain('exit code 28');
  await app.type('\x1b[F');
  expect(maskDiagram(app.frame())).toMatchSnapshot('stopped by a policy');
});

it('shows the path of the last request, but not in a lab that hides a fault until a hint is used', async () => {
  const { type, cluster, pass } = createKubectlTerminal();
  type('create service clusterip web --tcp=80 --clusterip=10.96.0.80');
  type('run client --image=busybox -- sleep 1d');
  pass(30);
  type('exec client -- wget web');
  const { app, deps, frame, type: press } = openTestApp(80, 24, { observeCluster: observerFactory(cluster) });
  const show = async (open: object | undefined): Promise<string> => {
    Object.assign(deps.session, { current: () => open });
    await press('2', '5');
    return frame();
  };
  app.navigate('live');
  expect(await show(undefined)).toMatchSnapshot();
  const open = { kind: 'lab', lab: { domain: 'troubleshooting', checks: [] }, hintsUsed: 0 };
  expect(await show(open)).not.toContain('no ready endpoints');
  expect(await show({ ...open, hintsUsed: 1 })).toContain('no ready endpoints');
});

it.each(['en', 'ko'])('fits in every size, and says the same without colors (%s)', async (language) => {
  const { type, cluster, pass } = createKubectlTerminal();
  type('create deployment hello --image=nginx --replicas=2');
  pass(10);
  const deps = { observeCluster: observerFactory(cluster), translations: loadTranslations(language) };
  for (const [columns, rows] of [
    [78, 24],
    [100, 30],
    [200, 60],
  ] as const) {
    const frames = [];
    for (const level of [0, 3] as const) {
      const { app, frame } = openTestApp(columns, rows, deps, createTheme(level));
      app.navigate('live');
      app.flush();
      await Promise.resolve();
      frames.push(frame());
    }
    const [plain = '', colored] = frames;
    const lines = plain.split('\n');
    expect(colored).toBe(plain);
    expect(lines).toHaveLength(rows);
    // Every row of both lines of boxes ends with a border at the right margin.
    const boxRows = lines.filter((line) => /^ [╭│╰].*[╮│╯]$/.test(line));
    expect(boxRows.map(widthOf)).toEqual(Array(9).fill(columns - 1));
  }
});
