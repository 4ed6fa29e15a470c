// Tests commands whose results were compared with kubectl and a control plane v1.34.3.
import { expect, it } from 'vitest';
import { openRootSession } from '../../../lib/settings/configure.ts';

const route = (spec: string): string =>
  `echo '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop}, spec: {${spec}}}'`;
const applyWeb =
  'kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > web.yaml; kubectl apply -f web.yaml';

it('creates and replaces a custom resource from a file with an empty key and no resourceVersion', async () => {
  const { run } = await openRootSession('gateway');
  const name = 'httproute.gateway.networking.k8s.io/shop';
  expect(await run(`${route('hostnames: null')} | kubectl create -f -`)).toBe(`${name} created\n`);
  expect(await run(`${route('hostnames: [a.test]')} | kubectl replace -f -`)).toBe(`${name} replaced\n`);
  expect(await run(`${route('hostnames: [null]')} | kubectl replace -f -`)).toContain('spec.hostnames[0]');
});

it('prints what merging leaves of an invalid patch', async () => {
  const { run } = await openRootSession();
  await run(`${applyWeb}; kubectl create secret generic s --from-literal=a=b`);
  expect((await run("sed 's/resources:/resource:/' web.yaml | kubectl apply -f -")).replace(/^.*\\n\]\] /, '')).toBe(
    'spec:map[template:map[spec:map[]]]]": strict decoding error: unknown field "spec.template.spec.containers[0].resource"\n',
  );
  expect(await run(`kubectl patch secret s -p '{"data":{"a":"x!"}}'`)).toBe(
    'The request is invalid: patch: Invalid value: "map[data:map[a:x!]]": error decoding from json: illegal base64 data at input byte 1\n',
  );
});

it('prints the three objects if it cannot create a patch', async () => {
  const { run } = await openRootSession();
  await run(
    `${applyWeb}; sed 's/^        name:/      - name:/' web.yaml > bad.yaml; sed 's/Deployment/deployment/' web.yaml > low.yaml`,
  );
  const reason = 'map: map[image:nginx:1.27] does not contain declared merge key: name';
  expect((await run('kubectl apply -f bad.yaml')).replace(/^\{"apiVersion".*/gm, 'OBJECT')).toBe(
    `warning: error calculating patch from openapi v3 spec: ${reason}
warning: error calculating patch from openapi spec: ${reason}
error: error when applying patch:

to:
Resource: "apps/v1, Resource=deployments", GroupVersionKind: "apps/v1, Kind=Deployment"
Name: "web", Namespace: "default"
for: "bad.yaml": error when patching "bad.yaml": creating patch with:
original:
OBJECT

modified:
OBJECT

current:
OBJECT

for: ${reason}
`,
  );
  expect(await run('kubectl apply -f low.yaml')).toMatch(
    /^error: error when applying patch:\n.*\nfor: precondition failed for: map\[kind:deployment /s,
  );
});

it.each([
  ['deployment', "the HPA controller was able to get the target's current scale"],
  ['DEPLOYMENT', 'no matches for kind "DEPLOYMENT" in group "apps"'],
  ['DaemonSet', 'the server could not find the requested resource'],
])('an autoscaler resolves the kind %s', async (kind, message) => {
  const { run } = await openRootSession();
  const spec = `{maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: ${kind}, name: web}}`;
  await run(
    `${applyWeb}; echo '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: ${spec}}' | kubectl create -f -; sleep 40`,
  );
  expect(await run("kubectl get hpa web -o jsonpath='{.status.conditions[0].message}'")).toContain(message);
});

// v1.34 dropped the error of api-resources by mistake, and v1.35 prints it again.
it('reports an aggregated API that is down when it lists all resources', async () => {
  const { run } = await openRootSession('standard');
  const commands =
    'kubectl api-resources --api-group=batch -o name; echo $?; kubectl api-versions | grep metrics; kubectl get ns default -o name';
  expect(await run(commands)).toBe('cronjobs.batch\njobs.batch\n0\nmetrics.k8s.io/v1beta1\nnamespace/default\n');
  await run('kubectl -n kube-system scale deployment metrics-server --replicas=0; sleep 60');
  expect(await run(commands)).toBe(`cronjobs.batch
jobs.batch
error: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1
1
namespace/default
`);
});
