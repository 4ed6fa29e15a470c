// Stores the state of all terminal tabs of a lab, an exam task or the sandbox as one saved terminal.
import { newTerminal, type TerminalState } from '#practice/session/labs/index.ts';

interface SavedTab {
  readonly state: TerminalState;
  save(state: TerminalState): void;
  /** Removes the tab, so that it is not restored. */
  discard(): void;
}

export class SavedTabs {
  private slots: { state: TerminalState }[];
  /** The saved tabs that have not been opened yet. */
  private readonly unopened: { state: TerminalState }[];

  constructor(
    saved: TerminalState | undefined,
    private readonly write: (state: TerminalState) => void,
  ) {
    const { otherTabs = [], ...first } = saved ?? newTerminal();
    this.slots = [first, ...otherTabs].map((state) => ({ state }));
    this.unopened = [...this.slots];
  }

  get hasUnopened(): boolean {
    return this.unopened.length > 0;
  }

  /** Returns the next saved tab, or a new one after all of them have been opened. */
  open(): SavedTab {
    const slot = this.unopened.shift() ?? { state: newTerminal() };
    if (!this.slots.includes(slot)) this.slots.push(slot);
    return {
      state: slot.state,
      save: (state) => {
        slot.state = state;
        this.saveAll();
      },
      discard: () => {
        this.slots = this.slots.filter((other) => other !== slot);
        this.saveAll();
      },
    };
  }

  private saveAll(): void {
    const [first = newTerminal(), ...otherTabs] = this.slots.map(({ state }) => state);
    this.write(otherTabs.length > 0 ? { ...first, otherTabs } : first);
  }
}
