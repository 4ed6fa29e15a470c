// The entries of the lab list, and how the app and the command line filter them.

import { getOwn } from '#lib/json.ts';
import {
  createLabMatcher,
  drawValues,
  type ExamDomain,
  isDomain,
  type Lab,
  type LevelName,
  levelNameOf,
  levelNames,
  translateKoreanTerms,
  withValues,
} from '../../labs/index.ts';
import type { LabRecord } from '../../progress/index.ts';

/** `due` means solved and due for review. `passed` means that a real cluster could grade only some checks, which passed. */
export const labStates = ['new', 'open', 'tried', 'solved', 'due', 'passed'] as const;

/** An entry in the lab list. */
export interface LabSummary {
  lab: Lab;
  state: (typeof labStates)[number];
  record: LabRecord | undefined;
}

export interface LabFilter {
  /** Search terms, all of which must match. The name of a domain, difficulty or state selects exactly those labs. */
  query: string;
  difficulty?: LevelName | undefined;
  state?: LabSummary['state'] | undefined;
}

const domainsByShortName: Readonly<Record<string, ExamDomain>> = {
  architecture: 'cluster-architecture',
  workloads: 'workloads-scheduling',
  networking: 'services-networking',
};

function createTermMatcher(term: string): (summary: LabSummary) => boolean {
  const domain = isDomain(term) ? term : getOwn(domainsByShortName, term);
  if (domain) return ({ lab }) => lab.domain === domain;
  if (labStates.some((state) => state === term)) return ({ state }) => state === term;
  if (levelNames.some((name) => name === term)) return ({ lab }) => levelNameOf(lab.difficulty) === term;
  const isAbout = createLabMatcher(term);
  return ({ lab }) => lab.domain.split('-').some((word) => word.startsWith(term)) || isAbout(lab);
}

export function filterLabs(labs: readonly LabSummary[], { query, difficulty, state }: LabFilter): LabSummary[] {
  const terms = [...translateKoreanTerms(query).toLowerCase().split(/\s+/), difficulty ?? '', state ?? ''].filter(
    Boolean,
  );
  const matchers = terms.map(createTermMatcher);
  return labs.filter((summary) => matchers.every((matches) => matches(summary)));
}

/** Returns the lab with the values of its next attempt. */
export const previewLab = ({ lab, record }: LabSummary): Lab => withValues(lab, drawValues(lab, record?.attempts ?? 0));
