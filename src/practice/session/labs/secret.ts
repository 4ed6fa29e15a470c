// Whether the open lab still keeps its fault secret.
import { hidesFault } from '../../diagnosis/hidden.ts';
import type { Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';

/** An earlier release, and a lab with steps, only count the lab's own hints. */
const hasSeenLastHint = ({ hints }: Lab, opened: Opened): boolean =>
  opened.isFaultShown ?? (!opened.hintCounts && !opened.hintsRead && hints.length > 0 && opened.hints >= hints.length);

/** The result of a test, which a lab or a retry may continue, has shown everything. */
export const keepsSecret = (lab: Lab, opened: Opened): boolean =>
  hidesFault(lab) &&
  (opened.solvedAt ?? opened.helped ?? opened.testTime ?? opened.retry?.host) === undefined &&
  !hasSeenLastHint(lab, opened);
