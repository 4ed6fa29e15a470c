// The types of a loaded lab: its text, its cluster setup, and the checks on the final state.

import type { ProfileName } from '#cluster/profiles/names.ts';
import type { LegacyBehavior } from '#linux/host/index.ts';
import type { CheckSpec } from './checks/kind.ts';
import type { SafeguardGroup } from './checks/safeguards/spec.ts';
import type { ProofExemption } from './exemptions.ts';
import type { IncidentPlan } from './incidents/types.ts';
import type { LabSymptom, PassageId } from './pages/references.ts';
import type { LabHostFile, LabPage, LabSource, LabStep } from './steps/types.ts';
import type { VersionedContent } from './versionedContent.ts';

export const domains = {
  'cluster-architecture': 'Cluster Architecture, Installation & Configuration',
  'workloads-scheduling': 'Workloads & Scheduling',
  'services-networking': 'Services & Networking',
  storage: 'Storage',
  troubleshooting: 'Troubleshooting',
} as const;

export type ExamDomain = keyof typeof domains;

const idPrefixes: Readonly<Record<string, ExamDomain>> = {
  ca: 'cluster-architecture',
  wl: 'workloads-scheduling',
  sn: 'services-networking',
  st: 'storage',
  ts: 'troubleshooting',
};

/** Returns the domain that the prefix of a lab's ID stands for, such as `wl-`. */
export const domainOfId = (id: string): ExamDomain | undefined => idPrefixes[/^([a-z]{2})-/.exec(id)?.[1] ?? ''];

/** Each domain's share of the exam, in percent. */
export const domainWeights: Readonly<Record<ExamDomain, number>> = {
  troubleshooting: 30,
  'cluster-architecture': 25,
  'services-networking': 20,
  'workloads-scheduling': 15,
  storage: 10,
};

/** From the largest to the smallest share. */
export const examDomains = Object.keys(domainWeights) as ExamDomain[];

export type PlaceholderValue = string | number;

/** The values of one attempt, by placeholder name. */
export type PlaceholderValues = Readonly<Record<string, PlaceholderValue>>;

/** Each list contains either single values or records of related values. */
export type ValueLists = Readonly<Record<string, readonly (PlaceholderValue | PlaceholderValues)[]>>;

/** A page of the official documentation. */
export interface DocsLink {
  title: string;
  url: string;
  /** The search term that finds the page on its site. */
  search?: string;
  /** The heading of the section that has the example. */
  section?: string;
}

/** The number of an item, or all constraints of a task. */
export type BrokenItem = number | 'constraints';

export interface Lab extends VersionedContent {
  id: string;
  title: string;
  domain: ExamDomain;
  /** The competency, as worded in the curriculum. */
  competency: string;
  /** The IDs of the skills that the lab trains, main skill first. Defaults to the skills of the competency. */
  skills?: readonly string[];
  /** The IDs of related pages of the built-in documentation. Defaults to the first page for the competency. */
  pages?: readonly string[];
  docs?: readonly DocsLink[];
  difficulty: 1 | 2 | 3;
  /** The target time for a prepared candidate. */
  minutes: number;
  profile: ProfileName;
  /** Markdown. */
  task: string;
  /** The numbers of the items that leave nothing to grade, such as "Find the cause". */
  ungradedItems?: readonly number[];
  /** The namespace of the task. */
  namespace?: string;
  /** The host on which the task is solved. Defaults to the base host. */
  host?: string;
  /** Further hosts that the user may need to connect to. */
  hosts?: readonly string[];
  /** The lab also works on a real cluster: neither the setup nor the solution modifies existing objects. */
  anywhere?: boolean;
  /** Whether finding a fault is the task. Read it with `hidesFault`, which has the default. */
  hidesFault?: boolean;
  /** The numbers of the items that say what to do, and so have no fault to hide. */
  statedItems?: readonly number[];
  /** By item number: the passage that teaches the item, or the cause of its hidden fault. Read it with `selectPassages`. */
  passages?: Readonly<Record<number, PassageId>>;
  /** Set if the task hides a fault. The main symptom is first. */
  symptoms?: readonly LabSymptom[];
  /** Set only on a saved lab, by a migration. Its clusters keep these behaviors. */
  legacyBehaviors?: readonly LegacyBehavior[];
  /** Ordered from a nudge to nearly the answer. */
  hints: readonly string[];
  /** For each hint, the IDs of the checks that it helps with. None if it is about the whole task. */
  hintChecks?: readonly (readonly string[])[];
  /** The setup steps that bring a new cluster into the lab's initial state. */
  prepare: readonly string[];
  /** The names of the lab's files that are copied to the user's working directory. */
  given: readonly string[];
  /** Set if the task starts with an answer, as in a final check: its files in the working directory, by name. */
  answerFiles?: Readonly<Record<string, string>>;
  checks: readonly CheckSpec[];
  /** In a built-in task: the safeguards that a correct answer turns off. */
  mayDisable?: readonly SafeguardGroup[];
  /** Why the solution works, in Markdown. Shown afterward. */
  explanation: string;
  /** The contents of the files in files/, by name. */
  files: Readonly<Record<string, string>>;
  /** The contents of solution.sh. */
  solution: string;
  /** The contents of wrong/*.sh, by name. */
  wrong: Readonly<Record<string, string>>;
  /** What each wrong answer with a label must cross, by its name in `wrong`. */
  breaks?: Readonly<Record<string, readonly BrokenItem[]>>;
  /** The contents of also/*.sh, by name: other correct solutions. */
  also: Readonly<Record<string, string>>;
  exemptions?: readonly ProofExemption[];
  /**
   * Values that differ between attempts, by name. `__NAME__` in the lab's text is a placeholder for one entry of the
   * list.
   */
  values?: ValueLists;
  /** Set for a generated incident: the faults to inject after the setup. */
  incident?: IncidentPlan;
  /** The host on which the user starts, as root. By default, the user is `candidate` on the base host. */
  login?: string;
  hostFiles?: readonly LabHostFile[];
  /** Set for a `Tutorial`. */
  kind?: 'tutorial';
  /** If set, `task`, `hints`, `checks` and the solutions are empty until `labAtPage` selects a step. */
  steps?: readonly LabStep[];
  intro?: LabPage;
  finish?: LabPage;
  /** The directory in which the output of background scripts is stored on the host. */
  logDirectory?: string;
  /** Set for an imported scenario, in which text such as `__NAME__` is not a placeholder. */
  isVerbatim?: true;
  /** Set if `cka-lab play` opened the lab. Such a lab is untrusted, and does not count toward progress. */
  source?: LabSource;
}

export type LabOutline = Pick<Lab, 'id' | 'title' | 'domain' | 'competency' | 'skills' | 'difficulty' | 'minutes'>;

/** The files to copy to the user's working directory, with their contents. */
export const givenFilesOf = (lab: Lab): Record<string, string> => ({
  ...Object.fromEntries(lab.given.map((name) => [name, lab.files[name] as string])),
  ...lab.answerFiles,
});

/** The task of a final check as it was before it was answered. */
export const withoutAnswerFiles = ({ answerFiles: _, ...lab }: Lab): Lab => lab;
