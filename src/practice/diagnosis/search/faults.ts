// Proposes the rest of the repair of an incident's fault, once the user has written to a place that the fault changed.
import type { ClusterState } from '#cluster/index.ts';
import type { PlannedFault } from '../../labs/index.ts';
import { type Difference, isModule, isRestart, isSameSubject, pathOf, signatureOf } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { baseNameOf, findHost } from '../files.ts';
import { recordReference, type ScriptRun, splitScript } from '../scripts.ts';
import type { DiagnosedTask } from '../types.ts';
import { splitWords } from '../words.ts';

export interface TouchedFault {
  fault: PlannedFault;
  /** The user's change of a place that the fault has changed. */
  change: Difference;
  /** What the fault's own repair would still change. */
  edits: Difference[];
  /** The run of all repairs. */
  script: ScriptRun;
}

/** Whether one field contains the other. Entries of lists may have moved. */
function isSameField(a: Difference, b: Difference): boolean {
  const [first = [], second = []] = [a, b].map((each) => pathOf(each).filter((key) => typeof key === 'string'));
  return isSameSubject(a, b) && first.slice(0, second.length).every((key, i) => key === second[i]);
}

/** `change` undoes the user's work, and `repair` is a part of the fault's repair, so both lead from or to the start. */
function touches(change: Difference, repair: Difference): boolean {
  if (change.type !== 'lines' || repair.type !== 'lines') return isSameField(change, repair);
  const keysOf = (lines: readonly string[]): unknown[] => lines.map((line) => splitWords(line)[0]);
  const isOnLine = change.reference.some((line) => repair.mine.includes(line));
  const hasKey = keysOf(change.mine).some((key) => key && keysOf(repair.reference).includes(key));
  return isSameField(change, repair) && (isOnLine || hasKey);
}

function findStatesAround({ steps }: ScriptRun, { repair }: PlannedFault): [ClusterState, ClusterState] | undefined {
  const lines = splitScript(repair);
  // Other parts of the solution can have some of the same lines, such as a wait.
  const start = steps.findIndex((_, i) => lines.every((line, j) => steps[i + j]?.line.trim() === line.trim()));
  const own = start < 0 ? [] : steps.slice(start, start + lines.length).filter(({ effects }) => effects);
  const before = own[0]?.loadBefore();
  const after = own.at(-1)?.after;
  return before && after && [before, after];
}

/** `changes` undo the user's work. A fault that they do not touch is never a part of the result. */
export function listTouchedFaults(
  task: DiagnosedTask,
  state: ClusterState,
  changes: readonly Difference[],
): TouchedFault[] {
  const isNamed = ({ inject, repair }: PlannedFault): boolean =>
    changes.some(({ subject }) => JSON.stringify([inject, repair]).includes(baseNameOf(subject)));
  const faults = task.lab.incident?.faults.filter(isNamed) ?? [];
  if (faults.length === 0) return [];
  const script = recordReference(task, task.lab.solution);
  return faults.flatMap((fault) => {
    const [broken, repaired] = findStatesAround(script, fault) ?? [];
    if (!broken || !repaired) return [];
    // The restarts of earlier repairs are differences too.
    const isOwnRestart = ({ host, subject }: Difference): boolean =>
      findHost(broken, host)?.units[subject]?.since !== findHost(repaired, host)?.units[subject]?.since;
    const repairs = listStateDifferences(task, broken, repaired).filter(
      (each) => !isRestart(each) || isOwnRestart(each),
    );
    const touching = changes.filter((each) => repairs.some((repair) => !isRestart(repair) && touches(each, repair)));
    // A kernel module brings its own parameters.
    const change = touching.find(isModule) ?? touching[0];
    const edits = listStateDifferences(task, state, repaired).filter((edit) =>
      repairs.some((repair) => isSameField(edit, repair)),
    );
    return change && edits.length > 0 ? { fault, change, edits, script } : [];
  });
}

/** Whether the solution leaves the user's value in this place too. */
export function matchesSolution(task: DiagnosedTask, state: ClusterState, change: Difference): boolean {
  const solved = task.lab.incident && recordReference(task, task.lab.solution).state;
  return solved !== undefined && !listStateDifferences(task, state, solved).some((each) => isSameField(each, change));
}

/**
 * Keeps the changes at places on which the start and the solution agree, so that no undo brings back a fault's own value.
 * A deleted object or file is restored as the solution leaves it.
 */
export function selectNeedless(task: DiagnosedTask, state: ClusterState, changes: readonly Difference[]): Difference[] {
  if (!task.lab.incident || changes.length === 0) return [];

  const signatures = changes.map(signatureOf);
  const solved = recordReference(task, task.lab.solution).state;
  return listStateDifferences(task, state, solved).filter((each) => signatures.includes(signatureOf(each)));
}
