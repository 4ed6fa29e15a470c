// What the accuracy of a drill is decided from, and the facts about a wrong answer.
import type { ClusterState } from '#cluster/index.ts';
import type { CommandEffects } from '#lib/effects.ts';
import type { Lab, LabSnapshot } from '../../../labs/index.ts';

export interface DrillTask {
  lab: Lab;
  before: LabSnapshot;
  /** Never modified. */
  start: ClusterState;
}

export interface HostPath {
  host: string;
  path: string;
}

/** A command line, and the states around it. */
export interface AnswerStep {
  line: string;
  effects: CommandEffects;
  /** Also those that an editor has saved. */
  files: readonly HostPath[];
  before: ClusterState;
  after: ClusterState;
  /** The IDs of the checks that fail after the line. */
  failed: readonly string[];
}

export interface DrillMistake {
  /**
   * With `namespace`, `name`, `node`, `type` and `file`, the work was done in another place than the task names. `value`
   * differs from the task. `missing` lacks a field, and was or must be recreated for it. `empty` is an answer file.
   * `unwanted` changed, created or deleted something that had to stay as it was.
   */
  kind: 'namespace' | 'name' | 'node' | 'type' | 'file' | 'value' | 'missing' | 'empty' | 'unwanted';
  /** What the command wrote, such as `Service wallet` or a path. For a change of a host, it is the program. */
  subject: string;
  /** The name of the field, if the mistake is in one. */
  field?: string | undefined;
  /** The namespace, name, node, type, path or value that was used. The values of a Secret are omitted. */
  found?: string | undefined;
  expected?: string | undefined;
  /** Set if the command deleted an object that should be changed in place. */
  isDeletion?: true;
  /** Set for an `unwanted` mistake that did more than change its subject. */
  effect?: 'created' | 'deleted' | undefined;
  /** Set if the command changed an object that the right answer leaves alone. */
  isUnrelated?: true;
}

/** A command that wrote something that a right answer must undo or replace. */
export interface DrillSlip {
  line: string;
  mistake: DrillMistake;
}
