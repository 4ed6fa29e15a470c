// A symptom that the user has repaired is gone, even if another fault has broken a node.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import type { HealthCheckSpec } from '#practice/labs/incidents/health/check.ts';
import { isAnySymptomGone } from '#practice/labs/incidents/health/symptomTests.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { healthyState } from './proof.ts';
import { incidentOf } from './repairs.ts';

it.each([
  ['node01', true],
  ['node02', true],
  ['node01 node02', false],
])('with no new Pods on %s, a Job and a new volume work: %s', (nodes, works) => {
  const lab = incidentOf('tracker', 'job-deadline');
  const { target } = lab.checks[0] as HealthCheckSpec;
  const cluster = new Cluster(healthyState(lab), false);
  // The node stays Ready, so the scheduler still chooses it.
  const script = `set -e; for node in ${nodes}; do ssh $node sudo rm /opt/cni/bin/loopback; done`;
  expect(runScript(cluster, script)).toMatchObject({ status: 0, stderr: '' });

  const isGone = (symptom: 'job' | 'volumes') => isAnySymptomGone(createLabWorld(cluster), target, [symptom]);
  expect({ job: isGone('job'), volumes: isGone('volumes') }).toEqual({ job: works, volumes: works });
});
