// Checks that wait: which of them share a copy of the cluster, and that a verdict follows every change in that copy.
import { describe, expect, it } from 'vitest';
import { retryUntilPassing } from '#practice/labs/checks/client.ts';
import { gradeLab } from '#practice/labs/index.ts';
import type { LabCluster } from '#practice/labs/labCluster.ts';
import { clusterAfter, findingsOf } from './fixture.ts';

const world = clusterAfter(['kubectl create configmap settings --from-literal=mode=old']);

/** Grades the checks together. Returns the Expected and Found texts of each, and the number of copies they made. */
function gradeTogether(start: LabCluster, ...fields: object[]): { findings: string[][]; copies: number } {
  let copies = 0;
  const graded = start.fork();
  const counting: LabCluster = Object.create(graded);
  counting.fork = () => {
    copies++;
    return graded.fork();
  };
  const checks = fields.map((each, i) => ({ id: `check-${i}`, kind: 'converge', title: 'x', weight: 10, ...each }));
  const { results } = gradeLab({ task: '', checks, files: {} }, counting, { objects: {}, files: {} }, () => undefined);
  return { findings: results.map(({ findings }) => findings.map((one) => `${one.expected} | ${one.found}`)), copies };
}

const hasMode = (mode: string, first?: unknown[]): object => ({
  resource: 'configmaps',
  namespace: 'default',
  name: 'settings',
  within: 2,
  hold: 2,
  first,
  conditions: [{ that: `object.data.mode == "${mode}"`, expect: mode }],
});
const setMode = (mode: string): string => `kubectl patch configmap settings -p '{"data":{"mode":"${mode}"}}'`;

describe('copies', () => {
  it('are shared by checks with the same first commands, and by no others', () => {
    expect(
      gradeTogether(
        world,
        hasMode('new', [setMode('new')]),
        hasMode('old'),
        hasMode('other', [setMode('other')]),
        hasMode('old', [{ run: setMode('new'), expect: 'a change' }]),
        hasMode('new'),
        { ...hasMode('old'), kind: 'object' },
      ),
    ).toEqual({ findings: [[], [], [], ['old | new'], ['new | old'], []], copies: 3 });
  });

  it('report a shared command that fails with the texts of each check', () => {
    const failing = (expect: string): object =>
      hasMode('old', [{ run: 'kubectl get pod lost', expect, found: 'none' }]);
    expect(gradeTogether(world, failing('one'), failing('two')).findings).toEqual([
      ['one | none (Error from server (NotFound): pods "lost" not found)'],
      ['two | none (Error from server (NotFound): pods "lost" not found)'],
    ]);
  });

  it('are shared by checks that reboot the same host, each with its own deadline', () => {
    const start = clusterAfter(['ssh node01 systemctl disable kubelet'], world);
    const kubeletIs = (host: string, state: string, within: number): object => ({
      kind: 'reboot',
      host,
      within,
      hold: 5,
      conditions: [{ that: `host.units.kubelet.active == "${state}"`, expect: state }],
    });
    expect(
      gradeTogether(
        start,
        kubeletIs('node01', 'active', 2),
        kubeletIs('node02', 'active', 30),
        kubeletIs('node01', 'inactive', 30),
      ),
    ).toEqual({ findings: [['active (after rebooting node01) | inactive'], [], []], copies: 2 });
  });
});

describe('a cluster that is idle for a while', () => {
  const isReady = { that: 'objects.all(p, p.status.containerStatuses[0].ready)', expect: 'ready', found: '"not"' };
  const pods = { resource: 'pods', namespace: 'default', conditions: [isReady] };

  it('fails a check if a Pod crashes later', () => {
    const start = clusterAfter(['kubectl run web --image=busybox:1.37 -- sh -c "sleep 50; exit 1"', 'sleep 10'], world);
    expect(findingsOf(start, 'converge', { ...pods, hold: 20 })).toEqual([]);
    expect(findingsOf(start, 'converge', { ...pods, hold: 60 })).toEqual(['ready | not']);
  });

  it('passes a check if a Pod becomes ready only after its back-off', () => {
    const command = 'sh -c "nslookup db.default.svc.cluster.local && sleep 1d"';
    const start = clusterAfter(
      [
        `kubectl run web --image=busybox:1.37 -- ${command}`,
        'sleep 200',
        'kubectl create service clusterip db --tcp=80',
      ],
      world,
    );
    expect(findingsOf(start, 'converge', { ...pods, within: 30 })).toEqual(['ready | not']);
    expect(findingsOf(start, 'converge', { ...pods, within: 300 })).toEqual([]);
  });

  it('notices a change of another object while the target stays the same', () => {
    const start = clusterAfter(['kubectl run brief --image=busybox:1.37 --restart=Never -- sleep 30'], world);
    const fields = {
      ...hasMode('old'),
      with: { pod: { resource: 'pods', namespace: 'default', name: 'brief' } },
      conditions: [{ that: 'object.data.mode == "old" && pod.status.phase == "Succeeded"', expect: 'done' }],
    };
    expect(findingsOf(start, 'converge', { ...fields, within: 20 })).toEqual(['done | Running']);
    expect(findingsOf(start, 'converge', { ...fields, within: 60 })).toEqual([]);
  });

  it('notices a condition on a rebooted host that depends only on time', () => {
    const conditions = [
      { that: 'host.now - host.units.kubelet.since < duration("30s")', expect: 'new', found: '"old"' },
    ];
    expect(findingsOf(world, 'reboot', { host: 'node01', conditions, within: 0, hold: 5 })).toEqual([]);
    expect(findingsOf(world, 'reboot', { host: 'node01', conditions, within: 0, hold: 60 })).toEqual([
      'new (after rebooting node01) | old',
    ]);
  });
});

describe('the commands of a host check', () => {
  const isLater = `[ $(date +%s) -ge ${Math.floor(world.now / 1000) + 20} ]`;

  it('run again although the cluster has not changed', () => {
    const fields = { host: 'node01', run: { late: isLater }, conditions: [{ that: 'late.status == 0', expect: '0' }] };
    expect(findingsOf(world, 'host', { ...fields, within: 10 })).toEqual(['0 | 1']);
    expect(findingsOf(world, 'host', { ...fields, within: 30 })).toEqual([]);
  });

  it('run in order, including those that no condition names', () => {
    const run = { setup: 'rm /etc/kubernetes/manifests/kube-scheduler.yaml', wait: 'sleep 40', running: 'crictl ps' };
    const conditions = [
      { that: 'running.stdout.contains("etcd") && !running.stdout.contains("scheduler")', expect: 'gone' },
    ];
    expect(findingsOf(world, 'host', { host: 'controlplane', run, conditions, within: 5 })).toEqual([]);
  });

  it('fail the check if one that no condition names never exits', () => {
    const run = { first: 'true', endless: 'tail -f /etc/hostname' };
    const conditions = [{ that: 'first.status == 0', expect: '0' }];
    expect(findingsOf(world, 'host', { host: 'node01', run, conditions, within: 5 })).toEqual([
      'x | the command never exits',
    ]);
  });

  it('are all reported after the last attempt', () => {
    const conditions = ['a', 'b'].map((name) => ({ that: `${name}.status == 0`, expect: name }));
    const run = { a: 'false', b: '(exit 2)' };
    expect(findingsOf(world, 'host', { host: 'node01', run, conditions, within: 7 })).toEqual(['a | 1', 'b | 2']);
  });
});

it('doubles the delay between the attempts of a connection, and makes the last one at the deadline', () => {
  const copy = world.fork();
  const start = copy.now;
  const seconds: number[] = [];
  retryUntilPassing(copy, 60, () => {
    seconds.push((copy.now - start) / 1000);
    return [{ expected: 'a response', found: 'none' }];
  });

  expect(seconds).toEqual([0, 5, 15, 35, 60]);
});
