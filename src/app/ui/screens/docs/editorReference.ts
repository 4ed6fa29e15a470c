// Collects what a full-screen editor shows on request: the task, the documentation and the timer.
import type { DocsPage } from '#practice/labs/index.ts';
import type { EditorReference } from '../../../system/terminalWindow.ts';
import type { App } from '../../context.ts';
import { formatPageText } from '../../text/docsPage.ts';
import { listLinkedPages } from '../../text/task.ts';
import { formatPageTitle } from '../../text/titles.ts';
import { stripStyles } from '../../text/width.ts';
import { areSectionsClosed } from './overlay.ts';

/** vim cannot ask whether to open Docs, so its list has only text. */
function listBrowserAdvice(app: App): EditorReference['sections'] {
  const urls = listLinkedPages(app.exam.current?.lab.docs).map(({ url }) => url);
  const paragraphs = [app.translate('exam.browser.advice'), ...urls, app.translate('exam.browser.inVim')];
  return paragraphs.map((title) => ({ title, pages: [] }));
}

/** `task` starts with its title. `readClock` returns the task's own timer, which an exam's timer replaces. */
export function createEditorReference(
  app: App,
  task: readonly string[],
  taskWidth: number,
  readClock = (): string => '',
): EditorReference {
  const { pages, exam } = app.session;
  const related = app.screen.listPages?.() ?? [];
  const { translations } = app.deps;
  const isClosed = areSectionsClosed(app);
  const translatePage = (page: DocsPage) => ({
    id: page.id,
    title: formatPageTitle(translations, page),
    text: formatPageText(page, isClosed, translations),
  });
  const toSection = (key: string, own: readonly DocsPage[]) =>
    own.length === 0 ? [] : [{ title: app.translate(key), pages: own.map(translatePage) }];
  const prefersBrowser = app.exam.view?.prefersBrowser;
  return {
    task: task.map(stripStyles),
    taskWidth,
    sections: prefersBrowser
      ? listBrowserAdvice(app)
      : [...toSection('docs.groups.task', related), ...toSection('actions.pages.all.label', pages.all())],
    labels: {
      keys: `${app.translate('editor.taskKey')}  ${app.translate('editor.docsKey')}`,
      task: app.translate('editor.closeTask'),
      list: app.translate(prefersBrowser ? 'editor.adviceKeys' : 'editor.listKeys'),
      page: app.translate('editor.pageKeys'),
    },
    readClock: () => stripStyles(app.exam.text || readClock()),
    onPagesOpened(ids) {
      exam.recordPages(ids);
      if (app.screen.isOfLab || app.screen.isOfExam) app.session.reviews.recordDocsVisit();
    },
  };
}
