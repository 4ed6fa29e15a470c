// Finds the manifests that the user has saved but not applied, by applying them to a copy and grading the result.

import { allMachines } from '#cluster/state.ts';
import { builtInResources } from '#kubernetes/apis/resources.ts';
import type { FileAccess } from '#lib/effects.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { slipSentence } from '../../labs/slips.ts';
import { namespaceFlag } from '../../why/steps.ts';
import { findLastChange, toPlace } from '../blame/writers.ts';
import { isRestart, isSameSubject, type Place } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { objectsOf } from '../compare/objects.ts';
import { subtract } from '../compare/values.ts';
import { isOwnedByHelm } from '../damage.ts';
import { findFile, parseDocuments, shortenPath } from '../files.ts';
import { type GradedState, listReadObjects, readsField } from '../inputs.ts';
import { locateSlip } from '../ownSteps.ts';
import { asCode, phrase } from '../phrases.ts';
import { quotePath, runOnHost } from '../repair/hostSteps.ts';
import { createTypist } from '../repair/index.ts';
import { leadsToSolution } from '../repair/retry.ts';
import { forkCluster, openShell, type ScriptRun } from '../scripts.ts';
import { nameSubject } from '../text/places.ts';
import { describeState } from '../text/states.ts';
import type { DiagnosedTask, Work, WorkStep } from '../types.ts';
import type { Verifier } from '../verifier.ts';
import type { Statement } from './statement.ts';

interface UnappliedFile extends Place {
  /** The step that saved it. Undefined if the user's own shell or editor did. */
  writer: WorkStep | undefined;
  objects: Json[];
}

const maxFiles = 3;

const contentOf = (object: Json): Json => ({
  ...object,
  status: 0,
  metadata: [object.metadata.labels, object.metadata.annotations],
});

function readUnappliedFile({ start }: DiagnosedTask, work: Work, file: Place, text: string): UnappliedFile | undefined {
  const documents = parseDocuments(text).flatMap((each: Json) => each.items ?? each);
  const isExport = (object: Json): boolean =>
    [...objectsOf(work.state).values(), ...objectsOf(start).values()].some(
      (each) => each.metadata.uid === object.metadata.uid && deepEqual(contentOf(each), contentOf(object)),
    );
  const objects = documents.filter((each) => each?.metadata?.name && !each.metadata.ownerReferences && !isExport(each));
  if (objects.length === 0) return undefined;

  const isFile = (access: FileAccess): boolean => isSameSubject(toPlace(work.state, access), file);
  const saved = findLastChange(work, (state) => findFile(state, file)?.text);
  const next = saved ? work.steps.indexOf(saved) + 1 : 0;
  const writer = saved?.effects?.filesWritten.some(isFile) ? saved : undefined;

  // An export from before the user's change is a backup, and a failed attempt to apply a file has its own diagnosis.
  const isOutdatedBy = ({ effects }: WorkStep): boolean | undefined =>
    effects?.kubectl.some(({ isWrite, isDryRun, options }) => isWrite && !(isDryRun && options.includes('output'))) &&
    (effects.filesRead.some(isFile) ||
      effects.writes.some(({ kind, name }) =>
        objects.some((each) => each.kind === kind && each.metadata.name === name),
      ));
  return work.steps.slice(writer ? next - 1 : next).some(isOutdatedBy) ? undefined : { ...file, writer, objects };
}

/** Returns the gentlest commands that succeed. An export can be stale, and an edited field can be immutable. */
function findApplyCommands({ task, state, results }: GradedState, file: UnappliedFile): string[] {
  const [{ kind, metadata }] = file.objects;
  const namespace =
    listReadObjects(results).find((each) => each.kind === kind && each.namespace)?.namespace ?? task.lab.namespace;
  const isPlaced = metadata.namespace || builtInResources.some((each) => each.kind === kind && !each.namespaced);
  const source = `-f ${quotePath(state, file)}${isPlaced ? '' : namespaceFlag(namespace)}`;
  const apply = `kubectl apply ${source}`;
  const refresh = `sed -i /resourceVersion:/d ${quotePath(state, file)}`;
  const ways = [[apply], [refresh, apply], [`kubectl replace --force ${source}`]].map((lines) =>
    lines.flatMap((line) => runOnHost(state, file, line).command ?? []),
  );
  return ways.find((lines) => !openShell(forkCluster(state))(lines.join(' && ')).hasFailed) ?? [];
}

const defines = ({ objects }: UnappliedFile, id: string): boolean =>
  objects.some(({ kind, metadata }) => id.startsWith(`${kind}/`) && id.endsWith(`/${metadata.name}`));

/** Helm refuses to install a release whose objects kubectl has created. */
const isHelmPreview = (file: UnappliedFile, { state }: ScriptRun): boolean =>
  [...objectsOf(state).keys()].some((id) => defines(file, id) && isOwnedByHelm(state, id));

export function explainUnapplied(
  verifier: Verifier,
  work: Work,
  solution?: ScriptRun,
  isQuick = false,
): Statement | undefined {
  const { task, state, results } = verifier;
  // Without a record, a file cannot be told from a backup.
  if (task.lab.steps) return undefined;

  const positionOf = ({ writer }: UnappliedFile): number => (writer ? work.steps.indexOf(writer) : -1);
  let files = allMachines(state)
    .flatMap(({ name: host, files: all }) =>
      Object.entries(all).map(([subject, { text }]) => ({ host, subject, text })),
    )
    .filter(
      (file) => /^\/(home|root|tmp|opt|srv)\//.test(file.subject) && file.text !== findFile(task.start, file)?.text,
    )
    .flatMap((file) => readUnappliedFile(task, work, file, file.text) ?? [])
    .filter((file) => !solution || !isHelmPreview(file, solution))
    .sort((a, b) => positionOf(a) - positionOf(b))
    .slice(-maxFiles)
    .map((file) => ({ ...file, lines: findApplyCommands(verifier, file) }))
    .filter(({ lines }) => lines.length > 0);
  const prove = (lines: string[]) => (lines.length > 0 ? verifier.proveGain([], lines) : undefined);
  let proof = prove(files.flatMap(({ lines }) => lines));
  for (const file of files) {
    const smaller = prove(subtract(files, [file]).flatMap(({ lines }) => lines));
    if (smaller && smaller.remaining <= (proof ?? smaller).remaining)
      [proof, files] = [smaller, subtract(files, [file])];
  }

  const [first] = files;
  if (!proof || !first) return undefined;

  const { lines, remaining } = proof;
  const applied = proof.trial.cluster.state;
  const edits = listStateDifferences(task, state, applied).filter(
    (edit) => !isRestart(edit) && defines(first, edit.subject),
  );
  const edit = edits.find((each) => readsField(results, each)) ?? edits[0];

  // A draft can gain a check, and yet create something that cannot be corrected.
  if (!edit || (remaining > 0 && !isQuick && solution && !leadsToSolution(task, { ...work, state: applied }, solution)))
    return undefined;
  const file = asCode(shortenPath(state, first));
  return {
    kind: 'unfinished',
    key: `unapplied ${first.subject}`,
    subjects: [edit.subject],
    where: nameSubject(verifier, edit, true),
    what: [
      phrase('verdict.none', { state: describeState(verifier, edit) }),
      phrase(edit.type === 'object' ? 'origin.onlyDefined' : 'origin.unapplied', { file }),
    ],
    slip: {
      kind: 'unapplied',
      sentence: slipSentence('notApplied', { file }),
      ...locateSlip(work, first.writer),
      check: undefined,
    },
    gain: verifier.measureGain(proof),
    correction: { lines },
    typeRepair: () => createTypist(verifier).proveTyped(lines.map((command) => ({ command }))),
  };
}
