// Passes the task, the documentation and the timer to vim through files, which referenceScript.ts reads.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinLines } from '#lib/strings.ts';
import type { EditorReference } from '../system/terminalWindow.ts';

export class ReferenceFiles {
  private reference: EditorReference | undefined;
  private clock: string | undefined;
  private reportedPages = 0;

  constructor(private readonly directory: string) {}

  /** Call each time the editor is shown, because more hints may have been revealed. */
  write(reference: EditorReference | undefined): void {
    this.reference = reference;
    if (!reference) return;

    const { task, focus, taskWidth, sections, labels } = reference;
    const pages = new Set(sections.flatMap((section) => section.pages));
    const list = sections.flatMap(({ title, pages }) => [
      title,
      ...pages.map((page) => `  ${page.title} [${page.id}]`),
      '',
    ]);
    this.writeLines('task', task);
    this.writeLines('focus', focus ? [String(focus.start + 1), String(focus.end)] : []);
    this.writeLines('width', [String(taskWidth)]);
    this.writeLines('labels', [labels.keys, labels.task, labels.list, labels.page]);
    this.writeLines('list', list);

    // A form feed separates the pages.
    this.writeLines(
      'pages',
      [...pages].flatMap(({ id, title, text }) => [`\f${id}`, `# ${title}`, '', text.trim(), '\f']),
    );

    this.update();
  }

  /** Writes the timer if it has changed, and reports the pages that the user has opened since the last call. */
  update(): void {
    const { reference } = this;
    if (!reference) return;

    const clock = reference.readClock();
    if (clock !== this.clock) this.writeLines('clock', [clock]);
    this.clock = clock;

    const log = join(this.directory, 'opened');
    const ids = existsSync(log) ? readFileSync(log, 'utf8').split(/\r?\n/).slice(0, -1) : [];
    if (ids.length > this.reportedPages) reference.onPagesOpened(ids.slice(this.reportedPages));
    this.reportedPages = ids.length;
  }

  private writeLines(name: string, lines: readonly string[]): void {
    writeFileSync(join(this.directory, name), lines.length > 0 ? joinLines(lines) : '');
  }
}
