// Makes edits on a copy of the user's cluster, through the API and with restarts, and grades the copy.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { Json } from '#lib/json.ts';
import { updateYamlText } from '#lib/yaml/yamlEdit.ts';
import { emptyFilter } from '#linux/host/filterRules.ts';
import { fileAt, openMarkOf, removeFile } from '#linux/host/index.ts';
import { scoreFindings } from '../labs/grade.ts';
import { type CheckResult, givenFilesOf, type LabCluster } from '../labs/index.ts';
import { scoreLab } from '../runner/score.ts';
import { createLabWorld } from '../runner/world.ts';
import { writePatchedText } from '../walkthrough/patchedText.ts';
import { namespaceFlag } from '../why/steps.ts';
import { listResetCommands } from './compare/bootstrap.ts';
import { type Difference, isPart, type PartDifference } from './compare/difference.ts';
import {
  editStored,
  indexObjects,
  listReleaseRecords,
  parseObjectId,
  toManifest,
  toWritten,
} from './compare/objects.ts';
import { applyLines, applyValues, subtract } from './compare/values.ts';
import { findFile, findHost, parseDocument } from './files.ts';
import { forkCluster, openShell } from './scripts.ts';
import type { DiagnosedTask } from './types.ts';

export interface Trial {
  cluster: Cluster;
  /** The IDs of the objects that had to be recreated, because a field is immutable. */
  recreated: readonly string[];
}

/** How long a change may take to have its effect, in milliseconds. */
const settleTimes = { object: 10_000, host: 15_000, staticPod: 60_000, deletion: 40_000 };

/** Returns the control plane components that read this configuration file, which they do only when they start. */
export function listStaticReaders(state: ClusterState, edit: Difference): string[] {
  const { host, subject } = edit;
  if (!isPart(edit) || !/\.ya?ml$/.test(subject)) return [];
  return ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].filter((name) =>
    findFile(state, { host, subject: `/etc/kubernetes/manifests/${name}.yaml` })?.text.includes(`=${subject}\n`),
  );
}

/** Returns the text of a file after these edits. */
export function editText(text: string, edits: readonly PartDifference[]): string {
  const [first] = edits;
  if (!first?.path.length)
    return applyLines(
      text,
      edits.filter((each) => each.type === 'lines'),
    );
  const document = applyValues(parseDocument(first.subject, text), edits);
  return updateYamlText(text, document) ?? writePatchedText(text, document, '');
}

function changeHost(cluster: Cluster, name: string, edits: readonly Difference[]): void {
  const host = findHost(cluster.state, name);
  if (!host) return;

  for (const [path, parts] of Map.groupBy(edits.filter(isPart), ({ subject }) => subject)) {
    const file = fileAt(host, path);
    if (file) host.files[path] = { ...file, text: editText(file.text, parts), at: cluster.now };
  }

  for (const { subject, reference } of edits.filter((each) => each.type === 'file'))
    if (reference) host.files[subject] = { ...reference, ...openMarkOf(host, subject), at: cluster.now };
    else removeFile(host, subject);

  for (const { subject, reference } of edits.filter((each) => each.type === 'package'))
    if (reference) host.packages = { ...host.packages, [subject]: reference };
    else delete host.packages?.[subject];

  for (const edit of edits.filter((each) => each.type === 'kernel'))
    if (host.kernel) host.kernel = applyValues({ filter: emptyFilter(), ...host.kernel }, [{ ...edit, type: 'field' }]);
  cluster.touch(name);

  const world = createLabWorld(cluster);
  for (const edit of edits.filter((each) => each.type === 'bootstrap'))
    listResetCommands(cluster.state, edit).forEach(openShell(cluster));
  for (const reader of new Set(edits.flatMap((each) => listStaticReaders(cluster.state, each))))
    world.shell(name, `crictl stop $(crictl ps -q --name ${reader})`);
  for (const edit of edits.filter((each) => each.type === 'unit' || each.type === 'restart')) {
    const verb = edit.type === 'unit' && !edit.reference ? 'stop' : 'restart';
    world.shell(name, `systemctl daemon-reload; systemctl ${verb} ${edit.subject}`);
  }
}

const runKubectl = (world: LabCluster, args: string, object: KubeObject): { status: number; stderr: string } =>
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

/** Stops or recreates the users of the object too, and frees the volume of a PVC. Without `manifest`, it stays deleted. */
function recreate(cluster: Cluster, stored: KubeObject, manifest: KubeObject | undefined): void {
  const world = createLabWorld(cluster);
  const all = listUsers(cluster.state, stored);
  const scaled = all.filter(isScalable);
  const users = all.filter((each) => !isScalable(each));
  for (const workload of scaled) runKubectl(world, 'scale --replicas=0', workload);
  for (const object of [...users, stored]) runKubectl(world, 'delete --grace-period=1 --wait=false', object);

  const uids = [...users, stored].map(({ metadata }) => metadata.uid);
  const remains = (): boolean => listStoredObjects(cluster.state).some(({ metadata }) => uids.includes(metadata.uid));
  for (const end = cluster.now + settleTimes.deletion; remains() && cluster.now < end;)
    cluster.advance(cluster.now + 2000);
  for (const { spec } of [...users, stored].filter(
    (each) => each.kind === 'PersistentVolumeClaim' && each.spec.volumeName,
  ))
    world.kubectl(['patch', 'pv', spec.volumeName, '-p', '{"spec":{"claimRef":null}}'], {});

  for (const object of [...(manifest ? [manifest] : []), ...users.toReversed().map(toWritten)])
    runKubectl(world, 'create', object);
  for (const workload of scaled) runKubectl(world, `scale --replicas=${workload.spec.replicas}`, workload);
}

/** The resources of a Pod's containers can be changed only through a subresource, which ignores all other edits. */
export const listResizes = ({ kind }: KubeObject, edits: readonly PartDifference[]): PartDifference[] =>
  edits.filter(({ path }) => kind === 'Pod' && path[1] === 'containers' && path[3] === 'resources');

/** Returns whether the object had to be recreated. */
function changeObject(cluster: Cluster, id: string, edits: readonly PartDifference[]): boolean {
  const stored = edits.length > 0 && indexObjects(cluster.state).get(id);
  if (!stored) return false;

  const world = createLabWorld(cluster);
  const resizes = listResizes(stored, edits);
  if (resizes.length > 0 && runKubectl(world, 'replace --subresource=resize', editStored(stored, resizes)).status === 0)
    return changeObject(cluster, id, subtract(edits, resizes));

  const { status, stderr } = runKubectl(world, 'replace', editStored(stored, edits));
  if (status === 0 || !/immutable|Forbidden: |may not|cannot change/.test(stderr)) return false;
  const manifest = toManifest(applyValues(toWritten(stored), edits));
  // An invalid object would only be deleted, and the edit would get the credit for that.
  if (/ is invalid(?!.*already allocated)/s.test(runKubectl(world, 'create --dry-run=server', manifest).stderr))
    return false;
  recreate(cluster, stored, manifest);
  return true;
}

export const formatPodSelector = ({ spec }: KubeObject): string =>
  Object.entries(spec.selector?.matchLabels ?? {})
    .map((label) => label.join('='))
    .join();

function renewPods(cluster: Cluster, stored: KubeObject): void {
  const { kind, metadata } = stored;
  const world = createLabWorld(cluster);
  const selector = formatPodSelector(stored);
  // kubectl refuses a second restart within the same second.
  cluster.advance(cluster.now + 1000);
  if (kind === 'Pod' || kind === 'Job') recreate(cluster, stored, toWritten(stored));
  else if (kind === 'Deployment') runKubectl(world, 'rollout restart', stored);
  else if (selector.length > 0)
    world.kubectl(['delete', 'pods', '-n', metadata.namespace ?? '', '-l', selector, '--wait=false'], {});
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
export function creationOrderOf({ subject }: Difference): number {
  const { kind } = parseObjectId(subject);
  if (/^(Namespace|CustomResourceDefinition)$/.test(kind)) return 0;
  return /^(Pod|Deployment|StatefulSet|DaemonSet|Job)$/.test(kind) ? 3 : kind === 'PersistentVolumeClaim' ? 2 : 1;
}

function changeObjects(cluster: Cluster, edits: readonly Difference[]): string[] {
  const world = createLabWorld(cluster);
  const recreated: string[] = [];
  for (const { mine } of edits.filter((each) => each.type === 'object'))
    if (mine) runKubectl(world, 'delete --wait=false --grace-period=1', toManifest(mine));
  for (const { subject, reference, records } of edits.filter((each) => each.type === 'release')) {
    if (!reference) openShell(cluster)(formatUninstall(subject));
    for (const record of listReleaseRecords(indexObjects(cluster.state), subject)) runKubectl(world, 'delete', record);
    for (const record of records) runKubectl(world, 'create', toManifest(toWritten(record)));
  }

  const sorted = edits.toSorted((a, b) => creationOrderOf(a) - creationOrderOf(b));
  for (const [id, group] of Map.groupBy(sorted, ({ subject }) => subject)) {
    const created = group.find((each) => each.type === 'object')?.reference;
    if (created) runKubectl(world, 'create', toManifest(created));
    else if (changeObject(cluster, id, group.filter(isPart))) recreated.push(id);
  }

  for (const { subject, method } of edits.filter((each) => each.type === 'restart')) {
    const stored = indexObjects(cluster.state).get(subject);
    if (stored && method === 'recreate') recreate(cluster, stored, toManifest(toWritten(stored)));
    else if (stored) (method === 'rescale' ? rescale : renewPods)(cluster, stored);
  }

  return recreated;
}

export function applyEdits(mine: ClusterState, differences: readonly Difference[]): Trial {
  const cluster = forkCluster(mine);
  const onHosts = differences.filter(({ host }) => host !== undefined);
  for (const [host = '', group] of Map.groupBy(onHosts, ({ host }) => host)) changeHost(cluster, host, group);
  if (onHosts.some(({ subject }) => !/^\/home\/|\.(txt|log)$/.test(subject))) {
    const isStaticPod = onHosts.some(
      ({ type, subject }) => type !== 'bootstrap' && subject.startsWith('/etc/kubernetes/'),
    );
    cluster.advance(cluster.now + settleTimes[isStaticPod ? 'staticPod' : 'host']);
  }

  const inObjects = differences.filter(({ host }) => host === undefined);
  const recreated = changeObjects(cluster, inObjects);
  if (inObjects.length > 0) cluster.advance(cluster.now + settleTimes.object);
  return { cluster, recreated };
}

const isAccepted = (cluster: Cluster, object: KubeObject): boolean =>
  runKubectl(createLabWorld(cluster), 'replace', object).status === 0;

/** Like `applyEdits`, but does not let the API server refuse or postpone the change of a PVC that is in use. */
export function forceEdits(state: ClusterState, edits: readonly Difference[]): Cluster {
  const isOfClaim = (edit: Difference): boolean =>
    edit.subject.startsWith('PersistentVolumeClaim/') &&
    (isPart(edit) ? edit.path[0] === 'spec' : edit.type === 'object' && !edit.reference);
  const ofClaims = edits.filter(isOfClaim);
  const { cluster } = applyEdits(state, subtract(edits, ofClaims));

  for (const [id, group] of Map.groupBy(ofClaims, ({ subject }) => subject)) {
    const stored = indexObjects(cluster.state).get(id);
    const parts = group.filter(isPart);
    if (!stored || (parts.length > 0 && isAccepted(cluster, editStored(stored, parts)))) continue;
    recreate(cluster, stored, parts.length > 0 ? applyValues(toWritten(stored), parts) : undefined);
  }
  return cluster;
}

export function listFailures(
  { lab, before }: Omit<DiagnosedTask, 'start'>,
  cluster: Cluster,
  checks = lab.checks,
): CheckResult[] {
  const files = givenFilesOf(lab);
  // Only the points depend on `reported`, whose tests are slow.
  const specs = lab.incident ? checks.map((spec) => ({ ...spec, reported: undefined })) : checks;
  const { results } = scoreLab({ ...lab, checks: specs }, cluster, before, (path) => files[path]);
  return results.filter(({ findings }) => findings.length > 0);
}

type CheckFindings = Pick<CheckResult, 'id' | 'findings'>;

const hasFinding = (results: readonly CheckFindings[], id: string, expected: string): boolean =>
  results.some((result) => result.id === id && result.findings.some((finding) => finding.expected === expected));

/** Whether a finding of `before` is gone, although its check may still fail. */
export const lacksFinding = (before: readonly CheckResult[], after: readonly CheckResult[]): boolean =>
  before.some(({ id, findings }) => findings.some(({ expected }) => !hasFinding(after, id, expected)));

export const sharesFinding = ({ id, findings }: CheckFindings, others: readonly CheckFindings[]): boolean =>
  findings.some(({ expected }) => hasFinding(others, id, expected));

/** An incident with several faults can earn points although the checks of all its symptoms fail. */
export const countPoints = (
  { lab, before }: DiagnosedTask,
  state: ClusterState,
  failures: readonly CheckResult[],
): number =>
  scoreFindings(lab, failures).points ||
  (lab.incident?.faults[1] ? scoreLab(lab, forkCluster(state), before, () => undefined).points : 0);

/** A saved result does not say what its check has read, so that check is graded again. */
export function withInputs(task: DiagnosedTask, state: ClusterState, results: readonly CheckResult[]): CheckResult[] {
  const checks = task.lab.checks.filter(({ id }) => results.some((result) => result.id === id && !result.inputs));
  const graded = checks.length > 0 && !task.lab.incident ? listFailures(task, forkCluster(state), checks) : [];
  return results.map((result) => ({ ...graded.find(({ id }) => id === result.id), ...result }));
}
