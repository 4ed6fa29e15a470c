// Tests installing the Vertical Pod Autoscaler's CRDs from the URLs that guides use.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { download } from '#kubernetes/addons/published.ts';
import { currentRelease } from '#releases/index.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const urlOf = (ref: string, file = 'vpa-v1-crd-gen.yaml'): string =>
  `https://raw.githubusercontent.com/kubernetes/autoscaler/${ref}/vertical-pod-autoscaler/deploy/${file}`;

const createVpa = (mode: string): string =>
  `echo '{apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, metadata: {name: web}, spec: {targetRef: {kind: Deployment, name: web}, updatePolicy: {updateMode: ${mode}}}}' | kubectl create -f -`;

it('installs the CRDs with their schema and printer columns', async () => {
  const driver = new TerminalDriver(
    Cluster.create({ profile: 'plain', release: currentRelease, now: Date.parse('2026-12-02T10:00:00Z') }),
  );
  expect(
    await driver.session([
      `kubectl apply -f ${urlOf('master')}`,
      `kubectl apply -f ${urlOf('vpa-release-1.0', 'vpa-rbac.yaml')} | wc -l`,
      'kubectl explain vpa.spec.updatePolicy.updateMode',
      createVpa('Sometimes'),
      createVpa('Initial'),
      'kubectl get vpa',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl apply -f https://raw.githubusercontent.com/kubernetes/autoscaler/master/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml
    customresourcedefinition.apiextensions.k8s.io/verticalpodautoscalercheckpoints.autoscaling.k8s.io created
    customresourcedefinition.apiextensions.k8s.io/verticalpodautoscalers.autoscaling.k8s.io created
    candidate@base:~$ kubectl apply -f https://raw.githubusercontent.com/kubernetes/autoscaler/vpa-release-1.0/vertical-pod-autoscaler/deploy/vpa-rbac.yaml | wc -l
    19
    candidate@base:~$ kubectl explain vpa.spec.updatePolicy.updateMode
    GROUP:      autoscaling.k8s.io
    KIND:       VerticalPodAutoscaler
    VERSION:    v1

    FIELD: updateMode <string>
    ENUM:
        Off
        Initial
        Recreate
        InPlaceOrRecreate
        InPlace
        Auto

    DESCRIPTION:
        When recommendations are applied. "Off" only records recommendations.
        "Initial" applies them only to Pods that are being created. "Recreate" also
        evicts running Pods to apply them. "InPlaceOrRecreate" resizes running Pods,
        and evicts them if that fails. "InPlace" resizes running Pods and never
        evicts them. "Auto" behaves like "Recreate".
        

    candidate@base:~$ echo '{apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, metadata: {name: web}, spec: {targetRef: {kind: Deployment, name: web}, updatePolicy: {updateMode: Sometimes}}}' | kubectl create -f -
    The VerticalPodAutoscaler "web" is invalid: 
    * spec.updatePolicy.updateMode: Unsupported value: "Sometimes": supported values: "Off", "Initial", "Recreate", "InPlaceOrRecreate", "InPlace", "Auto"
    * <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation
    candidate@base:~$ echo '{apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, metadata: {name: web}, spec: {targetRef: {kind: Deployment, name: web}, updatePolicy: {updateMode: Initial}}}' | kubectl create -f -
    verticalpodautoscaler.autoscaling.k8s.io/web created
    candidate@base:~$ kubectl get vpa
    NAME   MODE      CPU   MEM   PROVIDED   AGE
    web    Initial                          0s
    "
  `);
});

it.each([
  ['vpa-release-1.0', 200, false],
  ['refs/heads/vpa-release-1.3', 200, false],
  ['vertical-pod-autoscaler-1.4.2', 200, true],
  ['refs/tags/vertical-pod-autoscaler/v1.7.1', 200, true],
  ['vpa-release-9.0', 404, false],
])('%s responds with %i, and supports in-place updates: %s', (ref, code, hasInPlaceMode) => {
  const response = download(urlOf(ref));
  expect([response?.code, response?.text.includes('- InPlaceOrRecreate')]).toEqual([code, hasInPlaceMode]);
});
