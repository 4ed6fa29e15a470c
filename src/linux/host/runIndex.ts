// An index of a host's containers by program and by component. Every API request and every simulation step looks up the
// control plane's programs, which would otherwise take longer the more Pods a host has.
import { findDeferredPod, type PodPrograms } from './deferredPods.ts';
import type { ContainerRun, HostPod } from './podState.ts';
import type { HostState } from './state.ts';

/** A container's keys in the host state. It may have been removed since it was indexed. */
interface ContainerLocation {
  uid: string;
  name: string;
}

interface RunIndex {
  byProgram: Map<string, ContainerLocation[]>;
  components: ContainerLocation[];
  apiClients: (ContainerLocation & { program: string })[];
}

type HostPods = HostState['pods'];

const indexes = new WeakMap<HostPods, RunIndex>();
const none: readonly ContainerLocation[] = [];

/** The component of a kube-scheduler container that runs beside the cluster's scheduler, and must not be taken for it. */
export const additionalSchedulerName = 'additional-scheduler';

const apiClientPrograms = [
  'coredns',
  'kube-controller-manager',
  'kube-proxy',
  'local-path-provisioner',
  'metrics-server',
];
/** Components that talk only to another component or to the kubelet. */
const localComponents = ['csi-hostpath', 'csi-node-driver-registrar', 'nginx-agent'];

const isApiClient = (program: string, { component, ignoresApi }: ContainerRun): boolean =>
  component === undefined ? !ignoresApi && apiClientPrograms.includes(program) : !localComponents.includes(component);

const programOf = ({ argv: [path = ''] }: ContainerRun): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns what the index needs to know about a Pod that can be deferred, or undefined if every command reads the Pod. */
export function summarizePod({ containers }: HostPod): PodPrograms | undefined {
  const programs: PodPrograms = {};
  for (const name in containers) {
    const run = containers[name]?.run;
    if (!run) continue;
    const program = programOf(run);
    if (run.component !== undefined || run.asksNetwork || isApiClient(program, run)) return undefined;
    programs[name] = program;
  }
  return programs;
}

function indexOf(pods: HostPods): RunIndex {
  const known = indexes.get(pods);
  if (known) return known;
  const index: RunIndex = { byProgram: new Map(), components: [], apiClients: [] };
  const add = (program: string, location: ContainerLocation): void => {
    index.byProgram.getOrInsert(program, []).push(location);
  };
  for (const uid in pods) {
    const programs = findDeferredPod(pods, uid)?.programs;
    for (const name in programs) add(programs[name] as string, { uid, name });
    const containers = programs ? undefined : pods[uid]?.containers;
    for (const name in containers) {
      const run = containers[name]?.run;
      if (!run) continue;
      const program = programOf(run);
      if (run.component !== additionalSchedulerName) add(program, { uid, name });
      if (run.component !== undefined) index.components.push({ uid, name });
      if (isApiClient(program, run)) index.apiClients.push({ uid, name, program });
    }
  }
  indexes.set(pods, index);
  return index;
}

/** Call after creating or starting a container. Exits and removals need no call. */
export function invalidateRunIndex({ pods }: HostState): void {
  indexes.delete(pods);
}

/** Returns the first run without a recorded exit whose program has this file name. */
export function findRunOfProgram({ pods }: HostState, program: string): ContainerRun | undefined {
  for (const { uid, name } of indexOf(pods).byProgram.get(program) ?? none) {
    const run = pods[uid]?.containers[name]?.run;
    if (run && !run.exit) return run;
  }
  return undefined;
}

/** Lists the runs of cluster components, such as an ingress controller, including those that have exited. */
export function listComponentRuns({ pods }: HostState): ContainerRun[] {
  return indexOf(pods).components.flatMap(({ uid, name }) => pods[uid]?.containers[name]?.run ?? []);
}

const isLive = (run: ContainerRun | undefined): run is ContainerRun =>
  run !== undefined && run.startedAt !== 0 && !run.exit;

/** Whether a program that uses a ServiceAccount has started and has not tried to connect to the API server yet. */
export function hasUncheckedApiClient({ pods }: HostState): boolean {
  for (const { uid, name } of indexOf(pods).apiClients) {
    const run = pods[uid]?.containers[name]?.run;
    if (isLive(run) && !run.api) return true;
  }
  return false;
}

/** Lists the running programs that use a ServiceAccount. */
export function listApiClientRuns({
  pods,
}: HostState): { program: string; record: HostPod; container: string; run: ContainerRun }[] {
  return indexOf(pods).apiClients.flatMap(({ uid, name, program }) => {
    const record = pods[uid];
    const run = record?.containers[name]?.run;
    return record && isLive(run) ? [{ program, record, container: name, run }] : [];
  });
}
