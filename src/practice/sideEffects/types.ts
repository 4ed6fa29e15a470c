// Something that no longer works after a task was solved. It is a remark, and never changes a score.
import type { HealthFactKind } from '../runner/healthFacts.ts';

export interface SideEffect {
  kind: HealthFactKind | 'deleted';
  /** The parameters of the kind's message. */
  params: Readonly<Record<string, string>>;
  /** Set if it still works, but only until Pods are replaced. */
  isLatent?: true;
  /** Shows the side effect on the host where the user works. */
  command: string;
}
