// Computes what the components view shows for the selected step and component.

import type { Translations } from '#practice/i18n/index.ts';
import {
  buildClusterDiagram,
  type Cluster,
  type ClusterComponent,
  type ClusterDiagram,
  describeStepAction,
  describeStepActor,
  describeStepReason,
  isComponentRunning,
  type TraceStep,
  type TraceStepCache,
} from '#practice/live/trace/index.ts';

export interface StepRow {
  number: number;
  revision: number;
  actor: string;
  action: string;
  /** Time elapsed since the command that triggered the step. */
  later: string;
}

export interface ComponentsScene {
  diagram: ClusterDiagram;
  chosen: ClusterComponent | undefined;
  /** The command or action that triggered the steps. */
  startedBy: string;
  rows: readonly StepRow[];
  /** The position of the selected step in `rows`. */
  index: number;
  /** Paragraphs that explain the step, or the work that is blocked. */
  explanation: readonly string[];
}

/** A step, numbered from the command that triggered it. */
interface NumberedStep {
  step: TraceStep;
  number: number;
  startedBy: TraceStep;
}

const formatOffset = (milliseconds: number): string =>
  milliseconds === 0 ? '' : `+${(milliseconds / 1000).toFixed(1)} s`;

function numberSteps(steps: readonly TraceStep[]): NumberedStep[] {
  let startedBy: TraceStep | undefined;
  let number = 0;
  return steps.map((step) => {
    const isNew = startedBy === undefined || step.actor.component === 'you';
    if (isNew) startedBy = step;
    number = isNew ? 1 : number + 1;
    return { step, number, startedBy: startedBy as TraceStep };
  });
}

export interface TraceSelection {
  /** Revision of the selected step; undefined while following the latest step. */
  revision: number | undefined;
  /** The component that the user selected explicitly. */
  component: ClusterComponent | undefined;
  /** Whether to include minor bookkeeping steps. */
  showsAll: boolean;
  /** The commands that were run to stop or start a component, and their result. */
  typed: readonly string[];
}

export const liveSelection: TraceSelection = { revision: undefined, component: undefined, showsAll: false, typed: [] };

/** Selects the first step of the user's last command, if there is one. */
export function selectLastCommand(steps: readonly TraceStep[]): TraceSelection {
  const first = steps.findLast(({ actor, isMinor }) => actor.component === 'you' && !isMinor);
  return { ...liveSelection, revision: first?.revision };
}

function explain(cluster: Cluster, step: TraceStep | undefined, selection: TraceSelection, translations: Translations) {
  const { component, typed } = selection;
  const actor = step?.actor.component;
  const chosen =
    component ?? (actor === undefined || actor === 'you' || actor === 'containers' ? 'kube-apiserver' : actor);
  const isRunning = isComponentRunning(cluster, chosen);
  const explanation =
    isRunning && component === undefined
      ? [step ? describeStepReason(step, translations) : translations.format('parts.nothing')]
      : [translations.format(`parts.${isRunning ? 'is' : 'off'}.${chosen.replace(/\/.*/, '')}`), ...typed];
  return { chosen, isRunning, explanation };
}

export type TraceView = ReturnType<typeof viewTrace>;

/** In the result, `chosen` is the component that Space stops or starts. */
export function viewTrace(
  cluster: Cluster,
  cache: TraceStepCache,
  selection: TraceSelection,
  translations: Translations,
) {
  const { revision, component, showsAll } = selection;
  const steps = numberSteps(cache.of(cluster).filter(({ isMinor }) => showsAll || !isMinor));
  const found = steps.findLastIndex(({ step }) => revision !== undefined && step.revision <= revision);
  const index = found < 0 ? steps.length - 1 : found;
  const current = steps[index];
  const { chosen, isRunning, explanation } = explain(cluster, current?.step, selection, translations);
  const describe = (step: TraceStep): string =>
    `${describeStepActor(step, translations)}: ${describeStepAction(step, translations)}`;
  const scene: ComponentsScene = {
    diagram: buildClusterDiagram(
      cluster,
      steps.slice(0, index + 1).map(({ step }) => step),
      translations,
    ),
    chosen: component,
    startedBy: current ? describe(current.startedBy) : '',
    rows: steps.map(({ step, number, startedBy }) => ({
      number,
      revision: step.revision,
      actor: describeStepActor(step, translations),
      action: describeStepAction(step, translations),
      later: formatOffset(step.write.at - startedBy.write.at),
    })),
    index,
    explanation,
  };
  const count = steps.filter(({ startedBy }) => startedBy === current?.startedBy).length;
  const position = [
    ...(current ? [translations.format('parts.step', { number: current.number, count })] : []),
    ...(current && revision !== undefined ? [] : [translations.format('parts.live')]),
  ].join(', ');
  return { scene, position, chosen, isRunning, step: current?.step, startedBy: current?.startedBy };
}
