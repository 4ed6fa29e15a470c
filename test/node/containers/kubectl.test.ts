// Tests programs in Pods that call the API server with their Pod's ServiceAccount.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

const { type, pass, apply } = createKubectlTerminal();

apply(`
apiVersion: v1
kind: Pod
metadata: {name: tools}
spec: {containers: [{name: c, image: bitnami/kubectl, command: [sleep, 1d]}]}
`);

test('programs in Pods change the cluster once their ServiceAccount has the permissions', () => {
  // kubectl has the permissions of the ServiceAccount.
  const forbidden =
    'Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:default:default" cannot list resource "pods" in API group "" in the namespace "default"\n';
  expect(type('exec tools -- kubectl get pods')).toBe(`${forbidden}command terminated with exit code 1\n[1]\n`);
  type('create rolebinding all --clusterrole=edit --serviceaccount=default:default');
  expect(type('exec tools -- kubectl get pods -o name')).toBe('pod/tools\n');
  expect(type('exec tools -- kubectl create configmap tree --from-literal=name=oak')).toBe('configmap/tree created\n');
  expect(type('get configmap tree -o jsonpath={.data.name}')).toBe('oak');

  // A kubectl command in a Job runs only once.
  type('create job once --image=bitnami/kubectl -- kubectl create configmap leaf --from-literal=a=b');
  pass(30);
  expect(type('logs job/once')).toBe('configmap/leaf created\n');
  expect(type('logs job/once')).toBe('configmap/leaf created\n');
  expect(type('get job once -o jsonpath={.status.succeeded}/{.status.failed}')).toBe('1/');

  // Changes made by a long-running container are visible to the next request.
  type(
    "run busy --image=bitnami/kubectl --command -- sh -c 'kubectl create configmap bark --from-literal=a=b; sleep 1d'",
  );
  pass(60);
  expect(type('get configmap bark -o jsonpath={.data.a}')).toBe('b');

  // A webhook certificate is generated and stored in a Secret.
  type(
    'create job certificate --image=registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.4.0 -- /kube-webhook-certgen create --host=hook,hook.default.svc --namespace=default --secret-name=hook',
  );
  pass(30);
  expect(type('logs job/certificate')).toMatch(
    /^\{"level":"info","msg":"creating new secret","time":"2026-11-21T01:0\d:\d\dZ"\}\n$/,
  );
  expect(type("get secret hook '-o=go-template={{len .data}}'")).toBe('3');
});

test('kubectl waits for a server whose packets a NetworkPolicy drops', () => {
  type('create namespace shut');
  type('run ops -n shut --image=alpine/k8s:1.37.1 --command -- sleep 1d');
  apply(`
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shut, namespace: shut}
spec: {podSelector: {}, policyTypes: [Egress]}
`);
  pass(40);
  const exec = (script: string): string => type(`exec ops -n shut -- bash -c '${script}'`);
  const reason = 'dial tcp 10.96.0.1:443: i/o timeout';
  const logLine = `"Unhandled Error" err="couldn't get current server API group list: Get \\"https://10.96.0.1:443/api?timeout=32s\\": ${reason}"\n`;

  expect(exec('timeout 2 kubectl get pods; echo $?')).toMatch(/^(124|143)\n$/);
  expect(exec('kubectl get pods 2>&1; echo $SECONDS').replace(/^E\d{4} .*?\] /gm, '')).toBe(
    `${logLine.repeat(5)}Unable to connect to the server: ${reason}\n150\n`,
  );
  expect(exec('kubectl get --raw /version 2>&1; echo $SECONDS')).toBe(
    `Unable to connect to the server: ${reason}\n30\n`,
  );
});
