// Tests what v1.38 does differently, and the corrections that the final release of v1.37 has brought.
import { expect, it } from 'vitest';
import { compareReleases, create, createPod, createStatefulSet, logIn, runOnEach } from './transcript.ts';

const compareNewest = (...lines: string[]): Promise<string> => runOnEach(['1.37', '1.38'], lines);
const dryRun = '--dry-run=client -o name';

it('names the immutable fields of a StatefulSet since v1.37', async () => {
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  expect(
    await compareReleases(
      createStatefulSet({ volumeClaimTemplates: [claim] }),
      `kubectl patch sts db -p '{"spec": {"serviceName": "other", "podManagementPolicy": "Parallel"}}'`,
      'kubectl get sts db -o yaml | sed s/1Gi/2Gi/ | kubectl replace -f -',
      'kubectl get sts db -o yaml | sed "s/replicas: 1/replicas: 2/" | kubectl replace -f -',
    ),
  ).toMatchSnapshot();
});

it('validates more in kubectl', async () => {
  expect(
    await compareNewest(
      'kubectl label node node01 a=b --list >/dev/null; kubectl annotate node node01 a- --list >/dev/null',
      'kubectl label node node01 missing- 2>/dev/null',
      ...['a/=web:80,tsl=cert', 'a/=web:80,tls=a.cert', 'a/x=y=web:80', 'a/*=web:80,tls', 'a/=web:http,tls=cert'].map(
        (rule) => `kubectl create ingress a --rule='${rule}' ${dryRun}`,
      ),
      `kubectl create ingress a --default-backend=web: ${dryRun}`,
      `kubectl create ingress a --default-backend=web:80 --annotation=a= ${dryRun}`,
      `kubectl create service nodeport a --tcp=80:8080:30080 ${dryRun}`,
      `kubectl create pdb a --selector='app!=web' --min-available=1 --dry-run=client -o jsonpath='{.spec.selector}{"\\n"}'`,
      'kubectl explain pod.spec.nope',
      'kubectl version --client',
      'kubectl kuberc set --section=defaults --command=get --option=output=name; grep apiVersion ~/.kube/kuberc',
      'kubectl get node node01',
    ),
  ).toMatchSnapshot();
});

it('stores, drops and reports the new fields', async () => {
  const show = (path: string): string => `-o jsonpath='{${path}}{"\\n"}'`;
  const volumes = [
    { name: 'a', emptyDir: { mode: 448 } },
    { name: 'b', downwardAPI: { defaultUser: 1000 } },
  ];
  const probe = { readinessProbe: { httpGet: { port: 80, protocol: 'HTTP2' } } };
  const properties = {
    name: { type: 'string', minLength: 2 },
    ports: { type: 'array', minItems: 1, items: { type: 'integer' } },
  };
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } };
  const versions = [{ name: 'v1', served: true, storage: true, schema }];
  expect(
    await compareNewest(
      createPod('a', { volumes }, probe, show('.spec.volumes[0:2]')),
      createPod(
        'b',
        { podNetwork: 'Isolated' },
        { hostCgroupNamespace: true },
        '-o yaml | grep -c -e podNetwork -e hostCgroup',
      ),
      create('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'boats.lab.example', {
        spec: { group: 'lab.example', scope: 'Cluster', names: { kind: 'Boat', plural: 'boats' }, versions },
      }),
      create('lab.example/v1', 'Boat', 'a', { spec: { name: 'a', ports: [] } }),
      'kubectl -n kube-system exec kube-scheduler-controlplane -- kube-scheduler --feature-gates=NodeSwap=true,SidecarContainers=true 2>&1 | grep -o "unrecognized.*"',
      'sudo sed -i "s/--snapshot-count=10000/--snapshot-count=9/" /etc/kubernetes/manifests/etcd.yaml; sudo kubeadm upgrade diff 2>&1 | grep -e ^--- -e "^[-+] "',
      'kubeadm upgrade node phase addon kube-proxy --help | grep -c -e --patches',
    ),
  ).toMatchSnapshot();
});

it('deletes all old Pods of a StatefulSet with the strategy Recreate before it creates one', async () => {
  const set = createStatefulSet({ replicas: 3, updateStrategy: { type: 'Recreate' } });
  expect(await (await logIn('1.37'))(set)).toContain("must be 'RollingUpdate' or 'OnDelete'");

  const run = await logIn('1.38');
  await run(set, 'sleep 40', 'kubectl delete events --all', 'kubectl set image sts/db db=nginx:1.28', 'sleep 60');
  const reasons =
    "kubectl get events --field-selector involvedObject.kind=StatefulSet --sort-by=.metadata.resourceVersion -o jsonpath='{.items[*].reason}'";
  expect(await run(reasons)).toMatch(/^(SuccessfulDelete ){3}(SuccessfulCreate ?){3}$/);
  expect(await run('kubectl get sts db -o jsonpath={.status.currentReplicas}/{.status.updatedReplicas}')).toBe('3/3');
});
