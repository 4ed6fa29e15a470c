// The interface of a check kind: the fields that it takes in lab.yaml, and how it is evaluated.
import type { ObjectSelection } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { LabCluster } from '../labCluster.ts';
import type { SlipKind } from '../slips.ts';
import type { LabSnapshot } from '../snapshot.ts';

/** The subset of JSON Schema that describes labs. */
export interface JsonSchema {
  description?: string;
  type?: 'object' | 'array' | 'string' | 'integer' | 'number' | 'boolean';
  properties?: Readonly<Record<string, JsonSchema>>;
  required?: readonly string[];
  additionalProperties?: boolean | JsonSchema;
  items?: JsonSchema;
  /** Alternatives, which must have different types. */
  anyOf?: readonly JsonSchema[];
  enum?: readonly (string | number)[];
  minItems?: number;
  minLength?: number;
  minimum?: number;
  maximum?: number;
  pattern?: string;
  /** Only in the schema for editors. */
  allOf?: readonly object[];
}

/** One check of a lab, as written in lab.yaml. */
export interface CheckSpec {
  id: string;
  kind: string;
  /** The name of the check in the results. It must not reveal the answer. */
  title: string;
  /** Why the check matters, shown when it fails. */
  why?: string;
  /** Points out of 100. */
  weight: number;
  /** The numbers of the task's items that the check grades. A constraint has none, which is the default if it protects. */
  items?: readonly number[];
  /** The items that must be done before the check can pass. While one of them fails, its failure crosses nothing. */
  after?: readonly number[];
  /** The highest total score while the check fails. */
  maxPoints?: number;
  /** Breaking this constraint costs only its weight. Any other one limits the score. */
  slight?: boolean;
  /** Those of the task's skills that the check tests. Read them with `skillsOfCheck`, which has the defaults. */
  skills?: readonly string[];
  /** The title and the fields of an `object` or `converge` check for real clusters. The simulator ignores it. */
  onRealCluster?: { title: string; within?: number };
}

/** The environment in which a check is evaluated. */
export interface CheckContext {
  world: LabCluster;
  before: LabSnapshot;
  /** Reads a file from a host or, if `host` is undefined, from the user's working directory. */
  readFile(path: string, host?: string): string | undefined;
  /** The lab's files, for commands that a check runs on a copy of the cluster. */
  files: Readonly<Record<string, string>>;
  /** Receives text that is shown with the result of the check with this ID. */
  onOutput?(id: string, output: string): void;
}

/** Something that a check needs to work, and that does not. `why` looks for its cause. */
export type AwaitedState =
  | { kind: 'apiServer' | 'access' }
  /** A condition has read the status of the objects in these variables. */
  | { kind: 'status'; variables: readonly string[] }
  /** `id` identifies the client and the destination within the check. */
  | { kind: 'connection'; id: string }
  | { kind: 'lookup'; name: string };

/** One reason that a check failed: the expected and the actual state. */
export interface Finding {
  expected: string;
  found: string;
  /** The part of `expected` that is lacking, if `expected` does not name it. */
  missing?: string;
  /** The objects or the rules that are responsible. The grader appends this to `found`. */
  source?: string;
  /** The kind of mistake, set only if it is certain that the user had the right intent. */
  slip?: SlipKind;
  /** The highest total score while this finding remains. */
  maxPoints?: number;
  /** It shows a harmless extra. It never limits the score, and the grader gives a constraint a `share`. */
  isSlight?: true;
  /** The part of its weight that the failed check still earns, from 0 to 1. Only a check's first finding has it. */
  share?: number;
  /** The mistake is in an object that exists, so it is crossed whatever the items in `after` do. */
  isIndependent?: true;
  /** The grader moves this to the result. */
  awaited?: AwaitedState;
}

/** The verdict on the state of a cluster at one instant. */
export interface CheckObservation {
  passes: boolean;
  /** Computes the findings. Call it before the cluster changes. */
  describe(): readonly Finding[];
}

/** Yields each observation with the time at which to poll again, and returns the check's findings. */
export type CheckPolls = Generator<CheckObservation & { nextPollAt: Instant }, readonly Finding[], void>;

/** How a check observes a cluster while time passes. */
export interface CheckPolling<Spec extends CheckSpec = CheckSpec> {
  /** Checks of one kind with the same key share a copy, so the key must cover everything that they do to it. */
  copyKey(spec: Spec): string;
  /** Changes the copy before the first poll. Returns a finding if that fails. */
  prepareCopy(spec: Spec, copy: LabCluster, files: CheckContext['files']): Finding | undefined;
  /** Must not change or advance `observed`. `original` is the cluster that it was copied from. */
  poll(spec: Spec, observed: LabCluster, original: LabCluster): CheckPolls;
}

export interface CheckKind<Spec extends CheckSpec = CheckSpec> {
  kind: string;
  description: string;
  /**
   * Whether the check protects existing state rather than testing a goal. Such a check earns points only if a goal
   * check passes too.
   */
  protects?(spec: Spec): boolean;
  /** Whether one of several goals of a failed check is reached. The protective checks then earn their points. */
  isPartlyMet?(spec: Spec, context: CheckContext): boolean;
  /** Whether a finding reports how the cluster behaves, which its users would see, and not how it is configured. */
  isSymptom?(spec: Spec, finding: Finding): boolean;
  /** The fields in addition to those common to all checks. */
  fields: Readonly<Record<string, JsonSchema>>;
  required: readonly string[];
  /** Returns the errors in a check that the schema cannot express. Placeholders are already replaced. */
  validate?(spec: Spec): readonly string[];
  /** The check's CEL expressions, which are type-checked when the lab is loaded. */
  expressions?(spec: Spec): readonly string[];
  /** The variables that the expressions may use in addition to those in `with`. */
  variables?(spec: Spec): readonly string[];
  /**
   * Whether the check reads only the API and the user's working directory and changes no state, so that it can also
   * grade a real cluster.
   */
  anywhere?(spec: Spec): boolean;
  /** Captures the state to compare with later. Called after the lab's setup. */
  remember?(
    spec: Spec,
    scene: Omit<CheckContext, 'before'>,
  ): Partial<{
    object: LabSnapshot['objects'][string];
    file: string | null;
    files: LabSnapshot['files'];
    machines: string[][];
  }>;
  /** Returns the JSON value with which a comparison of sets starts. Called after the lab's setup. */
  baseline?(spec: Spec, world: LabCluster): object | undefined;
  /** The objects for which every version must be recorded after the lab's setup. */
  records?(spec: Spec): readonly ObjectSelection[];
  /** Evaluates the check. Returns no findings if it passes. */
  run(spec: Spec, scene: CheckContext): readonly Finding[];
  /** Finds what the check protects, but no longer works. Called only if no goal fails, which could be the reason. */
  findOutages?(spec: Spec, scene: CheckContext): readonly Finding[];
  /** Evaluates what the user could see at once. The default is `run`, without the times `within` and `hold`. */
  observe?(spec: Spec, scene: CheckContext): readonly Finding[];
  /** Lets the grader run the check together with others, instead of calling `run`. */
  polling?: CheckPolling<Spec>;
}
