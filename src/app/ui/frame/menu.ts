// The Ctrl-G menu: the current screen's actions in columns above the footer, each selected by its letter.
import type { App } from '../context.ts';
import type { KeyPress } from '../screen/keyboard.ts';
import { alignLeftRight, fitToWidth, widthOf } from '../text/width.ts';
import { type Action, actionHelp, actionLabel, directKeys, formatKey, menuKey, shortcutOf } from './actions.ts';
import { renderFooterItems } from './footer.ts';
import { renderRule } from './rule.ts';

const preferredColumnWidth = 32;
const maxColumns = 4;

export class ActionMenu {
  private readonly actions: readonly Action[];
  private selected = 0;
  private height = 1;

  constructor(
    private readonly app: App,
    actions: readonly Action[],
    private readonly close: () => void,
  ) {
    this.actions = actions.filter(({ letter, run }) => letter !== undefined && run !== undefined);
  }

  press(key: KeyPress): void {
    const { actions, height } = this;
    const name = shortcutOf(key);
    const steps = new Map(Object.entries({ up: -1, down: 1, 'shift-tab': -1, tab: 1, left: -height, right: height }));
    const step = steps.get(name);
    if (step !== undefined) this.selected = Math.max(0, Math.min(actions.length - 1, this.selected + step));
    else if (name === 'enter') this.run(actions[this.selected]);
    else if (['escape', 'ctrl-c', menuKey].includes(name)) this.close();
    else {
      // Ctrl may still be held down from Ctrl-G.
      const letter = name.replace(/^ctrl-/, '').toLowerCase();
      this.run(actions.find((action) => action.letter === letter) ?? actions.find(({ keys }) => keys?.includes(name)));
    }
  }

  private run(action: Action | undefined): void {
    if (!action) return;
    this.close();
    action.run?.();
  }

  /** Returns the rows that replace the bottom of the frame, including the footer. */
  render(): string[] {
    const { app, actions } = this;
    const { columns, rows } = app.size;
    const comfortable = Math.min(maxColumns, Math.round(columns / preferredColumnWidth));
    const count = Math.max(comfortable, Math.ceil(actions.length / (rows - 3)));
    const width = Math.min(preferredColumnWidth + 2, Math.floor(columns / count));
    this.height = Math.ceil(actions.length / count);
    const top = rows - 1 - this.height;
    app.pointer.clear();
    app.pointer.onClick({ y: 0, height: top }, this.close);
    const lines = Array<string>(this.height).fill('');
    actions.forEach((action, index) => {
      const [row, column] = [index % this.height, Math.floor(index / this.height)];
      app.pointer.onClick({ y: top + row, x: column * width, width }, () => this.run(action));
      lines[row] += this.renderEntry(action, width, index === this.selected);
    });
    return [renderRule(app.theme, columns, app.theme.key(app.translate('app.menu'))), ...lines, this.renderFooter()];
  }

  private renderEntry(action: Action, width: number, isSelected: boolean): string {
    const { theme, deps } = this.app;
    const label = ` ${theme.key(action.letter ?? '')}  ${actionLabel(action, deps.translations)}`;
    const [direct = ''] = directKeys(action, true).filter((key) => key !== action.letter);
    const key = `${theme.quiet(formatKey(direct))} `;
    const fits = widthOf(label) + widthOf(key) < width - 1;
    const text = fits ? alignLeftRight(label, key, width - 1) : fitToWidth(label, width - 1);
    return `${isSelected ? theme.chosen(text) : text} `;
  }

  private renderFooter(): string {
    const { app } = this;
    const action = this.actions[this.selected];
    const label = app.translate('app.close');
    const x = app.size.columns - widthOf(`Esc ${label} `);
    return alignLeftRight(
      ` ${app.theme.quiet(action ? actionHelp(action, app.deps.translations).replaceAll('`', '') : '')}`,
      `${renderFooterItems(app, [{ key: 'Esc', label, run: this.close }], x)} `,
      app.size.columns,
    );
  }
}
