// Shows a status that changes over time in an inline terminal, which has no header.
import { tryOr } from '#lib/errors.ts';

export interface InlineStatus {
  /** The title of the window. */
  title: string;
  /** A line that is printed once for each ID. */
  notice?: { id: string; text: string };
}

const updateInterval = 1000;
const saveTitle = '\x1b[22;2t';
/** A terminal without a stack of titles shows its default in place of an empty one. */
const restoreTitle = '\x1b]2;\x07\x1b[23;2t';

export class StatusDisplay {
  private title: string | undefined;
  private readonly printed = new Set<string>();
  private readonly timer = setInterval(() => this.update(), updateInterval).unref();

  /** `print` returns false while a program has the whole screen. */
  constructor(
    private readonly read: () => InlineStatus | undefined,
    private readonly print: (text: string) => boolean,
  ) {}

  update(): void {
    // This is not a user request, so the next command reports any error.
    const { title, notice } = tryOr(this.read, undefined) ?? {};
    this.setTitle(title);
    if (notice && !this.printed.has(notice.id) && this.print(notice.text)) this.printed.add(notice.id);
  }

  close(): void {
    clearInterval(this.timer);
    this.setTitle(undefined);
  }

  private setTitle(title: string | undefined): void {
    if (title === this.title) return;
    process.stdout.write(
      title === undefined ? restoreTitle : `${this.title === undefined ? saveTitle : ''}\x1b]2;${title}\x07`,
    );
    this.title = title;
  }
}
