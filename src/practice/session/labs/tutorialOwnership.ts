// Keeps a tutorial's setup, reset and cleanup away from the user's other work in the sandbox. A tutorial owns what was
// created while it was open.
import type { ClusterState } from '#cluster/index.ts';
import { deepEqual } from '#lib/json.ts';
import { SessionError } from '../sessionStore.ts';
import { type SandboxInventory, takeSandboxInventory } from './sandboxInventory.ts';

/** A tutorial's action would delete or change the user's work. The transaction that it leaves saves nothing. */
export class SandboxConflict extends SessionError {
  constructor(
    /** Omits the objects of a Namespace that it names. */
    readonly names: readonly string[],
    /** Lets the tutorial delete or change them when the action is repeated. */
    readonly allow: () => void,
  ) {
    super(`The tutorial would delete or change your ${names.join(', ')}.`);
  }
}

/** Follows one visit to a tutorial. */
export class TutorialOwnership {
  /** The inventory after the previous action of the visit. */
  private seen: SandboxInventory | undefined;

  /** `allowed` has the keys of the items that the user has given up. */
  constructor(
    private readonly id: string,
    private readonly allowed: Set<string>,
  ) {}

  /** Gives the tutorial what has been created since the previous call, and returns the keys of all that it owns. */
  claim(state: ClusterState, present = takeSandboxInventory(state)): ReadonlySet<string> {
    const { seen = present } = this;
    const before = new Set(state.tutorialWork?.[this.id]);
    const owned = new Set(present.keys().filter((key) => before.has(key) || !seen.has(key)));
    if (owned.symmetricDifference(before).size > 0)
      state.tutorialWork = { ...state.tutorialWork, [this.id]: [...owned] };
    this.seen = present;
    return owned;
  }

  /** Runs the tutorial's own commands, and throws a `SandboxConflict` if they affect what it does not own. */
  protect<Result>(state: ClusterState, action: () => Result): Result {
    const { seen } = this;
    const before = takeSandboxInventory(state);
    const owned = this.claim(state, before);
    // If the action fails, that claim is not saved, and must be made again.
    this.seen = seen;
    const result = action();

    const after = takeSandboxInventory(state);
    const lost = [...before].filter(
      ([key, item]) => !owned.has(key) && !this.allowed.has(key) && !deepEqual(item, after.get(key)),
    );
    if (lost.length > 0) {
      const names = new Set(lost.map(([, { name }]) => name));
      const named = lost.filter(([, { parent = '' }]) => !names.has(parent)).map(([, { name }]) => name);
      throw new SandboxConflict(named, () => {
        for (const [key] of lost) this.allowed.add(key);
      });
    }

    // What the user has given up counts as new.
    this.seen = new Map([...before].filter(([key]) => !this.allowed.delete(key)));
    this.claim(state, after);
    return result;
  }
}
