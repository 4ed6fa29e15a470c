// The question that a full exam asks before it opens Docs. It offers the official links of the task instead.
import type { App } from '../../context.ts';
import { listLinkedPages } from '../../text/task.ts';

/** The digit keys copy the links. */
const maxLinks = 9;

export function askToOpenDocs(app: App, open: () => void): void {
  const urls = listLinkedPages(app.exam.current?.lab.docs)
    .slice(0, maxLinks)
    .map(({ url }) => url);
  const allow = (): void =>
    app.busy('', () => {
      app.session.exam.allowDocs();
      app.exam.refresh();
      open();
    });

  app.confirm(`${app.translate('exam.browser.advice')} ${app.translate('exam.browser.question')}`, allow, {
    title: app.translate('docs.title'),
    yes: app.translate('exam.browser.yes'),
    no: app.translate('test.keepWorking'),
    defaultsToNo: true,
    choices: {
      label: app.translate('exam.browser.copy'),
      items: urls,
      run: (url) => app.showMessage(app.copy(url)),
    },
  });
}
