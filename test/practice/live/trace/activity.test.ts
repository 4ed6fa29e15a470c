// Tests what the picture of a tutorial step reports after a command.
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { fitActions, summarizeActivity, TraceStepCache } from '#practice/live/trace/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { maskDiagram } from '../../../masks.ts';
import { createKubectlTerminal } from '../../../node/containers/clusterSession.ts';

/** Returns a function that runs a script, waits, and returns the rows followed by the text of the API server. */
function openPicture() {
  const { cluster, pass } = createKubectlTerminal();
  return (script: string, seconds = 20): string => {
    const { revision } = cluster.state.etcd;
    runScript(cluster, script);
    pass(seconds);
    const steps = new TraceStepCache().of(cluster).filter((step) => step.revision > revision);
    const { rows, diagram } = summarizeActivity(cluster, steps, loadTranslations('en'));
    const lines = rows.map(
      ({ mark, actor, actions }) => `${mark} ${actor}: ${actions.map(({ text }) => text).join(', ')}`,
    );
    return maskDiagram([...lines, ...diagram.server.lines].join('\n'));
  };
}

it("follows only the user's Pods through a drain and a node failure", () => {
  const run = openPicture();
  run('kubectl create deployment hello --image=nginx --replicas=2');
  expect(run('kubectl drain node01 --ignore-daemonsets --delete-emptydir-data')).toMatchInlineSnapshot(`
    "1 you: cordon Node node01, evict Pod hello-…-AAAAA
    2 controller-manager: create Pod
    3 scheduler: assign Pod to node02
    4 node02, node01: start hello-…-BBBBB, stop hello-…-AAAAA
    Deployment hello: 2 of 2 ready"
  `);
  run('kubectl uncordon node01');
  expect(run('ssh node02 sudo systemctl stop kubelet', 60)).toMatchInlineSnapshot(`
    "1 controller-manager: mark node02 NotReady, mark 2 Pods not ready
    failed node02: kubelet: down, Pods still running: 2
    Deployment hello: 0 of 2 ready"
  `);
  expect(run('', 300)).toMatchInlineSnapshot(`
    "1 controller-manager: evict 2 Pods, create 2 Pods
    2 scheduler: assign 2 Pods to node01
    3 node01: start 2 Pods
    failed node02: kubelet: down, Pods still running: 2
    Deployment hello: 2 of 2 ready"
  `);
  expect(run('ssh node02 sudo systemctl start kubelet')).toMatchInlineSnapshot(
    `"1 node02: report node02 Ready, stop 2 Pods"`,
  );
});

it('does not attribute the late effects of a command to the next one', () => {
  const run = openPicture();
  run('kubectl run slow --image=busybox -- sleep 999');
  run('kubectl delete pod slow --wait=false; kubectl run web --image=nginx', 0);
  expect(run('kubectl expose pod web --port=80', 40)).toMatchInlineSnapshot(`
    "1 you: create Service web
    2 controller-manager: record 1 endpoint
    request accepted"
  `);
});

it('describes a Job, a rollout, an autoscaler, a static Pod and rejected requests', () => {
  const run = openPicture();
  expect(run('kubectl create job once --image=busybox -- true')).toMatchInlineSnapshot(`
    "1 you: create Job once
    2 controller-manager: create Pod
    3 scheduler: assign Pod to node01
    4 node01: start once-AAAAA, report Succeeded
    Job once: 1 of 1 completed"
  `);
  run('kubectl create deployment web --image=nginx:1.27 --replicas=2');
  expect(run('kubectl set image deployment web nginx=nginx:1.28')).toMatchInlineSnapshot(`
    "1 you: update Deployment web
    2 controller-manager: create ReplicaSet, create 2 Pods, scale 2 ReplicaSets, delete 2 Pods
    3 scheduler: assign Pod to node02, assign Pod to node01
    4 node02, node01: start 2 Pods, stop 2 Pods
    Deployment web: 2 of 2 ready"
  `);
  expect(run('kubectl autoscale deployment web --min=4 --max=4')).toMatchInlineSnapshot(`
    "1 you: create HorizontalPodAutoscaler web
    2 controller-manager: scale web to 4, scale ReplicaSet to 4, create 2 Pods
    3 scheduler: assign Pod to node02, assign Pod to node01
    4 node02, node01: start 2 Pods
    Deployment web: 4 of 4 ready"
  `);
  expect(run('ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml .')).toMatchInlineSnapshot(`
    "1 controlplane: stop kube-scheduler
    failed scheduler: not running"
  `);
  expect(run('kubectl get pods --as=mia')).toMatchInlineSnapshot(`
    "1 you as mia: list pods
    failed kube-apiserver: authenticated, but not authorized
    failed scheduler: not running
    authenticated, but not authorized"
  `);
  expect(run('kubectl create namespace default')).toMatchInlineSnapshot(`
    "1 you: create Namespace default
    failed kube-apiserver: authorized, but rejected
    failed scheduler: not running
    authorized, but rejected"
  `);
});

it('omits the least important actions first', () => {
  const actions = [2, 0, 3, 0].map((rank, i) => ({ text: 'abcd'.charAt(i), rank }));
  const fitted = [3, 2, 0].map((limit) => fitActions(actions, ({ length }) => length <= limit).join(''));
  expect(fitted).toEqual(['abd', 'bd', 'b']);
});
