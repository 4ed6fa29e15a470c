// Drafts commands of a solution as the user would type them in the present state, with an editor instead of `sed`.

import type { ClusterState } from '#cluster/index.ts';
import { deriveWalkthrough } from '../../walkthrough/derive.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';
import type { WalkthroughAction } from '../../walkthrough/types.ts';
import { toPlace } from '../blame/writers.ts';
import { isSameSubject, type Place } from '../compare/difference.ts';
import { findFile } from '../files.ts';
import { forkCluster, type ScriptRun, type ScriptStep } from '../scripts.ts';
import { addPreparation, listActions, prepares } from '../search/preparation.ts';
import type { DiagnosedTask, RepairStep } from '../types.ts';
import { type Draft, waitFor } from '../typing.ts';
import { openEditor } from './hostSteps.ts';

/** A value that is copied from an output needs the command that prints it. */
function addSource({ steps }: ScriptRun, chosen: readonly ScriptStep[]): readonly ScriptStep[] {
  const first = chosen.find(({ line }) => /^\w+=/.test(line) && isReadOnly(line));
  const source = first && steps.slice(0, steps.indexOf(first)).findLast((step) => !step.loadBefore());
  return source && /\b(echo|printf) /.test(chosen.at(-1)?.line ?? '') ? [source, ...chosen] : chosen;
}

/**
 * Corrects the given manifests that the solution edits before these commands apply them. The user's own edit may have
 * failed or be wrong, and correcting the file later would not correct its objects.
 */
export function draftManifestEdits(
  task: DiagnosedTask,
  script: ScriptRun,
  state: ClusterState,
  chosen: readonly ScriptStep[],
): Draft {
  const places = listActions(task, script)
    .filter((step) => chosen.every(({ at }) => step.at < at) && prepares(step, chosen))
    .flatMap(({ effects }) => effects?.filesWritten ?? [])
    .map((file) => toPlace(state, file));
  return places
    .filter((place, i) => places.findIndex((other) => isSameSubject(place, other)) === i)
    .flatMap((place) => {
      const [own, wanted] = [state, chosen[0]?.loadBefore()].map((each) => each && findFile(each, place)?.text);
      return own && wanted && own !== wanted ? [openEditor(state, place, () => wanted)] : [];
    });
}

/** Converting a line runs it, which most lines do not need. */
const needsConversion = (line: string): boolean => /[$\n]|\b(patch|sed|sleep|printf)\b|2>&1/.test(line);

function toRepairStep(action: WalkthroughAction): RepairStep {
  if (action.kind === 'wait') return waitFor(action.seconds);
  const { command, edit, copied } = action;
  return { command, ...(edit && { edit }), ...(copied && { copied }) };
}

/** Whether the user already has the files that a command writes, as after `helm repo add`. */
function hasResultOf(state: ClusterState, { effects, after }: ScriptStep): boolean {
  const places = effects?.filesWritten.map((file) => toPlace(state, file)) ?? [];
  const isSame = (place: Place): boolean => {
    const text = findFile(after, place)?.text;
    return text !== undefined && findFile(state, place)?.text === text;
  };
  return places.length > 0 && places.every(isSame);
}

/** With `isVerbatim`, the commands are shown as the script has them. */
export function draftCommands(
  task: DiagnosedTask,
  script: ScriptRun,
  present: ClusterState,
  chosen: readonly ScriptStep[],
  isVerbatim: boolean,
): Draft {
  const isNeeded = (step: ScriptStep): boolean => isVerbatim || chosen.includes(step) || !hasResultOf(present, step);
  const steps = addPreparation(task, script, chosen).filter(isNeeded);
  if (isVerbatim || !steps.some(({ line }) => needsConversion(line)))
    return steps.map(({ line }) => ({ command: line }));
  const lab = {
    ...task.lab,
    solution: addSource(script, steps)
      .map(({ line }) => `${line}\n`)
      .join(''),
  };
  return [
    (state) => deriveWalkthrough(lab, forkCluster(state))?.steps.flatMap(({ actions }) => actions.map(toRepairStep)),
  ];
}
