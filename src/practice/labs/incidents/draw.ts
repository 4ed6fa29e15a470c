// Draws the faults, the application and the names of an incident from its options.
import { hash } from 'node:crypto';
import type { PlaceholderValues } from '../lab.ts';
import { fillPlaceholders } from '../values.ts';
import { formatIncidentId } from './id.ts';
import { faultLayerNames } from './layers.ts';
import { type SymptomName, symptomNames } from './symptoms.ts';
import type { Distraction, Fault, IncidentApplication, IncidentCatalog, IncidentOptions } from './types.ts';

export interface IncidentDraw {
  application: IncidentApplication;
  values: PlaceholderValues;
  /** Lowest layer first. */
  faults: readonly Fault[];
  distractions: readonly Distraction[];
}

/** The placeholders that are drawn for every incident, in addition to the names of its application. */
export const commonPlaceholders = ['node', 'other_node', 'tier', 'request'];

export const supportsFault = ({ features }: IncidentApplication, { needs }: Fault): boolean =>
  needs.every((feature) => features.includes(feature));

const rankOf = (key: string, name: string): number => Number.parseInt(hash('sha256', `${key}/${name}`).slice(0, 8), 16);

/**
 * Shuffles by giving each item its own rank, so adding an item to the catalog changes only the incidents that draw it.
 */
function shuffle<Item>(items: readonly Item[], key: string, nameOf: (item: Item) => string): Item[] {
  return items
    .map((item) => ({ item, rank: rankOf(key, nameOf(item)) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}

/** Whether the fault ranks low enough that the options are likely to draw it first. It costs one hash, and a draw over a hundred. */
export const isLikelyFirstFault = ({ faults }: IncidentCatalog, options: IncidentOptions, fault: string): boolean =>
  rankOf(`${formatIncidentId(options)}/fault`, fault) < 2 ** 32 / faults.length;

const idOf = ({ id }: { id: string }): string => id;

const depthOf = ({ layer }: Fault): number => faultLayerNames.indexOf(layer);

const needsApiBelow = (lower: Fault, upper: Fault): boolean =>
  upper.symptom === 'api' && depthOf(lower) < depthOf(upper);

/**
 * What a fault modifies or relies on. An unhealthy node loses its Pods, and two causes of missing metrics or logs would
 * hide each other's evidence.
 */
const labelsOf = ({ changes, symptom }: Fault): readonly string[] => [
  ...changes,
  ...(symptom === 'node' ? ['hosts'] : []),
  ...(symptom === 'metrics' || symptom === 'logs' ? [symptom] : []),
];

const canCombine = (a: Fault, b: Fault): boolean =>
  a.layer !== b.layer &&
  // Such a pair would be injected into a cluster that has no API, or repaired in the wrong order.
  !(needsApiBelow(a, b) || needsApiBelow(b, a)) &&
  !labelsOf(a).some((label) => labelsOf(b).includes(label));

/** The symptoms that Pods which do not start would also explain. */
const needsNewPods: readonly SymptomName[] = ['rollout', 'job', 'volumes'];

/** Whether repairing `lower` reveals `upper`: the API was unavailable before, or a symptom that it explained persists. */
const hides = (lower: Fault, upper: Fault): boolean =>
  depthOf(lower) < depthOf(upper) &&
  (lower.symptom === 'api' ||
    lower.symptom === upper.symptom ||
    (lower.symptom === 'pods' && needsNewPods.includes(upper.symptom)));

/** An unavailable API hides any fault, so it is the last choice. Otherwise, most incidents would start with it. */
function findHiddenPartner(first: Fault, free: readonly Fault[]): Fault | undefined {
  const partners = free.filter((fault) => hides(fault, first) || hides(first, fault));
  return partners.find(({ symptom }) => symptom !== 'api') ?? partners[0];
}

/** Adds faults from `candidates` to the first one until the level has enough. One of them must have `symptom`, if set. */
function addFaults(first: Fault, candidates: readonly Fault[], count: number, symptom?: SymptomName): Fault[] {
  const chosen = [first];
  const lacksSymptom = (): boolean => symptom !== undefined && chosen.every((fault) => fault.symptom !== symptom);
  while (chosen.length < count) {
    const free = candidates.filter((fault) => chosen.every((other) => canCombine(fault, other)));
    const needsHiddenFault = count >= 3 && chosen.length === 1;
    const next = needsHiddenFault
      ? findHiddenPartner(first, free)
      : free.find((fault) => !lacksSymptom() || fault.symptom === symptom);
    if (!next) break;
    chosen.push(next);
  }
  return lacksSymptom() ? [] : chosen.sort((a, b) => depthOf(a) - depthOf(b));
}

/**
 * A task starts with its most urgent symptom. Among three or four arbitrary faults, that would nearly always be an
 * unavailable API or an outage, so the seeds of level 3 take turns through this list. Few faults hide each other among
 * those with the symptom `network`, and none among the less urgent ones.
 */
const leadingSymptoms: readonly SymptomName[] = [
  'api',
  'outage',
  'pods',
  'api',
  'outage',
  'pods',
  'node',
  'node',
  'network',
];

/** The seed's own symptom, followed by those to try if no faults fit it. */
const listLeadingSymptoms = (seed: number): Set<SymptomName> =>
  new Set([...leadingSymptoms.slice(seed % leadingSymptoms.length), ...leadingSymptoms]);

const urgencyOf = (symptom: SymptomName): number => -symptomNames.indexOf(symptom);

function drawValues(application: IncidentApplication, key: string): PlaceholderValues {
  const [names = {}] = shuffle(application.names, `${key}/names`, ({ ns }) => String(ns));
  const [node = '', otherNode = ''] = shuffle(['node01', 'node02'], `${key}/node`, String);
  const [tier = ''] = shuffle(['front', 'back'], `${key}/tier`, String);
  return {
    ...names,
    node,
    other_node: otherNode,
    tier: String(names[tier]),
    request: fillPlaceholders(application.request.run, names),
    list_routes: fillPlaceholders(application.listRoutes, names),
  };
}

/** Returns undefined if the catalog does not have enough faults that can be combined. */
export function drawIncident(catalog: IncidentCatalog, options: IncidentOptions): IncidentDraw | undefined {
  const key = formatIncidentId(options);
  const [count = 1] = options.level === 3 ? shuffle([3, 4], `${key}/count`, String) : [options.level];
  const applications = shuffle(catalog.applications, `${key}/application`, idOf);
  const shuffled = shuffle(catalog.faults, `${key}/fault`, idOf);
  // The last attempt accepts any symptom, for a layer whose faults fit none of the leading ones.
  for (const leading of [...(options.level === 3 ? listLeadingSymptoms(options.seed) : []), undefined]) {
    const allowed = shuffled.filter(({ symptom }) => !leading || urgencyOf(symptom) <= urgencyOf(leading));
    for (const first of allowed.filter(({ layer }) => layer === (options.layer ?? layer))) {
      const application = applications.find((candidate) => supportsFault(candidate, first));
      if (!application) continue;
      const candidates = allowed.filter((fault) => supportsFault(application, fault));
      const faults = addFaults(first, candidates, count, leading);
      if (faults.length < count) continue;
      const distractions = options.level === 3 ? shuffle(catalog.distractions, `${key}/distraction`, idOf) : [];
      return { application, values: drawValues(application, key), faults, distractions: distractions.slice(0, 2) };
    }
  }
  return undefined;
}
