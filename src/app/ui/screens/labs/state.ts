// The state of the lab list, grouped by domain: its filter and selection.
import {
  difficultyNames,
  domains,
  filterLabs,
  type Lab,
  type LabFilter,
  labStates,
  type LabSummary,
  previewLab,
  type Session,
} from '#practice/session/labs/index.ts';

/** A row of the list: the heading of a domain or a competency, or a lab. */
export type LabListRow = { heading: string; level: 1 | 2 } | { summary: LabSummary; isSelected: boolean };

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function sortLabs(labs: readonly LabSummary[]): LabSummary[] {
  const order = Object.keys(domains);
  return labs.toSorted(
    ({ lab: a }, { lab: b }) =>
      order.indexOf(a.domain) - order.indexOf(b.domain) ||
      compare(a.competency, b.competency) ||
      a.difficulty - b.difficulty,
  );
}

/** Returns the value after `current`. After the last one, returns undefined, which turns the filter off. */
const nextValue = <Value>(values: readonly Value[], current: Value | undefined): Value | undefined =>
  values[current === undefined ? 0 : values.indexOf(current) + 1];

export class LabListState {
  filter: LabFilter = { query: '' };
  all: readonly LabSummary[] = [];
  matches: readonly LabSummary[] = [];
  /** The lab in progress, with the values of its attempt. */
  openLab: Lab | undefined;
  private selectedIndex = 0;

  constructor(private readonly session: Pick<Session, 'labs' | 'current'>) {
    this.refresh();
    this.select(this.openLab?.id);
  }

  /** Reloads the labs' states and scores. */
  refresh(): void {
    this.all = sortLabs(this.session.labs());
    this.openLab = this.session.current()?.lab;
    this.updateFilter({});
  }

  get selected(): LabSummary | undefined {
    return this.matches[this.selectedIndex];
  }

  /** The selected lab as the user would see it after opening it. */
  get preview(): Lab | undefined {
    const { selected } = this;
    return selected?.state === 'open' ? this.openLab : selected && previewLab(selected);
  }

  get isFiltered(): boolean {
    return Object.values(this.filter).some(Boolean);
  }

  get rows(): LabListRow[] {
    return this.matches.flatMap((summary, index): LabListRow[] => {
      const { domain, competency } = summary.lab;
      const previous = this.matches[index - 1]?.lab;
      const rows: LabListRow[] = [];
      if (previous?.domain !== domain) rows.push({ heading: domains[domain], level: 1 });
      if (previous?.domain !== domain || previous.competency !== competency)
        rows.push({ heading: competency, level: 2 });
      return [...rows, { summary, isSelected: index === this.selectedIndex }];
    });
  }

  /** Selects the first match instead if the lab is not listed. */
  select(id: string | undefined): void {
    this.selectedIndex = Math.max(
      0,
      this.matches.findIndex(({ lab }) => lab.id === id),
    );
  }

  move(step: number): void {
    this.selectedIndex = Math.max(0, Math.min(this.matches.length - 1, this.selectedIndex + step));
  }

  /** Keeps the selected lab if it still matches. */
  updateFilter(change: Partial<LabFilter>): void {
    const id = this.selected?.lab.id;
    this.filter = { ...this.filter, ...change };
    this.matches = filterLabs(this.all, this.filter);
    this.select(id);
  }

  /** Selects the first match, since the earlier selection may match a partly typed word only by chance. */
  appendToQuery(text: string): void {
    this.updateFilter({ query: this.filter.query + text });
    this.selectedIndex = 0;
  }

  readonly cycleDifficulty = (): void =>
    this.updateFilter({ difficulty: nextValue(difficultyNames, this.filter.difficulty) });

  readonly cycleState = (): void => this.updateFilter({ state: nextValue(labStates, this.filter.state) });

  readonly clearFilter = (): void => this.updateFilter({ query: '', difficulty: undefined, state: undefined });
}
