// The terminals of a work screen. Each tab has its own shell, and commands keep running in the tabs that are not shown.
import type { Terminal } from './terminal.ts';

/** What a terminal needs from the tabs that contain it. */
export interface TabHandle {
  /** Whether this is the tab that opens with the screen. */
  readonly isFirst: boolean;
  /** Resolves when the tab is selected. A command in another tab must wait for this before it opens an editor. */
  whenSelected(): Promise<void>;
  /** Closes the tab. Returns false, and leaves it open, if it is the only one. */
  close(): boolean;
}

interface Tab {
  terminal: Terminal;
  /** Called when the user closes the tab, but not when the user leaves the screen. */
  discard(): void;
  /** Whether the tab was in use when the user last left the screen. */
  wasSelected?: boolean | undefined;
  /** Called when the user leaves the screen while this tab is in use. */
  select?: (() => void) | undefined;
}

export class TerminalTabs {
  /** Returns what a full-screen editor shows on request. */
  reference: Terminal['reference'] = () => undefined;
  private tabs: Tab[] = [];
  private index = 0;
  private waiting: { terminal: Terminal; resolve(): void }[] = [];

  /** Each tab is selected by one digit, so there are at most nine. */
  constructor(
    private readonly create: (handle: TabHandle) => Tab,
    private readonly maxTabs = 9,
  ) {
    this.open();
  }

  get all(): readonly Terminal[] {
    return this.tabs.map(({ terminal }) => terminal);
  }

  get current(): Terminal {
    return this.all[this.index] as Terminal;
  }

  get canOpen(): boolean {
    return this.tabs.length < this.maxTabs;
  }

  open(): void {
    const { terminal, ...tab }: Tab = this.create({
      isFirst: this.tabs.length === 0,
      whenSelected: async () => {
        if (terminal !== this.current) await new Promise<void>((resolve) => this.waiting.push({ terminal, resolve }));
      },
      close: () => this.closeTab(terminal),
    });
    terminal.reference = () => this.reference();
    this.tabs.push({ terminal, ...tab });
    this.select(this.tabs.length - 1);
  }

  select(index: number): void {
    this.index = (index + this.tabs.length) % this.tabs.length;
    const ready = this.waiting.filter(({ terminal }) => terminal === this.current);
    this.waiting = this.waiting.filter((entry) => !ready.includes(entry));
    for (const { resolve } of ready) resolve();
  }

  /** Selects the tab that was in use when the user last left the screen, or else the first one. */
  restoreSelection(): void {
    this.select(
      Math.max(
        0,
        this.tabs.findIndex(({ wasSelected }) => wasSelected),
      ),
    );
  }

  /** Selects the next or previous tab, wrapping around at the ends. */
  step(direction: -1 | 1): void {
    this.select(this.index + direction);
  }

  /** Returns false if the terminal is the only one, which stays open. */
  closeTab(terminal: Terminal): boolean {
    const index = this.all.indexOf(terminal);
    if (index < 0) return true;
    if (this.tabs.length === 1) return false;

    const [closed] = this.tabs.splice(index, 1);
    this.select(index <= this.index ? Math.max(0, this.index - 1) : this.index);
    terminal.close();
    closed?.discard();
    return true;
  }

  close(): void {
    for (const terminal of this.all) terminal.close();
    if (this.tabs.length > 1) this.tabs[this.index]?.select?.();
  }
}
