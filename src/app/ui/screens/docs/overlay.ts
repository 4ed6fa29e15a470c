// Opens and closes the documentation, and hands its examples to the editor or the terminal underneath.
import { deepEqual } from '#lib/json.ts';
import { type DocsPage, type FoundPage, manifestFileName, type PagePart, type Tutorial } from '#practice/labs/index.ts';
import type { DocsPassage } from '#practice/labs/pages/passages.ts';
import type { DocsReader } from '#practice/session/closedDocs.ts';
import { rulesOf } from '#practice/session/index.ts';
import type { App, DocsTarget, KeptPage } from '../../context.ts';
import { toTutorialPage, tutorialPageId } from '../../text/tutorialPage.ts';
import { askToOpenDocs } from './examQuestion.ts';

const readerOf = ({ screen }: App): DocsReader => (screen.isOfLab ? 'atLab' : 'otherScreen');

export const areSectionsClosed = (app: App): boolean => app.session.areDocsSectionsClosed(readerOf(app));

/** With `skills`, only the pages on those, closest first. */
export const listTutorialPages = (app: App, skills?: readonly string[]): DocsPage[] =>
  app.session
    .listReadableTutorials(readerOf(app), skills)
    .map((tutorial) => toTutorialPage(tutorial, app.deps.translations));

/** Opens the list of pages instead if the tutorials are closed. */
export function openTutorialPage(app: App, tutorial: Pick<Tutorial, 'id'>): void {
  const page = listTutorialPages(app).find(({ id }) => id === tutorialPageId(tutorial));
  app.docs.open(undefined, page);
}

export class DocsOverlay {
  isOpen = false;
  wasOpened = false;
  /** The working view underneath, whose terminal receives copied examples. */
  work: DocsTarget | undefined;
  /** The page that has the focus. */
  reading: FoundPage | undefined;
  /** How often it has opened at a passage. Each time, it forgets its position and its search. */
  jumps = 0;
  /** The pages for the current task. */
  related: readonly DocsPage[] = [];
  /** Identifies the task. The documentation keeps its position only while this stays the same. */
  taskKey = '';
  /** A test has no pages of its own, so none is shown until the user looks for one. */
  isInTest = false;
  private openedAt = 0;
  /** The passage of the task's first open item when the documentation last opened. */
  private itemPassage: DocsPassage | undefined;

  constructor(private readonly app: App) {}

  /** Opens at `place` if given. Otherwise, opens once at the passage of each open item, and then where the user left off. */
  open(work?: DocsTarget, place?: DocsPage | DocsPassage): void {
    const { screen, exam, session } = this.app;
    if (exam.view?.prefersBrowser) {
      askToOpenDocs(this.app, () => this.open(work, place));
      return;
    }

    this.related = screen.listPages?.() ?? [];

    const open = screen.isOfLab ? session.current() : undefined;
    const task = exam.view ? (exam.view.current ?? 0) : (open?.lab.id ?? '');
    const taskKey = [task, ...this.related.map(({ id }) => id)].join(' ');
    this.isInTest = open !== undefined && rulesOf(open).isGraded;

    const itemPassage = screen.findPassage?.();
    const isNewItem = taskKey !== this.taskKey || !deepEqual(itemPassage, this.itemPassage);
    this.itemPassage = itemPassage;

    const isClosedNow = this.reading?.page.group === 'tutorials' && listTutorialPages(this.app).length === 0;
    if (taskKey !== this.taskKey || isClosedNow) this.reading = undefined;
    this.taskKey = taskKey;
    if (!this.isOpen) this.openedAt = this.app.deps.now();
    this.isOpen = true;
    this.wasOpened = true;
    this.work = work;
    if (place && 'section' in place) this.openPassage(place);
    else if (place) this.reading = { page: place, words: [] };
    else if (itemPassage && isNewItem) this.openPassage(itemPassage);
  }

  private openPassage(passage: DocsPassage): void {
    const page = this.app.session.pages.all().find(({ id }) => id === passage.page.id);
    this.reading = page && { page, words: [], passage };
    this.jumps += 1;
  }

  readonly close = (): void => {
    const { screen, session } = this.app;
    if (this.isOpen && (screen.isOfLab || screen.isOfExam)) session.reviews.recordDocsVisit(this.openedAt);
    this.isOpen = false;
    this.work = undefined;
  };

  /** Call when a page is shown. An exam's report lists it for the current task. */
  recordPage(page: DocsPage): void {
    const { app } = this;
    if (app.exam.view) app.busy('', () => app.session.exam.recordPages([page.id]));
  }

  /** Returns to the terminal, and leaves the page above it. */
  keepPage(page: KeptPage): void {
    this.work?.keepPage(page);
    this.close();
  }

  /**
   * In an editor, an example is inserted. Otherwise, a manifest is saved on the terminal's host, and commands are pasted
   * at the prompt.
   */
  findExampleUse({ fence }: PagePart): 'insert' | 'copy' | 'paste' | 'save' {
    if (this.app.editor) return 'insert';
    if (!this.work) return 'copy';
    return fence?.startsWith('bash') ? 'paste' : 'save';
  }

  applyExample(page: DocsPage, { text, fence }: PagePart, shown: KeptPage): void {
    const { app, work } = this;
    const outcome = app.copy(text);
    if (app.editor) {
      this.close();
      app.editor.press({ name: 'paste', text });
    } else if (!work) app.showMessage(outcome);
    else if (!fence?.startsWith('bash'))
      app.busy('', () => {
        const path = work.terminal.writeHomeFile(manifestFileName(page, text), text);
        app.showMessage(app.translate('docs.saved', { path }));
      });
    else if (work.terminal.isBusy) app.showMessage(app.translate('docs.busy'));
    else {
      this.keepPage(shown);
      work.terminal.press({ name: 'paste', text: text.trimEnd() });
    }
  }
}
