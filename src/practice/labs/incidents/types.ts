// The building blocks of incidents (applications, faults and distractions), and the plan of one generated incident.
import type { ProfileName } from '#cluster/profiles/names.ts';
import type { TrafficFlow } from '../checks/traffic/spec.ts';
import type { PassageId } from '../pages/references.ts';
import type { VersionedContent } from '../versionedContent.ts';
import type { FaultLayer } from './layers.ts';
import type { ObservationName } from './observations.ts';
import type { SymptomName } from './symptoms.ts';

/** A script that runs as root: on the base host if it is a string. */
export type InjectionStep = string | { host: string; run: string };

/** A command for the base host, and a regular expression for its output. */
export interface ExpectedOutput {
  run: string;
  pattern: string;
}

interface FaultEvidence extends ExpectedOutput {
  /** The command prints an error, and not the faulty setting, so the second hint may show it. */
  isError?: boolean;
  /** Matches once the other side of the mismatch has been changed. That is a right repair, but leaves the evidence. */
  unless?: ExpectedOutput;
}

/** Selects fields of a workload of the application. */
export interface FieldRule {
  /** For example `Deployment web`. */
  object: string;
  /** A regular expression for the names of the fields, as findings print them. */
  field: string;
  /** A regular expression for the new value, which is empty if the field was removed. */
  to?: string;
}

/** What a ticket of level 1 reports. */
export interface FaultObservation {
  as: ObservationName;
  /** The node, the Deployment or the status code, if the observation names one. */
  subject?: string | number;
}

/** The ways in which the proofs derive a repair from the difference between the healthy and the broken cluster. */
export const candidateKinds = [
  'delete-addition',
  'delete-field',
  'delete-item',
  'delete-line',
  'delete-object',
  'other-side',
  'copy-file',
  'roll-back',
  'remove-probes',
  'remove-resources',
  'skip-verification',
  'admin-conf',
] as const;

export type CandidateKind = (typeof candidateKinds)[number];

/** The reason for which a repair is right, or the one for which it is wrong. */
export type CandidateVerdict = { right: string; wrong?: never } | { wrong: string; right?: never };

export interface Fault {
  id: string;
  layer: FaultLayer;
  /** The IDs of the skills that the fault trains, main skill first. */
  skills: readonly string[];
  /** The cause, in one sentence. */
  title: string;
  symptom: SymptomName;
  observed: FaultObservation;
  /** The passage that teaches the cause and its repair. */
  passage: PassageId;
  /** The features that the application must have. */
  needs: readonly string[];
  /** What the fault modifies. Two faults that modify the same thing are never combined. */
  changes: readonly string[];
  inject: readonly InjectionStep[];
  /** Matches while the fault is present, and no longer after a repair. */
  evidence: FaultEvidence;
  /** Steps that follow the failing request. They precede `investigation`, unless another fault breaks the request too. */
  trace?: string;
  /** The tier whose init container fails to use the network, so that its log can also show another fault. */
  initClient?: string;
  /** The steps of the solution that lead from the symptom to the cause. */
  investigation: string;
  repair: string;
  /** Objects in the application's namespace that the fault adds and a repair must not disable, as `RESOURCE/NAME`. */
  keep: readonly string[];
  /** Connections that a repair may allow although a healthy or kept NetworkPolicy denies them. */
  mayAllow: readonly TrafficFlow[];
  /** Fields of the application to which a repair may give a value that is neither the healthy nor the broken one. */
  mayChange: readonly FieldRule[];
  /** Fields that the fault adds to the application and that a repair must not remove. */
  mustKeep: readonly FieldRule[];
  /** Other correct repairs. */
  also: readonly string[];
  /** Repairs that are incomplete or harmful. */
  wrong: readonly string[];
  /** Repairs that last only until the next reboot. */
  temporary: readonly string[];
  /** A last step of the solution, which reveals the temporary repairs. */
  verification?: string;
  /** The verdicts on derived repairs that no general rule decides. */
  candidates: Partial<Record<CandidateKind, CandidateVerdict>>;
  explanation: string;
}

/** Something that looks wrong but does not affect health. */
export interface Distraction {
  id: string;
  inject: readonly InjectionStep[];
  explanation: string;
}

export interface IncidentApplication extends VersionedContent {
  id: string;
  profile: ProfileName;
  features: readonly string[];
  /** Alternative sets of names, each with a value for every placeholder. */
  names: readonly Readonly<Record<string, string>>[];
  description: string;
  manifest: string;
  /** Setup steps that store the application's data after it has started. */
  prepare: readonly string[];
  request: ExpectedOutput;
  /** A command that lists what routes an external request to the first Service. */
  listRoutes: string;
  data: ExpectedOutput;
  /** The `HOST:PORT` addresses that Pods in other namespaces must not reach. */
  isolated: readonly string[];
}

export interface IncidentCatalog {
  applications: readonly IncidentApplication[];
  faults: readonly Fault[];
  distractions: readonly Distraction[];
}

export type IncidentLevel = 1 | 2 | 3;

/** Everything that determines an incident, given the catalog. */
export interface IncidentOptions {
  level: IncidentLevel;
  /** At least one fault is in this layer. */
  layer?: FaultLayer | undefined;
  seed: number;
}

/** A fault whose placeholders have been replaced. */
export interface PlannedFault
  extends Pick<Fault, 'id' | 'inject' | 'evidence' | 'repair' | 'also' | 'wrong' | 'temporary'> {
  /** The advice for its layer, a command for that layer, and the cause. */
  hints: readonly string[];
  /** For the hint before those. Incidents that an earlier release generated do not have it. */
  firstLook?: { symptom: SymptomName; command: string };
  /** The commands that show its symptom. Incidents that an earlier release generated do not have them. */
  symptom?: string;
  /** The passage of its cause. Incidents that an earlier release generated do not have it. */
  passage?: PassageId;
  /** The passage of its symptom. Incidents that an earlier release generated do not have it. */
  symptomPassage?: PassageId;
  /** Its position in the solution, which the hints follow. Incidents that an earlier release generated do not have it. */
  rank?: number;
}

/** The part of a generated lab that is specific to incidents. It is saved with the lab, so it outlives the catalog. */
export interface IncidentPlan {
  /** The objects of the application, which are created before the lab's setup steps. */
  manifest: string;
  /** In the order of diagnosis, lowest layer first. They are injected in the reverse order. */
  faults: readonly PlannedFault[];
  distractions: readonly InjectionStep[];
}
