// An in-memory, single-process SessionStore for the demo and for tests.
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { type ClockReading, createClockReader, steadyTime } from '#lib/steadyClock.ts';
import { currentRelease } from '#releases/index.ts';
import type { DocsPage, Drill, ExamPlan, IncidentCatalog, Lab, Skill, Tutorial } from '../labs/index.ts';
import { createEmptyProgress, listOfferedLabs, type RunningExam } from '../progress/index.ts';
import type { ClusterDeadline, SessionStore } from './sessionStore.ts';

export interface MemorySessionStore extends SessionStore {
  /** The files in the working directory. */
  files: Record<string, string>;
}

/** The store's content other than labs. */
export interface MemoryStoreContent {
  exams?: readonly ExamPlan[];
  drills?: readonly Drill[];
  incidents?: IncidentCatalog;
  tutorials?: readonly Tutorial[];
  pages?: readonly DocsPage[];
  skills?: readonly Skill[];
  generatedTasks?: SessionStore['generatedTasks'];
}

const noIncidents: IncidentCatalog = { applications: [], faults: [], distractions: [] };

function createClusterSlot(
  createCluster: SessionStore['createCluster'],
  readClock: () => ClockReading,
  suspend: SessionStore['suspend'] = () => {},
): Pick<SessionStore, 'enter' | 'withCluster' | 'leave'> {
  let cluster: Cluster | undefined;
  let end: (ClusterDeadline & { setBack: number }) | undefined;
  return {
    enter: (state, until) => {
      cluster = new Cluster(state, false);
      end = until && { ...until, setBack: readClock().setBack };
    },
    withCluster: (action) => {
      cluster ??= new Cluster(createCluster('standard', currentRelease), false);
      if (end && steadyTime(readClock(), end.setBack) >= end.at) {
        suspend(end.name, cluster.state);
        end = undefined;
      }
      return action(cluster);
    },
    leave: () => {
      cluster = undefined;
      end = undefined;
    },
  };
}

export function createMemorySessionStore(
  labs: readonly Lab[],
  createCluster: SessionStore['createCluster'],
  now: () => number,
  {
    exams = [],
    drills = [],
    pages = [],
    skills = [],
    tutorials = [],
    incidents = noIncidents,
    generatedTasks,
  }: MemoryStoreContent = {},
): MemorySessionStore {
  const progress = createEmptyProgress();
  let exam: RunningExam | undefined;
  let inUse: readonly Lab[] = [];
  const suspended = new Map<string, ClusterState>();
  const suspend: SessionStore['suspend'] = (name, state) => void suspended.set(name, copyClusterState(state));
  const readClock = createClockReader(now);
  const store: MemorySessionStore = {
    files: {},
    labs: () => listOfferedLabs(labs, exams, progress),
    findLab: (id) => labs.find((lab) => lab.id === id),
    labInUse: (id) => [...inUse, ...labs].find((lab) => lab.id === id),
    saveLabs: (saved) => {
      inUse = saved;
    },
    incidents: () => incidents,
    generatedTasks,
    exams: () => exams,
    drills: () => drills,
    tutorials: () => tutorials,
    pages: () => pages,
    skills: () => skills,
    readProgress: () => structuredClone(progress),
    changeProgress: (change) => change(progress),
    readExam: () => structuredClone(exam),
    changeExam: (change) => {
      exam = change(exam);
    },
    createCluster,
    // Writing to memory cannot fail, and there is no other process.
    transact: (action) => action(),
    ...createClusterSlot(createCluster, readClock, suspend),
    suspend,
    loadSuspended: (name) => {
      const state = suspended.get(name);
      return state && copyClusterState(state);
    },
    deleteSuspended: (name) => {
      for (const key of suspended.keys()) if (`${key}/`.startsWith(`${name}/`)) suspended.delete(key);
    },
    drillSlot: createClusterSlot(createCluster, readClock),
    directoryOf: (place) => `work/${place}`,
    writeWorkDirectory: (_, files) => {
      store.files = { ...files };
    },
    readFile: (_, path) => store.files[path],
    now,
    readClock,
    day: (at) => Math.floor(at / (24 * 3600_000)),
  };
  return store;
}
