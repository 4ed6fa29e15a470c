// On a real cluster, a lab starts within a minute, leaves existing objects alone, passes every right answer, and fails
// the wrong ones. A simulated cluster stands in for the real one.
import { expect } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { readFile } from '#linux/host/index.ts';
import {
  declaredReleaseOf,
  givenFilesOf,
  gradeOnRealCluster,
  type Lab,
  type LabScore,
  selectRealClusterChecks,
} from '#practice/labs/index.ts';
import { candidateHome, writeFilesToBase } from '#practice/runner/userFiles.ts';
import { createRealClusterStore, RealLabs, type RealServer } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { realWorld } from '#practice/session/real/world.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { Property } from '../../explore/property.ts';
import { getTask } from '../../tasks/catalog.ts';
import { findModifiedObjects } from './foreignChanges.ts';
import { initialClusterState } from './learner.ts';

/** The `wrong/` scripts whose mistake no object shows. This list may only shrink. */
export const undetected: Readonly<Record<string, readonly string[]>> = {
  'ca-crd-author': ['rule-without-minimum.sh'],
  'sn-pod-port-conflict': ['asleep.sh'],
  'wl-tls-config-immutable': ['restarted-too-early.sh', 'rolling-restart.sh'],
};

const admin = { kind: 'component', user: 'ada', groups: ['system:masters'] } as const;

function serve(cluster: Cluster): RealServer {
  const transport = cluster.transport as RealServer['transport'];
  return {
    kubeconfig: '/home/ada/config',
    context: 'dev',
    server: 'https://dev:6443',
    now: () => cluster.now,
    sleep: (milliseconds) => cluster.advance(cluster.now + milliseconds),
    transport: {
      poll: (cursor) => transport.poll(cursor),
      request: (request) => transport.request({ ...request, credential: admin }),
    },
  };
}

/** Starts the lab as `start --kubeconfig` does, and returns a function that grades a script. */
function startLab({ values: _, ...lab }: Lab): { setupMs: number; grade(script: string): LabScore } {
  const start = new Cluster(initialClusterState(lab.profile, declaredReleaseOf(lab)), false);
  const store = createRealClusterStore(createMemorySessionStore([lab], initialClusterState, () => start.now));
  const labs = new RealLabs(store);
  const server = serve(start);
  const startedAt = start.now;
  labs.prepare(labs.plan(lab.id, server), server, () => {});
  writeFilesToBase(start.state.base, givenFilesOf(lab));
  const { before = { objects: {}, files: {} } } = store.readProgress().opened ?? {};
  return {
    setupMs: start.now - startedAt,
    grade(script) {
      const cluster = new Cluster(copyClusterState(start.state), false);
      // The user reads the task first.
      cluster.advance(cluster.now + 10_000);
      runScript(cluster, script);
      const own = serve(cluster);
      const world = realWorld(own, own.transport, () => labs.opened().setupObjects);
      const readUserFile = (path: string) => readFile(cluster.state.base, `${candidateHome}/${path}`);
      return gradeOnRealCluster(lab, world, before, readUserFile, () => {});
    },
  };
}

export const realCluster: Property = {
  name: 'real-cluster',
  seconds: 3,
  listSubjects: () => readLabs().flatMap(({ id, anywhere }) => (anywhere ? id : [])),
  examples: [
    ['sn-multiport-affinity', 0],
    ['ts-readiness-no-endpoints', 0],
  ],
  listSeeds: (id) => getTask(id).listSeeds(),
  async run(id, seed) {
    const lab = getTask(id).load(seed);
    expect(await findModifiedObjects(lab)).toEqual([]);
    const { setupMs, grade } = startLab(lab);
    const passes = (script: string): boolean => grade(script).passed;
    // This is simulated time.
    expect(setupMs).toBeLessThan(60_000);
    expect(grade('').points).toBe(0);
    const right = Object.entries({ 'solution.sh': lab.solution, ...lab.also });
    expect(right.flatMap(([script, text]) => (passes(text) ? [] : script))).toEqual([]);
    if (selectRealClusterChecks(lab).left.length === 0) return;
    const passing = Object.entries(lab.wrong).flatMap(([script, text]) => (passes(text) ? script : []));
    expect(passing).toEqual(undetected[lab.id] ?? []);
  },
};
