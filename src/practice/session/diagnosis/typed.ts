// Shows commands of a solution as the user would type them in the present state, with an editor instead of `sed`.
import type { ClusterState } from '#cluster/index.ts';
import { deriveWalkthrough } from '../walkthrough/derive.ts';
import type { WalkthroughAction } from '../walkthrough/types.ts';
import { isReadOnly, isWait } from './lines.ts';
import { phrase } from './phrases.ts';
import { forkCluster, type ScriptRun, type ScriptStep } from './scripts.ts';
import { isAction } from './steps.ts';
import type { DiagnosedTask, RepairStep } from './types.ts';

/** Adds the earlier commands that set the variables and write the files which these use, and the waits between them. */
function addPreparation(task: DiagnosedTask, { steps }: ScriptRun, chosen: readonly ScriptStep[]): ScriptStep[] {
  const needed = new Set(chosen);
  const isChosen = (step: ScriptStep): boolean => chosen.includes(step);
  const [start, end] = [steps.findIndex(isChosen), steps.findLastIndex(isChosen)];
  for (const [index, step] of [...steps.entries()].slice(0, Math.max(0, end)).reverse()) {
    if (needed.has(step) || !step.loadBefore()) continue;
    const later = steps.slice(index).flatMap((each) => (needed.has(each) ? [each.line] : []));
    const variable = /^(?:export )?(\w+)=/.exec(step.line)?.[1];
    const names = variable
      ? [`$${variable}`, `\${${variable}}`, `(${variable}`, ` ${variable} `, ` ${variable})`]
      : (step.line.match(/[\w-]+\.(ya?ml|json|sh|conf|txt|crt)\b/g) ?? []);
    const isUsed = isWait(step.line)
      ? index > start
      : /^(cd|helm repo) /.test(step.line) || names.some((name) => later.some((line) => line.includes(name)));
    if (isUsed && !isAction(task, step)) needed.add(step);
  }
  return steps.filter((step) => needed.has(step));
}

/** A value that is copied from an output needs the command that prints it. */
function addSource({ steps }: ScriptRun, chosen: readonly ScriptStep[]): readonly ScriptStep[] {
  const first = chosen.find(({ line }) => /^\w+=/.test(line) && isReadOnly(line));
  const source = first && steps.slice(0, steps.indexOf(first)).findLast((step) => !step.loadBefore());
  return source && chosen.at(-1)?.line.includes('echo ') ? [source, ...chosen] : chosen;
}

const isScripted = (line: string): boolean => /\bsed -i|<<|\bpatch .*--local|KUBE_EDITOR/.test(line);

/** Converting a line runs it, which most lines do not need. */
const needsConversion = (line: string): boolean =>
  isScripted(line) || /[$\n]|\b(patch|sed|sleep|printf)\b|2>&1/.test(line);

const toRepairStep = (action: WalkthroughAction): RepairStep =>
  action.kind === 'wait'
    ? { text: phrase('repair.wait', { seconds: action.seconds }) }
    : { command: action.command, ...(action.edit && { edit: action.edit }) };

/** `loadState` returns the state in which the commands start. The result is empty if they cannot be typed there. */
export function listTypedSteps(
  task: DiagnosedTask,
  loadState: () => ClusterState,
  reference: ScriptRun,
  chosen: readonly ScriptStep[],
): RepairStep[] {
  const lines = addSource(reference, addPreparation(task, reference, chosen)).map(({ line }) => line);
  if (!lines.some(needsConversion)) return lines.map((command) => ({ command }));
  const lab = { ...task.lab, solution: `${lines.join('\n')}\n` };
  const actions = deriveWalkthrough(lab, forkCluster(loadState()))?.steps.flatMap((step) => step.actions) ?? [];
  const typed = actions.map(toRepairStep);
  return typed.some(({ command = '', edit }) => isScripted(command) || edit?.length === 0) ? [] : typed;
}
