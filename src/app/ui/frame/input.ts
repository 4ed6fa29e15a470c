// Routes keys and mouse events to the pending question, the menu, an action, or the current screen, in that order.
import type { App } from '../context.ts';
import type { KeyPress } from '../screen/keyboard.ts';
import { truncateQuotedName, widthOf } from '../text/width.ts';
import { type Action, directKeys, type InputScope, menuKey, shortcutOf } from './actions.ts';
import { footerItems, renderFooter, renderFooterItems, renderMessageFooter } from './footer.ts';
import { ActionMenu } from './menu.ts';
import { TextSelection } from './selection.ts';

export class InputRouter {
  question: { text: string; yes(): void } | undefined;
  menu: ActionMenu | undefined;
  readonly selection = new TextSelection();

  constructor(
    private readonly app: App,
    /** Returns the topmost overlay, or else the screen. */
    private readonly scope: () => InputScope,
    /** Returns the actions that every screen has. Their letters work only in the menu. */
    private readonly appActions: () => readonly Action[],
  ) {}

  press(key: KeyPress): void {
    const [first = '', ...rest] = key.name === 'text' ? key.text : '';
    if (!key.position) this.selection.clear();
    if (key.position) this.point(key, key.position);
    else if (this.question) this.answer(key);
    else if (rest.length > 0 && (this.menu || !this.scope().acceptsText)) {
      // Characters that are typed quickly arrive together, but each one is a shortcut here.
      this.press({ name: 'text', text: first });
      this.press({ name: 'text', text: rest.join('') });
    } else if (this.menu) this.menu.press(key);
    else this.dispatch(key);
  }

  private dispatch(key: KeyPress): void {
    const scope = this.scope();
    const name = shortcutOf(key);
    if ((key.name === 'text' && scope.acceptsText) || scope.claims?.(key)) scope.press?.(key);
    else if (name === menuKey || name === `alt-${menuKey}`) this.openMenu();
    else {
      const action =
        scope.actions().find((one) => one.run && directKeys(one, scope.acceptsText).includes(name)) ??
        this.appActions().find(({ keys }) => keys?.includes(name));
      if (action) action.run?.();
      else scope.press?.(key);
    }
  }

  private point({ name }: KeyPress, position: { x: number; y: number }): void {
    const { app, selection } = this;
    const { pointer, size } = app;
    const { x, y } = position;
    if (name === 'drag') selection.extend(position);
    else if (name === 'release') this.copySelection();
    else if (name !== 'click') this.scroll(x, y, name === 'wheel-up' ? -1 : 1);
    else if (pointer.click(x, y)) selection.clear();
    else selection.start(position, pointer.paneAt(x, y) ?? { x: 0, y: 0, width: size.columns, height: size.rows });
  }

  private scroll(x: number, y: number, step: -1 | 1): void {
    this.selection.clear();
    if (this.question || this.app.pointer.wheel(x, y, step)) return;
    this.press({ name: step < 0 ? 'up' : 'down', text: '', isWheel: true });
  }

  private copySelection(): void {
    const { app } = this;
    const { text } = this.selection;
    if (text === '') return;
    app.copy(text);
    app.showMessage(app.translate('app.selectionCopied'));
  }

  private answer({ name, text }: KeyPress): void {
    const { question } = this;
    const isYes = text.toLowerCase() === 'y';
    if (isYes || text.toLowerCase() === 'n' || ['escape', 'ctrl-c'].includes(name)) this.question = undefined;
    if (isYes) question?.yes();
  }

  private readonly openMenu = (): void => {
    const own = this.scope().actions();
    const shared = this.appActions().filter(({ letter }) => !own.some((action) => action.letter === letter));
    this.menu = new ActionMenu(this.app, [...own, ...shared], () => {
      this.menu = undefined;
    });
  };

  renderFooter(message: string): string {
    const { app, question } = this;
    if (question) return this.renderQuestion(question.text);
    const scope = this.scope();
    const menu = { key: '^G', label: app.translate('app.menu'), run: this.openMenu };
    if (message !== '') return renderMessageFooter(app, message.trim().replace(/\s*\n\s*/g, '; '), menu);
    const help = { key: '?', label: app.translate('actions.help.label'), run: () => app.toggleHelp() };
    const items = footerItems(app, scope.actions(), scope.acceptsText);
    return renderFooter(app, items, scope.acceptsText ? [menu] : [menu, help]);
  }

  private renderQuestion(text: string): string {
    const { app } = this;
    const answers = [
      { key: 'y', label: app.translate('app.yes') },
      { key: 'n', label: app.translate('app.no') },
    ].map((item) => ({ ...item, run: () => this.answer({ name: 'text', text: item.key }) }));
    const available = app.size.columns - widthOf(answers.map(({ key, label }) => `  ${key} ${label}`).join('')) - 2;
    const start = ` ${app.theme.warning(truncateQuotedName(text, available))}  `;
    app.pointer.clear();
    return `${start}${renderFooterItems(app, answers, widthOf(start))}`;
  }
}
