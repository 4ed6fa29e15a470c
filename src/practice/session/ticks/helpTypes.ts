// The job that prepares the help for a state of the open lab, and its result.

import type { ClusterState } from '#cluster/index.ts';
import type { CheckResult, Lab } from '../../labs/index.ts';
import type { SavedDiagnosis } from '../../review/record.ts';
import type { HintSearches } from '../hints/types.ts';

export interface HelpJob {
  attempt: number;
  /** The lab as it is open. */
  lab: Lab;
  /** The job is obsolete once the work has another version. */
  version: string;
  /** The cluster in use, the number of recorded events at that moment, and the results of its checks. */
  state: ClusterState;
  eventCount: number;
  results: readonly CheckResult[];
  /** Set if only the searches are out of date. */
  diagnosis?: SavedDiagnosis | undefined;
  /** A check needs only the diagnosis. */
  needsSearches: boolean;
}

/** Plain JSON. */
export interface PreparedHelp {
  diagnosis: SavedDiagnosis;
  searches?: HintSearches;
}
