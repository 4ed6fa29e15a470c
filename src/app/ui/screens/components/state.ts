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
  began: TraceStep;
}

const formatOffset = (milliseconds: number): string =>
  milliseconds === 0 ? '' : `+${(milliseconds / 1000).toFixed(1)} s`;

function numberSteps(steps: readonly TraceStep[]): NumberedStep[] {
  let began: TraceStep | undefined;
  let number = 0;
  return steps.map((step) => {
    const isNew = began === undefined || step.who.part === 'you';
    if (isNew) began = step;
    number = isNew ? 1 : number + 1;
    return { step, number, began: began as TraceStep };
  });
}

export class ComponentsViewState {
  private readonly steps = new TraceStepCache();
  private seen: NumberedStep[] = [];
  /** Revision of the selected step; undefined while following the latest step. */
  private at: number | undefined;
  /** The component that the user selected explicitly. */
  private station: ClusterComponent | undefined;
  /** Whether to include minor bookkeeping steps. */
  showsAll = false;
  /** The commands that were run to stop or start a component, and their result. */
  private typed: readonly string[] = [];
  private line: { of: TraceStep; text: string } | undefined;

  constructor(
    private readonly cluster: () => Cluster,
    private readonly words: Translations,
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
    const found =
      this.at === undefined ? -1 : this.seen.findLastIndex(({ step }) => step.revision <= (this.at as number));
    return found < 0 ? this.seen.length - 1 : found;
  }

  get current(): TraceStep | undefined {
    return this.seen[this.index]?.step;
  }

  /** The component that the `s` key stops or starts. */
  get chosen(): ClusterComponent {
    const part = this.current?.who.part;
    return this.station ?? (part === undefined || part === 'you' || part === 'containers' ? 'kube-apiserver' : part);
  }

  move(by: number): void {
    const next = this.seen[Math.max(0, Math.min(this.seen.length - 1, this.index + by))];
    this.at = next === this.seen.at(-1) && by > 0 ? undefined : next?.step.revision;
    this.station = undefined;
    this.typed = [];
  }

  live(): void {
    this.at = undefined;
    this.station = undefined;
  }

  choose(by: 1 | -1): void {
    const all = listClusterComponents(this.cluster());
    this.station = all[(all.indexOf(this.chosen) + by + all.length) % all.length];
    this.typed = [];
  }

  /** Keeps the component selected and shows its commands until the user moves the selection. */
  stay(typed: readonly string[]): void {
    this.station = this.chosen;
    this.at = undefined;
    this.typed = typed;
  }

  get position(): string {
    const { words, seen, index } = this;
    const now = seen[index];
    if (!now) return words.format('parts.live');
    const count = seen.filter(({ began }) => began === now.began).length;
    return `${words.format('parts.step', { number: now.number, count })}${this.isLive ? `, ${words.format('parts.live')}` : ''}`;
  }

  private describe(): string[] {
    const { words, chosen, current } = this;
    const name = chosen.replace(/\/.*/, '');
    if (!isComponentRunning(this.cluster(), chosen)) return [words.format(`parts.off.${name}`), ...this.typed];
    if (this.station !== undefined) return [words.format(`parts.is.${name}`), ...this.typed];
    return [current ? describeStepReason(current, words) : words.format('parts.nothing')];
  }

  private began(now: NumberedStep | undefined): string {
    if (!now) return '';
    const { began } = now;
    if (this.line?.of !== began) {
      const command = began.who.part === 'you' ? this.command(began.change.object.metadata.name) : undefined;
      this.line = {
        of: began,
        text: command
          ? `$ ${command}`
          : `${describeStepActor(began, this.words)}: ${describeStepAction(began, this.words)}`,
      };
    }
    return this.line.text;
  }

  scene(): ComponentsScene {
    this.refresh();
    const { words, index, seen } = this;
    const now = seen[index];
    const past = seen.slice(0, index + 1).map(({ step }) => step);
    const rows = seen.map(({ step, number, began }, i): StepRow => {
      const later = formatOffset(step.write.at - began.write.at);
      return {
        number,
        revision: step.revision,
        who: describeStepActor(step, words),
        what: describeStepAction(step, words),
        later,
        isChosen: i === index,
      };
    });
    return {
      picture: buildClusterDiagram(this.cluster(), past, words),
      chosen: this.station,
      began: this.began(now),
      rows,
      says: this.describe(),
    };
  }
}
