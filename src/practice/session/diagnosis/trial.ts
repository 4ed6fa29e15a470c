// Applies differences to a copy of the user's cluster as a user would, through the API and with restarts, and grades it.
import type { Cluster, ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { groupBy } from '#lib/groupBy.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { fileAt, removeFile } from '#linux/host/index.ts';
import { listResetCommands } from './bootstrap.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import { type CheckResult, givenFilesOf, isQuickCheck, type LabCluster } from '../../labs/index.ts';
import { namespaceFlag } from '../../why/steps.ts';
import { scoreLab } from '../labs/score.ts';
import { createLabWorld } from '../world.ts';
import { findHost, isRescale, objectsOf } from './differences.ts';
import { parseDocument } from './files.ts';
import {
  indexObjects,
  listReleaseRecords,
  listStoredObjects,
  parseObjectId,
  toManifest,
  toWritten,
} from './objects.ts';
import { forkCluster, openShell } from './scripts.ts';
import type { DiagnosedTask, Difference } from './types.ts';
import { applyLines, applyValues } from './values.ts';

export interface Trial {
  cluster: Cluster;
  /** The IDs of the objects that had to be recreated, because a field is immutable. */
  recreated: readonly string[];
}

/** How long a change may take to have its effect, in milliseconds. */
const settleTimes = { object: 10_000, host: 15_000, staticPod: 60_000, deletion: 40_000 };

const ofType = (differences: readonly Difference[], ...types: Difference['type'][]): Difference[] =>
  differences.filter(({ type }) => types.includes(type));

/** Returns the control plane components that read this configuration file, which they do only when they start. */
export function listStaticReaders(state: ClusterState, { type, host: name, subject }: Difference): string[] {
  const host = (type === 'field' || type === 'lines') && /\.ya?ml$/.test(subject) && findHost(state, name);
  return ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].filter(
    (component) => host && fileAt(host, `/etc/kubernetes/manifests/${component}.yaml`)?.text.includes(`=${subject}\n`),
  );
}

function changeHost(cluster: Cluster, name: string, differences: readonly Difference[]): void {
  const host = findHost(cluster.state, name);
  if (!host) return;
  for (const [path, parts] of groupBy(ofType(differences, 'lines', 'field'), ({ subject }) => subject)) {
    const file = fileAt(host, path);
    if (!file) continue;
    const text =
      parts[0]?.type === 'field'
        ? toYaml(applyValues(parseDocument(path, file.text), parts))
        : applyLines(file.text, parts);
    host.files[path] = { ...file, text, at: cluster.now };
  }
  for (const { subject, reference } of ofType(differences, 'file'))
    if (reference) host.files[subject] = { ...reference, at: cluster.now };
    else removeFile(host, subject);
  for (const { subject, reference } of ofType(differences, 'package')) {
    host.packages = { ...host.packages, [subject]: reference };
    if (!reference) delete host.packages[subject];
  }
  if (host.kernel) host.kernel = applyValues(host.kernel, ofType(differences, 'kernel'));
  cluster.touch(name);
  for (const command of ofType(differences, 'bootstrap').flatMap((each) => listResetCommands(cluster.state, each)))
    openShell(cluster)(command);
  for (const reader of new Set(differences.flatMap((each) => listStaticReaders(cluster.state, each))))
    createLabWorld(cluster).shell(name, `crictl stop $(crictl ps -q --name ${reader})`);
  for (const { subject, reference } of ofType(differences, 'unit'))
    createLabWorld(cluster).shell(
      name,
      `systemctl daemon-reload; systemctl ${reference === 'active' ? 'restart' : 'stop'} ${subject}`,
    );
}

const runKubectl = (world: LabCluster, args: string, object: Json): { status: number; stderr: string } =>
  world.kubectl([...args.split(' '), '-f', 'object.json'], { 'object.json': JSON.stringify(object) });

/** A PVC is deleted only once no Pod uses it, and a PersistentVolume once no PVC does. */
export function listUsers(state: ClusterState, { kind, metadata, spec }: KubeObject): KubeObject[] {
  const objects = [...indexObjects(state).values()];
  if (kind === 'PersistentVolume') {
    const claims = objects.filter(
      (each) => each.kind === 'PersistentVolumeClaim' && each.metadata.uid === spec.claimRef?.uid,
    );
    return claims.flatMap((claim) => [...listUsers(state, claim), claim]);
  }
  if (kind !== 'PersistentVolumeClaim') return [];
  const usesClaim = ({ persistentVolumeClaim }: Json): boolean => persistentVolumeClaim?.claimName === metadata.name;
  return objects.filter(
    (each) =>
      each.metadata.namespace === metadata.namespace &&
      (each.spec?.template?.spec ?? each.spec)?.volumes?.some?.(usesClaim),
  );
}

/** Tasks often forbid recreating a workload, so one that uses a volume is scaled to zero instead. */
export const isScalable = ({ kind }: KubeObject): boolean => kind === 'Deployment' || kind === 'StatefulSet';

/** Stops or recreates the users of the object too, and frees the volume of a PVC. */
function recreate(cluster: Cluster, stored: KubeObject, manifest: Json): void {
  const world = createLabWorld(cluster);
  const all = listUsers(cluster.state, stored);
  const [scaled, users] = [all.filter(isScalable), all.filter((each) => !isScalable(each))];
  for (const workload of scaled) runKubectl(world, 'scale --replicas=0', workload);
  for (const object of [...users, stored]) runKubectl(world, 'delete --grace-period=1 --wait=false', object);
  const uids = [...users, stored].map(({ metadata }) => metadata.uid);
  const remains = (): boolean => listStoredObjects(cluster.state).some(({ metadata }) => uids.includes(metadata.uid));
  for (const end = cluster.now + settleTimes.deletion; remains() && cluster.now < end; )
    cluster.advance(cluster.now + 2000);
  for (const { spec } of [...users, stored].filter(
    (each) => each.kind === 'PersistentVolumeClaim' && each.spec.volumeName,
  ))
    world.kubectl(['patch', 'pv', spec.volumeName, '-p', '{"spec":{"claimRef":null}}'], {});
  for (const object of [manifest, ...users.toReversed().map(toWritten)]) runKubectl(world, 'create', object);
  for (const workload of scaled) runKubectl(world, `scale --replicas=${workload.spec.replicas}`, workload);
}

/** Returns whether the object had to be recreated. */
function changeObject(cluster: Cluster, stored: KubeObject, manifest: Json): boolean {
  const world = createLabWorld(cluster);
  const patch = createMergePatch(toManifest(toWritten(stored)), manifest);
  if (stored.kind === 'Node' && patch.spec?.taints) {
    const automatic = stored.spec.taints?.filter(({ key }: Json) => key.startsWith('node.kubernetes.io/')) ?? [];
    patch.spec.taints.push(...automatic);
  }
  const args = ['patch', '-f', 'object.json', '--type=merge', '-p', JSON.stringify(patch)];
  const { status, stderr } = world.kubectl(args, { 'object.json': JSON.stringify(stored) });
  if (status === 0 || !/immutable|Forbidden: |may not|cannot change/.test(stderr)) return false;
  recreate(cluster, stored, manifest);
  return true;
}

function createMergePatch(before: Json, after: Json): Json {
  const isMap = (value: Json): boolean => typeof value === 'object' && value !== null && !Array.isArray(value);
  if (!isMap(before) || !isMap(after)) return after ?? null;
  const changed = Object.keys({ ...before, ...after }).filter(
    (key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]),
  );
  return Object.fromEntries(changed.map((key) => [key, createMergePatch(before[key], after[key])]));
}

function renewPods(cluster: Cluster, stored: KubeObject): void {
  const { kind, metadata, spec } = stored;
  const world = createLabWorld(cluster);
  const selector = Object.entries(spec.selector?.matchLabels ?? {}).map((label) => label.join('='));
  // kubectl refuses a second restart within the same second.
  cluster.advance(cluster.now + 1000);
  if (kind === 'Pod' || kind === 'Job') recreate(cluster, stored, toWritten(stored));
  else if (kind === 'Deployment') runKubectl(world, 'rollout restart', stored);
  else if (selector.length > 0)
    world.kubectl(['delete', 'pods', '-n', metadata.namespace ?? '', '-l', selector.join(), '--wait=false'], {});
}

function rescale(cluster: Cluster, stored: KubeObject): void {
  const world = createLabWorld(cluster);
  runKubectl(world, 'scale --replicas=0', stored);
  cluster.advance(cluster.now + settleTimes.deletion);
  runKubectl(world, `scale --replicas=${stored.spec.replicas}`, stored);
}

export function formatUninstall(release: string): string {
  const { name, namespace } = parseObjectId(release);
  return `helm uninstall ${quoteWord(name)}${namespaceFlag(namespace)}`;
}

/** What an object refers to is created before it. */
function creationOrderOf({ subject }: Difference): number {
  const { kind } = parseObjectId(subject);
  if (/^(Namespace|CustomResourceDefinition)$/.test(kind)) return 0;
  return /^(Pod|Deployment|StatefulSet|DaemonSet|Job)$/.test(kind) ? 3 : kind === 'PersistentVolumeClaim' ? 2 : 1;
}

function changeObjects(
  cluster: Cluster,
  mine: ClusterState,
  reference: ClusterState,
  all: readonly Difference[],
): string[] {
  const world = createLabWorld(cluster);
  const recreated: string[] = [];
  const findStored = (id: string): KubeObject | undefined => indexObjects(cluster.state).get(id);
  for (const { mine: object } of ofType(all, 'object'))
    if (object) runKubectl(world, 'delete --wait=false --grace-period=1', toManifest(object));
  for (const { subject, reference: release } of ofType(all, 'release')) {
    if (!release) {
      openShell(cluster)(formatUninstall(subject));
      continue;
    }
    for (const record of listReleaseRecords(objectsOf(mine), subject)) runKubectl(world, 'delete', record);
    for (const record of listReleaseRecords(objectsOf(reference), subject))
      runKubectl(world, 'create', toManifest(toWritten(record)));
  }
  const changes = ofType(all, 'object', 'field').sort((a, b) => creationOrderOf(a) - creationOrderOf(b));
  for (const [id, group] of groupBy(changes, ({ subject }) => subject)) {
    const created = ofType(group, 'object')[0]?.reference;
    const stored = group[0]?.type === 'field' ? findStored(id) : undefined;
    if (created) runKubectl(world, 'create', toManifest(created));
    else if (
      stored &&
      changeObject(cluster, stored, toManifest(applyValues(toWritten(objectsOf(mine).get(id)), group)))
    )
      recreated.push(id);
  }
  for (const renewal of ofType(all, 'pods')) {
    const stored = findStored(renewal.subject);
    if (stored) (isRescale(renewal) ? rescale : renewPods)(cluster, stored);
  }
  return recreated;
}

export function applyDifferences(
  mine: ClusterState,
  reference: ClusterState,
  differences: readonly Difference[],
): Trial {
  const cluster = forkCluster(mine);
  const onHosts = differences.filter(({ host }) => host !== undefined);
  for (const [host = '', group] of groupBy(onHosts, ({ host }) => host)) changeHost(cluster, host, group);
  if (onHosts.some(({ subject }) => !/^\/home\/|\.(txt|log)$/.test(subject))) {
    const isStaticPod = onHosts.some(
      ({ type, subject }) => type !== 'bootstrap' && subject.startsWith('/etc/kubernetes/'),
    );
    cluster.advance(cluster.now + settleTimes[isStaticPod ? 'staticPod' : 'host']);
  }
  const inObjects = differences.filter(({ host }) => host === undefined);
  const recreated = changeObjects(cluster, mine, reference, inObjects);
  if (inObjects.length > 0 || differences.length === 0) cluster.advance(cluster.now + settleTimes.object);
  return { cluster, recreated };
}

export function listFailures(
  { lab, before }: Omit<DiagnosedTask, 'start'>,
  cluster: Cluster,
  checks = lab.checks,
): CheckResult[] {
  const files = givenFilesOf(lab);
  const { results } = scoreLab({ ...lab, checks }, cluster, before, (path) => files[path]);
  return results.filter(({ findings }) => findings.length > 0);
}

/** A trial's cluster no longer changes once it is graded, and several searches grade the same one. */
const verdicts = new WeakMap<Cluster, Map<CheckSpec, boolean>>();

/** Grades the quick checks first, and stops at the first failure. Checks that are likely to pass share their copies. */
export function passesChecks(
  task: DiagnosedTask,
  cluster: Cluster,
  checks: readonly CheckSpec[],
  isLikely = false,
): boolean {
  const slow = checks.filter((spec) => !isQuickCheck(spec));
  const groups = [checks.filter(isQuickCheck), ...(isLikely ? [slow] : [slow.slice(0, 1), slow.slice(1)])];
  const known = verdicts.get(cluster) ?? new Map<CheckSpec, boolean>();
  verdicts.set(cluster, known);
  if (checks.some((spec) => known.get(spec) === false)) return false;
  return groups.every((group) => {
    const open = group.filter((spec) => !known.has(spec));
    const failures = open.length > 0 ? listFailures(task, cluster, open) : [];
    for (const spec of open) known.set(spec, !failures.some(({ id }) => id === spec.id));
    return failures.length === 0;
  });
}
