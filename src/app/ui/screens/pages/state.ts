// The documentation overlay. It searches as the user types and reopens where the user left it.
import {
  type DocsPage,
  manifestFileName,
  firstSentence,
  type FoundPage,
  pageGroups,
} from '#practice/session/labs/index.ts';
import type { App, DocsTarget } from '../../context.ts';
import { type Action, backAction, type InputScope } from '../../frame/actions.ts';
import { SelectableList, selectAction, type ListRow } from '../../frame/list.ts';
import type { KeyPress } from '../../screen/keyboard.ts';
import { DocsPageReader } from './pageReader.ts';

/** One row per page: its title, followed by the matching line or the first sentence. */
function rowsOf(found: readonly FoundPage[], all: readonly DocsPage[]): ListRow<FoundPage>[] {
  const width = Math.max(0, ...all.map(({ title }) => title.length));
  return found.map((item) => ({
    text: `${item.page.title.padEnd(width)}  ${item.line ?? firstSentence(item.page)}`,
    item,
  }));
}

export class DocsState implements InputScope {
  readonly acceptsText = true;
  isOpen = false;
  query = '';
  readonly list = new SelectableList<FoundPage>([]);
  /** The open page, or undefined while the search list is shown. */
  reading: DocsPageReader | undefined;
  /** The working view underneath, whose terminal receives copied examples. */
  work: DocsTarget | undefined;

  private openedAt = 0;

  constructor(private readonly app: App) {}

  /** Opens at `page` if given, and otherwise where the user left off. */
  open(work?: DocsTarget, page?: DocsPage): void {
    if (!this.isOpen) this.openedAt = this.app.deps.now();
    this.isOpen = true;
    this.work = work;
    if (page) this.read({ page, words: [] });
    else if (this.list.current === undefined) this.search(this.query);
  }

  close(): void {
    const { screen, session } = this.app;
    if (this.isOpen && (screen.isOfLab || screen.isOfExam)) session.reviews.recordDocsVisit(this.openedAt);
    this.isOpen = false;
    this.work = undefined;
  }

  search(query: string): void {
    this.query = query;
    this.reading = undefined;
    this.list.rows = this.rows();
    this.list.press({ name: 'home', text: '' });
  }

  private rows(): ListRow<FoundPage>[] {
    const { pages } = this.app.session;
    const found = pages.search(this.query);
    if (this.query.trim() !== '') return rowsOf(found, pages.all());
    return Object.entries(pageGroups).flatMap(([group, title]) => {
      const own = found.filter(({ page }) => page.group === group);
      return own.length === 0 ? [] : [{ text: title }, ...rowsOf(own, pages.all())];
    });
  }

  private read({ page, line, words }: FoundPage): void {
    this.reading = new DocsPageReader(page, this.app.theme, line === undefined ? [] : words);
  }

  actions(): Action[] {
    const { reading, list, query } = this;
    const search = { name: 'pages.search', keyLabel: '', priority: 4 };
    const close = backAction(() => this.close(), 'back', ['f8']);
    if (reading) return [...this.pageActions(reading), close, search];
    const { current } = list;
    const open = { name: 'pages.open', keys: ['enter'], priority: 9, run: () => current && this.read(current) };
    const clear = { name: 'pages.all', letter: 'a', keys: ['ctrl-u'], priority: 5, run: () => this.search('') };
    return [...(current ? [open, selectAction] : []), search, ...(query === '' ? [] : [clear]), close];
  }

  private pageActions(reading: DocsPageReader): Action[] {
    const { offer } = this;
    const use = { name: `pages.${offer}`, letter: 'c', keys: ['enter'], priority: 9 };
    const match = { name: 'pages.nextMatch', letter: 'n', keys: ['f3'], priority: 5, run: () => reading.nextMatch() };
    const showList = (): void => {
      this.reading = undefined;
    };
    return [
      ...(offer ? [{ ...use, run: () => this.insertExample(reading) }] : []),
      {
        name: 'pages.nextExample',
        letter: 'e',
        keys: ['tab'],
        priority: offer ? 7 : undefined,
        run: () => reading.selectExample(1),
      },
      { name: 'pages.previousExample', keys: ['shift-tab'], run: () => reading.selectExample(-1) },
      ...(reading.hasPlaces ? [match] : []),
      { name: 'pages.all', letter: 'a', keys: ['left', 'backspace'], priority: 6, run: showList },
      { name: 'scroll', keyLabel: '↑↓ PgUp PgDn' },
    ];
  }

  press(key: KeyPress): void {
    if (!this.reading) this.pressInList(key);
    else if (!this.reading.press(key.text === ' ' ? 'pagedown' : key.name) && key.name === 'text')
      this.search(key.text);
  }

  private pressInList(key: KeyPress): void {
    const { list, query } = this;
    if (list.press(key)) return;
    if (key.name === 'text' || key.name === 'paste') this.search(query + key.text.replace(/\s+/g, ' '));
    else if (key.name === 'backspace') this.search(query.slice(0, -1));
  }

  /**
   * The name of Enter's action on the selected example. In an editor it is inserted; otherwise a manifest is saved on
   * the terminal's host and commands are pasted at the prompt.
   */
  private get offer(): string | undefined {
    const fence = this.reading?.part?.fence;
    if (fence === undefined) return undefined;
    if (this.app.editor) return 'insert';
    if (!this.work) return 'copy';
    return fence.startsWith('bash') ? 'paste' : 'save';
  }

  private insertExample({ page, part }: DocsPageReader): void {
    const { app, work } = this;
    if (!part) return;
    app.copy(part.text);
    if (app.editor) {
      this.close();
      app.editor.press({ name: 'paste', text: part.text });
    } else if (!work) app.showMessage(app.translate('app.copied'));
    else if (!part.fence?.startsWith('bash'))
      app.busy('', () =>
        app.showMessage(
          app.translate('docs.saved', {
            path: work.terminal.writeHomeFile(manifestFileName(page, part.text), part.text),
          }),
        ),
      );
    else if (work.terminal.isBusy) app.showMessage(app.translate('docs.busy'));
    else {
      this.close();
      work.terminal.press({ name: 'paste', text: part.text.trimEnd() });
    }
  }
}
