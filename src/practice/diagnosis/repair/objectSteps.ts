// Drafts the commands with which a user changes, recreates or restarts an object.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { parseYaml, toYaml } from '#lib/yaml/yaml.ts';
import { candidateHome } from '../../runner/userFiles.ts';
import { writePatchedText } from '../../walkthrough/patchedText.ts';
import { kubectlCommand, namespaceFlag, resourceArgument } from '../../why/steps.ts';
import { keyOf, type PartDifference, type Restart } from '../compare/difference.ts';
import { editStored, indexObjects, objectsOf, toManifest, toWritten } from '../compare/objects.ts';
import { applyValues, subtract } from '../compare/values.ts';
import { phrase } from '../phrases.ts';
import { formatPodSelector, isScalable, listResizes, listUsers } from '../trial.ts';
import { type Draft, type DraftStep, waitFor } from '../typing.ts';

/** Returns the name of a file that the user does not have yet. */
function nameFile(state: ClusterState, base: string): string {
  for (let count = 1; ; count++) {
    const name = `${base}${count > 1 ? `-${count}` : ''}.yaml`;
    if (!workHostOf(state).files[`${candidateHome}/${name}`]) return name;
  }
}

/** Leaves out the empty maps that the comparison adds. */
export const formatManifest = (object: KubeObject): string =>
  toYaml(toManifest(object)).replace(/^ *(labels|annotations): \{\}\n/gm, '');

export const sendManifest = (object: KubeObject, verb: string): Draft => [
  (state) => {
    const file = nameFile(state, resourceArgument(object.kind));
    return [
      { command: `vim ${file}`, change: () => formatManifest(object) },
      { command: `kubectl ${verb} -f ${file}` },
    ];
  },
];

/** The cluster derives these fields from those that are edited, so a new object must not keep them. */
const derivedFields: Readonly<Record<string, readonly string[]>> = {
  clusterIP: ['clusterIPs'],
  priorityClassName: ['priority', 'preemptionPolicy'],
  nodeSelector: ['nodeName'],
  affinity: ['nodeName'],
};

/** Makes the edits in the YAML that kubectl has printed. */
function editYaml(text: string, edits: readonly PartDifference[]): string {
  const object = editStored(parseYaml(text), edits);
  for (const [field, derived] of Object.entries(derivedFields))
    if (edits.some(({ path }) => path[1] === field)) for (const key of derived) delete object.spec?.[key];
  const modes = edits.filter((edit) => /^(defaultMode|mode)$/.test(keyOf(edit)) && typeof edit.reference === 'number');
  const spellings = modes.map((edit) => `${keyOf(edit)}: 0${Number(edit.reference).toString(8)}`);
  return writePatchedText(text, object, spellings.join('\n'));
}

export function editObject(stored: KubeObject, edits: readonly PartDifference[]): Draft {
  const edit = (parts: readonly PartDifference[], flag?: string): DraftStep[] =>
    parts.length > 0
      ? [{ command: kubectlCommand('edit', stored, flag), change: (text) => editYaml(text, parts) }]
      : [];
  const resizes = listResizes(stored, edits);
  return [...edit(resizes, '--subresource=resize'), ...edit(subtract(edits, resizes))];
}

/** Sends the whole object. Unlike a patch, this can tell the TCP and UDP entries of one port number apart. */
export function replaceObject(
  state: ClusterState,
  stored: KubeObject,
  edits: readonly PartDifference[],
  verb = 'replace',
): DraftStep[] {
  const file = nameFile(state, 'fixed');
  return [
    { command: kubectlCommand('get', stored, `-o yaml > ${file}`) },
    { command: `vim ${file}`, change: (text) => editYaml(text, edits) },
    { command: `kubectl ${verb} -f ${file}` },
  ];
}

const scale = (workload: KubeObject, replicas: number): DraftStep => ({
  command: kubectlCommand('scale', workload, `--replicas=${replicas}`),
});

/** `kubectl replace --force` would wait for the users of a volume, and a saved manifest would keep its binding. */
function recreateStorage(state: ClusterState, stored: KubeObject, fixed: KubeObject): Draft {
  const all = listUsers(state, stored);
  const claims = all.filter(({ kind }) => kind === 'PersistentVolumeClaim');
  const scaled = all.filter(isScalable);
  const users = all.filter((each) => !isScalable(each) && !claims.includes(each));
  const names =
    users.map(({ kind, metadata }) => `${resourceArgument(kind)}/${quoteWord(metadata.name)}`).join(' ') +
    namespaceFlag(users[0]?.metadata.namespace);
  const ifUsed = (...commands: string[]): DraftStep[] =>
    users.length > 0 ? commands.map((command) => ({ command })) : [];
  const volume =
    stored.status?.phase === 'Bound' && objectsOf(state).get(`PersistentVolume//${stored.spec.volumeName}`);
  const file = nameFile(state, 'users');
  return [
    ...scaled.map((each) => scale(each, 0)),
    ...ifUsed(`kubectl get ${names} -o yaml > ${file}`, `kubectl delete ${names}`),
    ...[...claims, stored].map((each) => ({ command: kubectlCommand('delete', each) })),
    ...(volume ? [{ command: kubectlCommand('patch', volume, `-p '{"spec":{"claimRef":null}}'`) }] : []),
    ...[fixed, ...claims.map(toWritten)].flatMap((each) => sendManifest(each, 'create')),
    ...ifUsed(`kubectl create -f ${file}`),
    ...scaled.map((each) => scale(each, each.spec.replicas)),
  ];
}

/** With `isRewritten`, the user writes a new manifest instead of editing the one that kubectl prints. */
export function recreateObject(
  state: ClusterState,
  stored: KubeObject,
  edits: readonly PartDifference[],
  isRewritten: boolean,
): Draft {
  const reason = { text: phrase('repair.immutable') };
  const fixed = applyValues(toWritten(stored), edits);
  if (stored.status?.phase === 'Bound' || listUsers(state, stored).length > 0)
    return [reason, ...recreateStorage(state, stored, fixed)];
  if (isRewritten) return [reason, ...sendManifest(fixed, 'replace --force')];
  return replaceObject(state, stored, edits, 'replace --force').map((step, i) =>
    i === 0 ? { ...reason, ...step } : step,
  );
}

export function restartPods(stored: KubeObject, { method, subject }: Restart): Draft {
  const { kind, metadata } = stored;
  if (method === 'rescale')
    return [
      (state) => [
        { text: phrase('repair.rescale'), ...scale(stored, 0) },
        waitFor(40),
        scale(stored, indexObjects(state).get(subject)?.spec.replicas),
      ],
    ];
  if (kind === 'Job') return sendManifest(toWritten(stored), 'replace --force');
  if (kind === 'Pod' || method === 'recreate')
    return [{ command: kubectlCommand('get', stored, '-o yaml | kubectl replace --force -f -') }];
  if (kind === 'Deployment') return [{ command: kubectlCommand('rollout restart', stored) }];
  return [{ command: `kubectl delete pods${namespaceFlag(metadata.namespace)} -l ${formatPodSelector(stored)}` }];
}
