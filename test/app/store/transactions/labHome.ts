// A lab home with tiny labs, as one process sees it, and a description of everything that is saved in it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type LabLease, openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { recordStep } from '#app/store/attempts/stepRecorder.ts';
import { DiskAttemptStore } from '#app/store/attempts/store.ts';
import { LabsFile } from '#app/store/progress.ts';
import { hasSandboxBackup, loadSandboxBackup } from '#app/store/sandboxBackup.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import type { HostState } from '#linux/host/index.ts';
import type { ExamPlan, Lab, Tutorial } from '#practice/labs/index.ts';
import { writeFilesToBase } from '#practice/runner/userFiles.ts';
import { Session, type SessionStore } from '#practice/session/index.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { captureDirectory } from './faultyDisk.ts';

const first: Lab = {
  id: 'wl-first',
  title: 'A tiny lab',
  domain: 'workloads-scheduling',
  competency: 'Configuration',
  difficulty: 1,
  minutes: 3,
  profile: 'plain',
  task: 'Do nothing.',
  hints: [],
  prepare: [],
  given: ['given.txt'],
  files: { 'given.txt': 'given\n', 'step.txt': 'step\n' },
  explanation: '',
  solution: '',
  wrong: {},
  also: {},
  checks: [],
};

const steps: Tutorial['steps'] = [
  { id: 'one', title: 'One', text: '', explanation: '', checks: [] },
  { id: 'two', title: 'Two', text: '', explanation: '', checks: [], given: ['step.txt'] },
];

export const scenario: Lab = {
  ...first,
  id: 'play-steps',
  steps,
  source: { directory: '/scenario', warnings: [], missing: [] },
};

const tutorial: Tutorial = {
  ...first,
  id: 'tiny',
  kind: 'tutorial',
  order: 1,
  summary: '',
  skills: [],
  drills: [],
  test: [],
  lab: first.id,
  steps,
};
const labs = [first, { ...first, id: 'wl-second' }];

const exam: ExamPlan = {
  id: 'mock-x',
  title: 'Mock exam X',
  minutes: 10,
  pass: 66,
  tasks: labs.map(({ id, domain }, i) => ({ n: i + 1, lab: id, weight: 50, minutes: 5, domain })),
};

/** A cluster whose node is empty and runs nothing, which is saved in a few kilobytes. Work in it is a file on `base`. */
export function createTinyCluster(): ClusterState {
  const state = initialClusterState('plain');
  const strip = (host: HostState): HostState => ({ ...host, files: {}, journal: [], units: {}, processes: {} });
  return {
    ...state,
    hosts: state.hosts.slice(0, 1).map(strip),
    base: strip(state.base),
    pki: { ...state.pki, files: {} },
    etcd: { ...state.etcd, keys: {} },
  };
}

const describeCluster = ({ attempt, base, hosts }: ClusterState) => ({
  attempt,
  files: [base, ...hosts].flatMap(({ files }) => Object.keys(files).filter((path) => path.endsWith('.txt'))),
});

export class LabHome {
  readonly lease: LabLease;
  readonly store: SessionStore;
  readonly session: Session;

  constructor(readonly path: string) {
    this.lease = openLab(path, 'plain');
    this.store = {
      ...createDiskSessionStore(path, this.lease),
      labs: () => labs,
      findLab: (id) => labs.find((lab) => lab.id === id),
      labInUse: (id) => labs.find((lab) => lab.id === id) ?? new LabsFile(path).find(id),
      exams: () => [exam],
      tutorials: () => [tutorial],
      drills: () => [],
      pages: () => [],
      skills: () => [],
      createCluster: createTinyCluster,
    };
    this.session = new Session(this.store);
  }

  /** Changes the cluster in use with a recorded command. */
  changeCluster(name: string): void {
    const { lease } = this;
    withLease(lease, () => {
      const create = () => writeFilesToBase(lease.cluster.state.base, { [`${name}.txt`]: name });
      const recorder = recordStep(lease, () => ({ kind: 'command', line: `echo ${name} > ${name}.txt` }));
      if (recorder) recorder.track(create);
      else create();
      recorder?.end(0);
    });
  }

  describeClusterInUse() {
    return this.store.withCluster(({ state }) => ({ ...describeCluster(state), isGuest: this.lease.isGuest }));
  }

  describe() {
    const { path, store } = this;
    const { goal: _, ...progress } = store.readProgress();
    const sandbox = hasSandboxBackup(path) ? loadSandboxBackup(path) : undefined;
    const listFiles = (name: string) =>
      (existsSync(join(path, name)) ? captureDirectory(path, name) : []).filter(({ bytes }) => bytes);
    const shelf = join(path, 'shelf', 'exam');
    return {
      progress,
      exam: store.readExam(),
      labsInUse: Object.keys(new LabsFile(path).read() ?? {}),
      cluster: this.describeClusterInUse(),
      kubeconfig: readFileSync(join(path, 'kubeconfig'), 'utf8'),
      sandbox: sandbox && { ...describeCluster(sandbox.state), kubeconfig: sandbox.kubeconfig },
      suspended: (existsSync(shelf) ? readdirSync(shelf) : []).flatMap((name) => {
        const state = store.loadSuspended(`exam/${name}`);
        return state
          ? [{ name, ...describeCluster(state), history: workHostOf(state).files['/root/.bash_history']?.text }]
          : [];
      }),
      files: listFiles('work').map(({ path, bytes }) => `${path}: ${bytes}`),
      records: this.describeRecords(),
    };
  }

  /** Replaces the references to states and files by what they refer to. */
  private describeRecords() {
    const attempts = new DiskAttemptStore(this.path);
    return attempts.ids().map((id) => {
      const { header, events, hasGaps } = attempts.read(id);
      const resolved = events.map((event) => {
        if (event.type === 'files')
          return Object.entries(event.files).map(([name, version]) => [name, attempts.readFile(id, name, version)]);
        if (event.type !== 'close') return event;
        const state = event.state === undefined ? undefined : attempts.readState(id, event.state);
        return { ...event, state: state && describeCluster(state) };
      });
      return { header, hasGaps, events: resolved };
    });
  }
}

/** The time at which the test clusters were created. */
export const clusterTime = (): number => new Cluster(initialClusterState('plain')).now;
