// Stores the state of all terminal tabs of a lab, an exam or the sandbox as one saved terminal. Several windows
// share it, so each change replaces only its own tab.
import { newTerminal, type TerminalState } from '#practice/session/index.ts';

interface SavedTab {
  readonly state: TerminalState;
  save(state: TerminalState): void;
  /** Removes the tab, so that it is not restored. */
  discard(): void;
  /** Whether this tab was in use when the tabs were saved. */
  readonly wasSelected: boolean;
  select(): void;
}

type IdentifiedTab = TerminalState & { tabId: string };

/** A tab that has no ID yet is identified by its position, on which all windows agree. */
function splitTabs(saved: TerminalState | undefined): IdentifiedTab[] {
  const { otherTabs = [], selectedTabId: _, ...first } = saved ?? newTerminal();
  return [first, ...otherTabs].map((tab, index) => ({ ...tab, tabId: tab.tabId ?? String(index) }));
}

function joinTabs(
  [first = newTerminal(), ...otherTabs]: readonly TerminalState[],
  selectedTabId?: string,
): TerminalState {
  return otherTabs.length > 0 ? { ...first, otherTabs, ...(selectedTabId !== undefined && { selectedTabId }) } : first;
}

export class SavedTabs {
  /** The saved tabs that have not been opened yet. */
  private readonly unopened: IdentifiedTab[];
  private readonly selectedTabId: string | undefined;

  constructor(
    saved: TerminalState | undefined,
    /** Replaces the saved terminal atomically with the result of `change`. */
    private readonly update: (change: (saved: TerminalState | undefined) => TerminalState) => void,
  ) {
    this.unopened = splitTabs(saved);
    this.selectedTabId = saved?.selectedTabId;
  }

  get hasUnopened(): boolean {
    return this.unopened.length > 0;
  }

  /** Returns the next saved tab, or a new one after all of them have been opened. */
  open(): SavedTab {
    const { tabId, ...state } = this.unopened.shift() ?? {
      ...newTerminal(),
      tabId: Math.random().toString(36).slice(2),
    };
    return {
      state,
      save: (changed) =>
        this.update((saved) => {
          const tabs = new Map(splitTabs(saved).map((tab) => [tab.tabId, tab]));
          return joinTabs([...tabs.set(tabId, { ...changed, tabId }).values()], saved?.selectedTabId);
        }),
      discard: () =>
        this.update((saved) =>
          joinTabs(
            splitTabs(saved).filter((tab) => tab.tabId !== tabId),
            saved?.selectedTabId,
          ),
        ),
      wasSelected: tabId === this.selectedTabId,
      select: () => this.update((saved) => joinTabs(splitTabs(saved), tabId)),
    };
  }
}
