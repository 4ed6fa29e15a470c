// Tests that helm behaves the same in the terminal, on a node and in a container.
import { beforeAll, expect, it } from 'vitest';
import { settledClusterState } from '../../initialClusters.ts';
import { TerminalDriver } from '../../terminalUser.ts';

let driver: TerminalDriver;

beforeAll(() => {
  driver = new TerminalDriver(settledClusterState('standard', '2026-12-02T10:00:00Z'));
});

it('a release installed from the terminal is visible from a node and a container', async () => {
  const screen = await driver.session([
    'helm repo add bitnami https://charts.bitnami.com/bitnami',
    'helm install web bitnami/nginx --version 18.1.2 --set replicaCount=2 --wait | grep STATUS',
    'ssh controlplane helm list -q',
    'kubectl create clusterrolebinding helm --clusterrole=cluster-admin --serviceaccount=default:default',
    'kubectl run helm --image=alpine/helm --restart=Never --rm -i -- list -q',
    'curl -sO https://charts.bitnami.com/bitnami/nginx-18.1.2.tgz && tar tzf nginx-18.1.2.tgz | head -2',
    'helm show chart nginx-18.1.2.tgz | grep ersion',
  ]);
  expect(screen).toMatchInlineSnapshot(`
    "candidate@base:~$ helm repo add bitnami https://charts.bitnami.com/bitnami
    "bitnami" has been added to your repositories
    candidate@base:~$ helm install web bitnami/nginx --version 18.1.2 --set replicaCount=2 --wait | grep STATUS
    STATUS: deployed
    candidate@base:~$ ssh controlplane helm list -q
    web
    candidate@base:~$ kubectl create clusterrolebinding helm --clusterrole=cluster-admin --serviceaccount=default:default
    clusterrolebinding.rbac.authorization.k8s.io/helm created
    candidate@base:~$ kubectl run helm --image=alpine/helm --restart=Never --rm -i -- list -q
    web
    pod "helm" deleted from default namespace
    candidate@base:~$ curl -sO https://charts.bitnami.com/bitnami/nginx-18.1.2.tgz && tar tzf nginx-18.1.2.tgz | head -2
    nginx/Chart.yaml
    nginx/values.yaml
    candidate@base:~$ helm show chart nginx-18.1.2.tgz | grep ersion
    apiVersion: v2
    appVersion: 1.27.0
    version: 18.1.2
    "
  `);
});
