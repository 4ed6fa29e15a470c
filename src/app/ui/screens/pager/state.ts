// Pager state. A page has a title and lines that are rendered for a given width.
import type { Action } from '../../frame/actions.ts';

export interface PagerPage {
  title: string;
  lines(width: number): string[];
  /** Whether lines may use the full window width, as program output needs to. */
  isWide?: boolean;
  /** Actions in addition to scrolling and going back. An action with the letter `b` replaces going back. */
  actions?(): readonly Action[];
  /** Called when the user closes the page. */
  onClose?(): void;
}

export class PagerState {
  first = 0;
  private height = 1;
  private length = 0;

  constructor(readonly page: PagerPage) {}

  /** Returns the lines in the viewport. */
  visible(width: number, height: number): string[] {
    const lines = this.page.lines(width);
    this.height = height;
    this.length = lines.length;
    this.scroll(0);
    return lines.slice(this.first, this.first + height);
  }

  scroll(step: number): void {
    this.first = Math.max(0, Math.min(this.length - this.height, this.first + step));
  }

  /** Returns false if the key is not a scroll key. */
  press(name: string): boolean {
    const page = Math.max(1, this.height - 1);
    const steps: Readonly<Record<string, number>> = {
      up: -1,
      down: 1,
      pageup: -page,
      pagedown: page,
      home: -1e6,
      end: 1e6,
    };
    const step = steps[name];
    if (step !== undefined) this.scroll(step);
    return step !== undefined;
  }

  /** The visible line range; empty if the whole page fits. */
  get position(): string {
    return this.length > this.height
      ? `lines ${this.first + 1}-${Math.min(this.length, this.first + this.height)} of ${this.length}`
      : '';
  }
}
