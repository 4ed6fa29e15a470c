// State of the components view: the selected step, the selected component, and their explanation.
import {
  type Cluster,
  buildClusterDiagram,
  isComponentRunning,
  type ClusterComponent,
  listClusterComponents,
  type TraceStep,
  TraceStepCache,
  describeStepAction,
  describeStepActor,
  describeStepReason,
} from '#practice/trace/index.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { StepRow, ComponentsScene } from './drawing.ts';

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

export class ComponentsViewState {
  private readonly steps = new TraceStepCache();
  private seen: NumberedStep[] = [];
  /** Revision of the selected step; undefined while following the latest step. */
  private at: number | undefined;
  /** The component that the user selected explicitly. */
  private component: ClusterComponent | undefined;
  /** Whether to include minor bookkeeping steps. */
  showsAll = false;
  /** The commands that were run to stop or start a component, and their result. */
  private typed: readonly string[] = [];
  private line: { of: TraceStep; text: string } | undefined;

  constructor(
    private readonly cluster: () => Cluster,
    private readonly translations: Translations,
    /** Looks up the command that mentioned an object name, if the shell history is available. */
    private readonly command: (name: string) => string | undefined,
  ) {}

  get isLive(): boolean {
    return this.at === undefined;
  }

  private refresh(): void {
    this.seen = numberSteps(this.steps.of(this.cluster()).filter(({ isMinor }) => this.showsAll || !isMinor));
  }

  private get index(): number {
    const found = this.seen.findLastIndex(({ step }) => this.at !== undefined && step.revision <= this.at);
    return found < 0 ? this.seen.length - 1 : found;
  }

  get current(): TraceStep | undefined {
    return this.seen[this.index]?.step;
  }

  /** The component that the `s` key stops or starts. */
  get chosen(): ClusterComponent {
    const part = this.current?.actor.component;
    return this.component ?? (part === undefined || part === 'you' || part === 'containers' ? 'kube-apiserver' : part);
  }

  move(by: number): void {
    const next = this.seen[Math.max(0, Math.min(this.seen.length - 1, this.index + by))];
    this.at = next === this.seen.at(-1) && by > 0 ? undefined : next?.step.revision;
    this.component = undefined;
    this.typed = [];
  }

  live(): void {
    this.at = undefined;
    this.component = undefined;
  }

  choose(by: 1 | -1): void {
    const all = listClusterComponents(this.cluster());
    this.component = all[(all.indexOf(this.chosen) + by + all.length) % all.length];
    this.typed = [];
  }

  /** Keeps the component selected and shows its commands until the user moves the selection. */
  stay(typed: readonly string[]): void {
    this.component = this.chosen;
    this.at = undefined;
    this.typed = typed;
  }

  get position(): string {
    const { translations, seen, index } = this;
    const now = seen[index];
    if (!now) return translations.format('parts.live');
    const count = seen.filter(({ startedBy }) => startedBy === now.startedBy).length;
    return `${translations.format('parts.step', { number: now.number, count })}${this.isLive ? `, ${translations.format('parts.live')}` : ''}`;
  }

  private describe(): string[] {
    const { translations, chosen, current } = this;
    const name = chosen.replace(/\/.*/, '');
    if (!isComponentRunning(this.cluster(), chosen)) return [translations.format(`parts.off.${name}`), ...this.typed];
    if (this.component !== undefined) return [translations.format(`parts.is.${name}`), ...this.typed];
    return [current ? describeStepReason(current, translations) : translations.format('parts.nothing')];
  }

  private startedBy(now: NumberedStep | undefined): string {
    if (!now) return '';
    const { startedBy } = now;
    if (this.line?.of !== startedBy) {
      const command =
        startedBy.actor.component === 'you' ? this.command(startedBy.change.object.metadata.name) : undefined;
      this.line = {
        of: startedBy,
        text: command
          ? `$ ${command}`
          : `${describeStepActor(startedBy, this.translations)}: ${describeStepAction(startedBy, this.translations)}`,
      };
    }
    return this.line.text;
  }

  scene(): ComponentsScene {
    this.refresh();
    const { translations, index, seen } = this;
    const now = seen[index];
    const past = seen.slice(0, index + 1).map(({ step }) => step);
    const rows = seen.map(({ step, number, startedBy }, i): StepRow => {
      const later = formatOffset(step.write.at - startedBy.write.at);
      return {
        number,
        revision: step.revision,
        actor: describeStepActor(step, translations),
        action: describeStepAction(step, translations),
        later,
        isChosen: i === index,
      };
    });
    return {
      diagram: buildClusterDiagram(this.cluster(), past, translations),
      chosen: this.component,
      startedBy: this.startedBy(now),
      rows,
      explanation: this.describe(),
    };
  }
}
