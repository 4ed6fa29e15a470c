// Tests the unchanged check, including how it reports a deleted protected object.
import { expect, it } from 'vitest';
import { gradeScript } from './fixture.ts';

const checks = `
  - {id: kept, kind: unchanged, title: It is as it was, weight: 50, resource: configmaps, namespace: default, name: shelf-a}
  - {id: made, kind: absent, title: The other is gone, weight: 50, resource: configmaps, namespace: default, name: shelf-z, expect: no shelf-z, goal: true}`;
const prepare = [
  'kubectl create configmap shelf-a',
  'kubectl create configmap shelf-b',
  'kubectl create configmap shelf-z',
];

it('reports the object as deleted even if another has a similar name', async () => {
  expect(await gradeScript({ checks, prepare }, 'kubectl delete configmap shelf-a shelf-z')).toEqual({
    kept: ['ConfigMap shelf-a in namespace default: it was deleted'],
    made: 'passed',
  });
});

it('a rollout restart or a no-op apply does not count as a change', async () => {
  const kept = `
  - {id: template, kind: unchanged, title: Its pods are as they were, weight: 40, resource: deployments.apps, namespace: default, name: shelf, fields: [spec.template]}
  - {id: whole, kind: unchanged, title: It is as it was, weight: 40, resource: deployments.apps, namespace: default, name: shelf}
  - {id: made, kind: absent, title: The other is gone, weight: 20, resource: configmaps, namespace: default, name: shelf-z, expect: no shelf-z, goal: true}`;
  const lab = {
    checks: kept,
    prepare: ['kubectl create deployment shelf --image=nginx:1.29', 'kubectl create configmap shelf-z'],
  };
  const restarted =
    'kubectl rollout restart deployment shelf\nkubectl get deployment shelf -o yaml | kubectl apply -f -\nkubectl delete configmap shelf-z';
  expect(await gradeScript(lab, restarted)).toEqual({ template: 'passed', whole: 'passed', made: 'passed' });
  expect(await gradeScript(lab, `${restarted}\nkubectl annotate deployment shelf shop=open`)).toEqual({
    template: 'passed',
    whole: ['Deployment shelf in namespace default is unchanged: metadata.annotations.shop was added: open'],
    made: 'passed',
  });
});

it('a change cause is no setting, neither of one object nor of a selection', async () => {
  const kept = `
  - {id: one, kind: unchanged, title: It is as it was, weight: 40, resource: deployments.apps, namespace: default, name: shelf}
  - {id: all, kind: unchanged, title: All are as they were, weight: 40, objects: [{resource: deployments.apps, namespace: default}]}
  - {id: made, kind: absent, title: The other is gone, weight: 20, resource: configmaps, namespace: default, name: shelf-z, expect: no shelf-z, goal: true}`;
  const lab = { checks: kept, prepare: ['kubectl create deployment shelf --image=nginx:1.29'] };
  const annotate = (key: string) => gradeScript(lab, `kubectl annotate deployment shelf ${key}=update`);

  expect(await annotate('kubernetes.io/change-cause')).toEqual({ one: 'passed', all: 'passed', made: 'passed' });
  const failed = { one: [expect.any(String)], all: [expect.any(String)] };
  expect(await annotate('kubernetes.io/change-causes')).toMatchObject(failed);
  expect(await annotate('volume.beta.kubernetes.io/storage-class')).toMatchObject(failed);

  const patch = { spec: { template: { metadata: { annotations: { 'kubernetes.io/change-cause': 'update' } } } } };
  expect(await gradeScript(lab, `kubectl patch deployment shelf -p '${JSON.stringify(patch)}'`)).toMatchObject(failed);
});

it('reports an object and a file that must not be created', async () => {
  const absent = `
  - {id: made, kind: absent, title: t, weight: 50, resource: configmaps, namespace: default, name: shelf-z, expect: no shelf-z, goal: true}
  - {id: object, kind: unchanged, title: t, weight: 25, resource: configmaps, namespace: default, name: new}
  - {id: file, kind: unchanged, title: t, weight: 25, host: node01, path: /tmp/new}`;
  const script = 'kubectl delete configmap shelf-z; kubectl create configmap new; ssh node01 touch /tmp/new';

  expect(await gradeScript({ checks: absent, prepare }, 'kubectl delete configmap shelf-z')).toEqual({
    made: 'passed',
    object: 'passed',
    file: 'passed',
  });
  expect(await gradeScript({ checks: absent, prepare }, script)).toEqual({
    made: 'passed',
    object: ['no ConfigMap new in namespace default: it was created'],
    file: ['/tmp/new is unchanged: it was created'],
  });
});

it('names the change that breaks a condition, and not one that it permits', async () => {
  const that = 'object.data.mode == old.data.mode && object.data.rate != "" && object.data.rate != "free"';
  const lab = {
    checks: `  - {id: kept, kind: unchanged, title: t, weight: 100, resource: cm, namespace: default, name: post, condition: {that: '${that}', expect: the same mode}}`,
    prepare: ['kubectl create configmap post --from-literal=mode=air --from-literal=rate=economy'],
  };

  expect(await gradeScript(lab, `kubectl patch cm post -p '{"data": {"mode": "sea", "rate": "express"}}'`)).toEqual({
    kept: ['the same mode: data.mode was air, now sea'],
  });
});

it('requires a workload that is protected by name to be ready, once the goals pass', async () => {
  const kept = `
  - {id: one, kind: unchanged, title: t, weight: 20, resource: deployments.apps, namespace: default, name: shelf}
  - {id: named, kind: unchanged, title: t, weight: 20, objects: [{resource: deployments.apps, namespace: default, name: shelf}]}
  - {id: all, kind: unchanged, title: t, weight: 20, objects: [{resource: deployments.apps, namespace: default}]}
  - {id: made, kind: absent, title: t, weight: 40, resource: configmaps, namespace: default, name: shelf-z, expect: no shelf-z, goal: true}`;
  const lab = {
    checks: kept,
    prepare: ['kubectl create deployment shelf --image=nginx:1.29', 'kubectl create configmap shelf-z', 'settle'],
  };
  const restarted = 'kubectl delete configmap shelf-z\nkubectl delete pods -l app=shelf';
  const quota = 'kubectl create quota none --hard=pods=0\n';
  const outage = ['Deployment shelf in namespace default is still ready: it has no ready Pod'];

  expect(await gradeScript(lab, restarted)).toEqual({ one: 'passed', named: 'passed', all: 'passed', made: 'passed' });
  expect(await gradeScript(lab, quota + restarted)).toEqual({
    one: outage,
    named: outage,
    all: 'passed',
    made: 'passed',
  });
  expect(JSON.stringify(await gradeScript(lab, `${quota}kubectl delete pods -l app=shelf`))).not.toContain('ready');
});
