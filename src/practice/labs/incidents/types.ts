// The building blocks of incidents (applications, faults and distractions), and the plan of one generated incident.
import type { ProfileName } from '#cluster/profiles/names.ts';
import type { TrafficFlow } from '../checks/traffic/spec.ts';
import type { FaultLayer } from './layers.ts';
import type { SymptomName } from './symptoms.ts';
import type { VersionedContent } from '../versionedContent.ts';

/** A script that runs as root: on the base host if it is a string. */
export type InjectionStep = string | { host: string; run: string };

/** A command for the base host, and a regular expression for its output. */
export interface ExpectedOutput {
  run: string;
  pattern: string;
}

export interface Fault {
  id: string;
  layer: FaultLayer;
  /** The IDs of the skills that the fault trains, main skill first. */
  skills: readonly string[];
  /** The cause, in one sentence. */
  title: string;
  symptom: SymptomName;
  /** The features that the application must have. */
  needs: readonly string[];
  /** What the fault modifies. Two faults that modify the same thing are never combined. */
  changes: readonly string[];
  inject: readonly InjectionStep[];
  /** Matches while the fault is present, and no longer after a repair. */
  evidence: ExpectedOutput;
  repair: string;
  /** Objects in the application's namespace that the fault adds and a repair must not disable, as `RESOURCE/NAME`. */
  keep: readonly string[];
  /** Connections that a repair may allow although a NetworkPolicy in `keep` denies them. */
  mayAllow: readonly TrafficFlow[];
  /** Other correct repairs. */
  also: readonly string[];
  /** Repairs that are incomplete or harmful. */
  wrong: readonly string[];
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
export interface PlannedFault extends Pick<Fault, 'id' | 'inject' | 'evidence' | 'repair' | 'also' | 'wrong'> {
  /** Where to look, the command that shows the evidence, and the cause. */
  hints: readonly string[];
  /** The commands that show its symptom. Incidents that an earlier release generated do not have them. */
  symptom?: string;
}

/** The part of a generated lab that is specific to incidents. It is saved with the lab, so it outlives the catalog. */
export interface IncidentPlan {
  /** The objects of the application, which are created before the lab's setup steps. */
  manifest: string;
  /** In the order of diagnosis, lowest layer first. They are injected in the reverse order. */
  faults: readonly PlannedFault[];
  distractions: readonly InjectionStep[];
}
