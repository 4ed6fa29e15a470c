// The list of drills: groups that open to show their drills, and a search.
import { type DrillSummary, searchDrills } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { SelectableList, selectAction } from '../../frame/list.ts';
import { Panel, panelWidth } from '../../frame/panel.tsx';
import { fitRows } from '../../frame/rows.tsx';
import { renderRule } from '../../frame/rule.ts';
import type { KeyPress } from '../../screen/keyboard.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { startDrills } from '../drill/start.ts';
import { type DrillListState, listRows } from './rows.ts';

/** The number of lines that describe the selected row. */
const previewHeight = 3;

class DrillListScreen implements AppScreen, DrillListState {
  readonly acceptsText = true;
  readonly about = ['help.drills'];
  readonly offers: readonly DrillSummary[];
  readonly openGroups = new Set<string>();
  query = '';
  private readonly list = new SelectableList<string>([], (width) => listRows(this, width, this.app.theme));

  constructor(private readonly app: App) {
    const { lastRound } = app.session.drills;
    this.offers = app.session.drills.offers();
    const last = this.offers.find(({ id }) => id === lastRound);
    if (last) this.openGroups.add(last.group);
    this.refresh(lastRound);
  }

  private get width(): number {
    return panelWidth(this.app.size.columns) - 2;
  }

  private get selectedDrill(): DrillSummary | undefined {
    return this.offers.find(({ id }) => id === this.list.current);
  }

  /** Rebuilds the rows and selects `name`, or else the first row. */
  private refresh(name?: string): void {
    this.list.rows = listRows(this, this.width, this.app.theme);
    this.list.choose(() => true);
    this.list.choose((item) => item === name);
  }

  private search(query: string): void {
    this.query = query.trimStart();
    this.refresh();
  }

  private setGroupOpen(isOpen: boolean): void {
    const group = this.selectedDrill?.group ?? this.list.current ?? '';
    const selected = isOpen ? this.list.current : group;
    if (isOpen) this.openGroups.add(group);
    else this.openGroups.delete(group);
    this.refresh(selected);
  }

  actions(): Action[] {
    const { app, list } = this;
    const start = {
      name: 'start',
      keys: ['enter'],
      priority: 9,
      run: () => list.current && startDrills(app, list.current),
    };
    const home = backAction(() => app.navigate('home'), 'home');
    if (this.query !== '') {
      const clear = {
        name: 'drills.clear',
        letter: 'c',
        keys: ['escape', 'ctrl-u'],
        priority: 8,
        run: () => this.search(''),
      };
      return [start, selectAction, clear, { ...home, priority: undefined }];
    }
    return [
      start,
      selectAction,
      { name: 'drills.expand', letter: 'e', keys: ['right'], priority: 7, run: () => this.setGroupOpen(true) },
      { name: 'drills.collapse', letter: 'c', keys: ['left'], run: () => this.setGroupOpen(false) },
      { name: 'drills.search', keyLabel: '', priority: 6 },
      home,
    ];
  }

  press(key: KeyPress): void {
    if (key.name === 'text' || key.name === 'paste') this.search(this.query + key.text.replace(/[\s\p{Cc}]+/gu, ' '));
    else if (key.name === 'backspace') this.search([...this.query].slice(0, -1).join(''));
    else this.list.press(key);
  }

  private preview(): readonly string[] {
    const { app, list, selectedDrill, width } = this;
    if (selectedDrill) return renderMarkdown(selectedDrill.goal, width, app.theme);
    const titles = this.offers.filter(({ group }) => group === list.current).map(({ title }) => title);
    const text =
      titles.length > 0
        ? titles.join(', ')
        : app.translate(`drills.${list.current ?? 'noMatch'}`, { query: this.query });
    return wrapSpans([{ text }], width);
  }

  view() {
    const { app, offers, query } = this;
    const done = offers.filter((offer) => offer.done > 0).length;
    const due = offers.filter(({ isDue }) => isDue).length;
    const prompt = `${app.translate('drills.search')} ${query}`;
    return (
      <Panel
        app={app}
        title="cka-lab: drills"
        note={
          query === ''
            ? `${offers.length} drills, ${done} done, ${due} due`
            : `${searchDrills(offers, query).length} of ${offers.length} drills`
        }
        head={[prompt]}
        list={this.list}
        footer={[renderRule(app.theme, this.width + 2), ...fitRows(this.preview(), previewHeight)]}
        cursor={{ x: Math.min(app.size.columns - 1, 1 + widthOf(prompt)), y: 1 }}
      />
    );
  }
}

export const drillsScreen = (app: App): AppScreen => new DrillListScreen(app);
