// The state of protected objects and files after a lab's setup.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';

export interface LabSnapshot {
  /** Objects by check ID; null if the object did not exist. */
  objects: Record<string, KubeObject | null>;
  /** File contents by check ID; null if the file did not exist. */
  files: Record<string, string | null>;
  /**
   * By the ID of a host check: for each condition, the hosts on which it held. Missing in snapshots from older
   * versions.
   */
  machines?: Record<string, string[][]>;
  /** By check ID: the packed starting point of a comparison of sets. Missing in snapshots from older versions. */
  baselines?: Record<string, string>;
  /** What worked before or after the setup (runner/healthFacts.ts). Missing if side effects are not reported. */
  health?: string[];
}
