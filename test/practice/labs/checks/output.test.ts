// output: a user's script runs on a changed copy of the cluster, and every way in which it can fail is reported.
import { expect, it } from 'vitest';
import { gradeScript } from './fixture.ts';

const checks = `
  - id: script
    kind: output
    title: The script lists the ConfigMaps
    weight: 100
    path: list.sh
    first:
      - kubectl create configmap later -n default
    with:
      maps: {resource: configmaps, namespace: default}
    conditions:
      - {that: 'value == maps.map(m, "configmap/" + m.metadata.name)', expect: all ConfigMaps}`;

const exits = '~/list.sh prints its result and exits';

it.each([
  ['kubectl get configmaps -o name', 'passed'],
  ['echo configmap/kube-root-ca.crt', ['all ConfigMaps: configmap/kube-root-ca.crt']],
  ['k get configmaps -o name', [`${exits}: list.sh: line 1: k: command not found`]],
  ['kubectl get configmaps -o name -w', [`${exits}: it was still running after 30 seconds`]],
  ['while true; do sleep 1; done', [`${exits}: it was still running after 30 seconds`]],
  ['while true; do :; done', [`${exits}: it was still running after 30 seconds`]],
  ['', ['file ~/list.sh: the file is empty']],
])('grades the script "%s"', async (script, result) => {
  expect(await gradeScript({ checks }, `echo '${script}' > list.sh`)).toEqual({ script: result });
});
