// What the incidents of save format 5 were. This copy of their draw and faults.json are frozen: they must not follow
// changes to incidents/draw.ts or to the catalog.
import { createHash } from 'node:crypto';
import { taskLevels } from '../../families/family.ts';
import type { SavedOutline } from '../../labs/outline.ts';
import catalog from './faults.json' with { type: 'json' };

interface FrozenFault {
  id: string;
  layer: string;
  symptom: string;
  needs: readonly string[];
  changes: readonly string[];
  skills: readonly string[];
}

const layers = 'control-plane certificates node runtime dns policy scheduler rbac storage services workloads';
const leadingSymptoms = ['api', 'outage', 'pods', 'api', 'outage', 'pods', 'node', 'node', 'network'];
const targetMinutes = { 1: 7, 2: 12, 3: 20 };

/** The most urgent symptom comes first. */
const symptomTitles = {
  api: 'The cluster cannot be managed',
  outage: 'The application is failing',
  node: 'A node is unhealthy',
  pods: 'New Pods do not start',
  network: 'Pods cannot reach Services',
  rollout: 'A rollout does not complete',
  job: 'A scheduled Job does not complete',
  volumes: 'New Pods with volumes do not start',
  logs: 'Pods cannot be debugged',
  metrics: 'Resource metrics are missing',
  drain: 'A node cannot be drained',
};

function shuffle<Item extends { id: string | number }>(items: readonly Item[], key: string): Item[] {
  return items
    .map((item) => ({ item, rank: createHash('sha256').update(`${key}/${item.id}`).digest().readUInt32BE() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}

const rankOf = (symptom: string): number => Object.keys(symptomTitles).indexOf(symptom);
const depthOf = ({ layer }: FrozenFault): number => layers.split(' ').indexOf(layer);
const needsApiBelow = (lower: FrozenFault, upper: FrozenFault): boolean =>
  upper.symptom === 'api' && depthOf(lower) < depthOf(upper);

const labelsOf = ({ changes, symptom }: FrozenFault): string[] => [
  ...changes,
  ...(symptom === 'node' ? ['hosts'] : []),
  ...(symptom === 'metrics' || symptom === 'logs' ? [symptom] : []),
];

const canCombine = (a: FrozenFault, b: FrozenFault): boolean =>
  a.layer !== b.layer &&
  !(needsApiBelow(a, b) || needsApiBelow(b, a)) &&
  !labelsOf(a).some((label) => labelsOf(b).includes(label));

const hides = (lower: FrozenFault, upper: FrozenFault): boolean =>
  depthOf(lower) < depthOf(upper) &&
  (lower.symptom === 'api' ||
    lower.symptom === upper.symptom ||
    (lower.symptom === 'pods' && ['rollout', 'job', 'volumes'].includes(upper.symptom)));

function addFaults(first: FrozenFault, candidates: FrozenFault[], count: number, symptom?: string): FrozenFault[] {
  const chosen = [first];
  const lacksSymptom = (): boolean => symptom !== undefined && chosen.every((fault) => fault.symptom !== symptom);
  while (chosen.length < count) {
    const free = candidates.filter((fault) => chosen.every((other) => canCombine(fault, other)));
    const partners = free.filter((fault) => hides(fault, first) || hides(first, fault));
    const next =
      count >= 3 && chosen.length === 1
        ? (partners.find((fault) => fault.symptom !== 'api') ?? partners[0])
        : free.find((fault) => !lacksSymptom() || fault.symptom === symptom);
    if (!next) break;
    chosen.push(next);
  }
  return lacksSymptom() ? [] : chosen.sort((a, b) => depthOf(a) - depthOf(b));
}

function drawFaults(id: string, level: number, layer: string | undefined, seed: number): FrozenFault[] {
  const count = level === 3 ? (shuffle([{ id: 3 }, { id: 4 }], `${id}/count`)[0]?.id ?? level) : level;
  const applications = shuffle(catalog.applications, `${id}/application`);
  const shuffled = shuffle<FrozenFault>(catalog.faults, `${id}/fault`);
  const symptoms = level === 3 ? new Set([...leadingSymptoms.slice(seed % 9), ...leadingSymptoms]) : [];
  const supports = (features: readonly string[], { needs }: FrozenFault): boolean =>
    needs.every((feature) => features.includes(feature));
  for (const leading of [...symptoms, undefined]) {
    const allowed = shuffled.filter(({ symptom }) => !leading || rankOf(symptom) >= rankOf(leading));
    for (const first of allowed.filter((fault) => fault.layer === (layer ?? fault.layer))) {
      const application = applications.find(({ features }) => supports(features, first));
      const candidates = application && allowed.filter((fault) => supports(application.features, fault));
      const faults = candidates ? addFaults(first, candidates, count, leading) : [];
      if (faults.length === count) return faults;
    }
  }
  return [];
}

/** Returns undefined unless the ID is that of an incident of that format. */
export function outlineLegacyIncident(id: string): SavedOutline | undefined {
  const [, digit, layer, seed] = /^incident-([123])-(?:([a-z-]+)-)?(0|[1-9]\d{0,8})$/.exec(id) ?? [];
  const level = taskLevels.find((candidate) => String(candidate) === digit);
  const faults = level ? drawFaults(id, level, layer, Number(seed)) : [];
  const [, title] =
    Object.entries(symptomTitles).find(([name]) => faults.some(({ symptom }) => symptom === name)) ?? [];
  if (!level || !title) return undefined;
  return {
    title: `Incident ${seed}, level ${level}: ${title}`,
    domain: 'troubleshooting',
    competency: 'Troubleshoot clusters and nodes',
    difficulty: level,
    minutes: targetMinutes[level],
    skills: [...new Set(faults.flatMap(({ skills }) => skills))],
    faults: faults.map((fault) => fault.id),
  };
}
