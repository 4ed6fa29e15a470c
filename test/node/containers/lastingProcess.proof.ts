// A process that `kubectl exec` leaves running has no lasting effect, so it gets a notice.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../initialClusters.ts';

const notice =
  'cka-lab: the lasting effect of a process that is started in a running container is not simulated. This is a limit of the lab. Make it the command of a Pod, as in "kubectl run NAME --image=IMAGE -- COMMAND".\n';

const cluster = new Cluster(settledClusterState('plain', '2026-11-21T01:00:00Z'));
runScript(
  cluster,
  `kubectl run box --image=busybox -- sleep 100000; kubectl run worker --image=polinux/stress --command -- sleep 100000
  kubectl run -i --attach=false shell --image=busybox; kubectl wait --for=condition=Ready pods --all`,
);

const exec = (pod: string, line: string) => runScript(cluster, `timeout 2 kubectl exec ${pod} -- sh -c '${line}'`);

it.each([
  ['worker', 'stress --cpu 1 >/dev/null &'],
  ['worker', 'stress --cpu 1 --timeout 600'],
  ['worker', 'stress --vm 1 --vm-bytes 60M --vm-hang 0'],
  ['box', 'dd if=/dev/zero of=/dev/null'],
  ['box', 'while true; do :; done'],
  ['box', 'httpd -p 8080'],
  ['box', 'nc -lk -p 8080'],
  ['box', 'while sleep 60; do wget -qO- 10.96.0.1:443 2>/dev/null; done'],
])('prints one notice in %s for: %s', (pod, line) => {
  expect(exec(pod, line).stderr).toBe(notice);
});

it.each([
  ['worker', 'stress --cpu 1 --timeout 1'],
  ['box', 'tail -f /etc/hostname'],
  ['box', 'ping 127.0.0.1'],
  ['box', 'sleep 1 & wait'],
  ['box', 'sleep 600'],
  ['box', 'while sleep 60; do date; done'],
])('prints none in %s for: %s', (pod, line) => {
  expect(exec(pod, line).stderr).toBe('');
});

it.each([
  ['an endless loop', 'while true'],
  ['a long one', 'for i in $(seq 3000)'],
])('keeps only the first write of %s', { tags: ['nightly'] }, (_, head) => {
  expect(exec('box', `rm -f /tmp/dates; ${head}; do date >> /tmp/dates; sleep 5; done`).stderr).toBe(notice);
  expect(runScript(cluster, 'sleep 20; kubectl exec box -- cat /tmp/dates | wc -l').stdout).toBe('1\n');
});
