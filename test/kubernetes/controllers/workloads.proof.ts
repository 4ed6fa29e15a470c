// Tests Jobs and PodDisruptionBudgets through kubectl.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';

const { type, apply } = createKubectlTerminal();

test('an indexed Job is complete as soon as a rule of its successPolicy is met', () => {
  apply(`
apiVersion: batch/v1
kind: Job
metadata: {name: lead}
spec:
  completions: 3
  parallelism: 3
  completionMode: Indexed
  successPolicy: {rules: [{succeededIndexes: "1-2", succeededCount: 2}, {succeededIndexes: "0"}]}
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers: [{name: a, image: busybox, command: [sh, -c, '[ $JOB_COMPLETION_INDEX = 0 ] || sleep 1d']}]
`);
  const each = 'jsonpath={range.status.conditions[*]}{.type}{"/"}{.reason}{"/"}{.message}{";"}{end}';
  expect(type(`get job lead -o ${each}`)).toBe(
    'SuccessCriteriaMet/SuccessPolicy/Matched rules at index 1;Complete/SuccessPolicy/Matched rules at index 1;',
  );
  expect(type('get job lead --no-headers')).toMatch(/^lead +Complete +1\/3 /);
});

test('a PodDisruptionBudget with maxUnavailable warns about unmanaged Pods', () => {
  type('run alone --image=nginx --labels=run=alone');
  type('create pdb shares --selector=run=alone --max-unavailable=1');
  const output = type('events --for pdb/shares --no-headers');
  expect(output).toMatch(
    /Warning +UnmanagedPods +PodDisruptionBudget\/shares +Pods selected by this PodDisruptionBudget \(selector: &LabelSelector\{MatchLabels:map\[string\]string\{run: alone,\},/,
  );
});

test('an index in backoff does not block the others, and its Pods record its failure count', () => {
  apply(`
apiVersion: batch/v1
kind: Job
metadata: {name: each}
spec:
  completions: 4
  parallelism: 2
  completionMode: Indexed
  backoffLimitPerIndex: 1
  template:
    spec:
      restartPolicy: Never
      containers: [{name: a, image: busybox, command: [sh, -c, '[ $JOB_COMPLETION_INDEX != 0 ]']}]
`);
  const failures =
    'custom-columns=I:.metadata.labels.batch\\.kubernetes\\.io/job-completion-index,F:.metadata.annotations.batch\\.kubernetes\\.io/job-index-failure-count,P:.status.phase';
  expect(type(`get pods -l job-name=each --sort-by=.metadata.creationTimestamp --no-headers -o ${failures}`)).toMatch(
    /^0 +0 +Failed\n1 +0 +Succeeded\n2 +0 +Succeeded\n3 +0 +Succeeded\n0 +1 +Failed\n$/,
  );
  expect(
    type('get job each -o jsonpath={.status.failedIndexes}/{.status.completedIndexes}/{.status.conditions[*].reason}'),
  ).toBe('0/1-3/FailedIndexes FailedIndexes');
});
