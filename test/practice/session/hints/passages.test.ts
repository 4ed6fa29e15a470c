// Tests which passage of Docs the hints, F8 and an exam's report name, and that none reveals a hidden fault.
import { describe, expect, it } from 'vitest';
import { readIncidentCatalog, readLabs, readPages } from '#app/content/labs.ts';
import { generateIncident } from '#practice/labs/incidents/generate.ts';
import type { CheckResult, Lab } from '#practice/labs/index.ts';
import type { DocsPassage } from '#practice/labs/pages/passages.ts';
import type { Opened, TaskRecord } from '#practice/progress/index.ts';
import type { SavedDiagnosis } from '#practice/review/record.ts';
import { DocsCatalog } from '#practice/session/docsCatalog.ts';
import { addDiagnosedPassages, listLostPassages, listTaskPassages } from '#practice/session/exams/passages.ts';
import { chooseHints } from '#practice/session/hints/choose.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { sampleDiagnosis } from '../../diagnosis/sample.ts';
import { initialClusterState } from '../../labs/learner.ts';

const pages = readPages();
const docs = new DocsCatalog({ pages: readPages });

const getLab = (id: string): Lab => readLabs().find((lab) => lab.id === id) ?? expect.unreachable();
const idOf = (passage: DocsPassage | undefined) => passage && `${passage.page.id}#${passage.section.id}`;

const stated = getLab('wl-cronjob-sidecar-priority');
const hidden = getLab('ts-node-swap-after-reboot');
const { passages: _, symptoms: __, ...savedWithout } = hidden;
const symptom = 'nodes#check-the-node';
const cause = 'prepare-machines#disable-swap-and-configure-the-kernel';

/** The results of a task in which only these items fail. */
const failItems = (lab: Lab, ...failing: number[]): CheckResult[] =>
  lab.checks.map(({ id, kind, title, weight, items = [], after = [] }) => {
    const passed = !items.some((item) => failing.includes(item));
    const waits = !passed && after.some((item) => failing.includes(item));
    return { id, kind, title, weight, items, passed, points: 0, findings: [], ...(waits && { after }) };
  });

describe('the hints before any work', () => {
  function listPassages(lab: Lab) {
    const store = createMemorySessionStore([], initialClusterState, () => 0, { pages });
    const reviews = {
      mayHaveStarted: () => false,
      load: () => undefined,
      isChecked: () => false,
      diagnose: () => expect.unreachable(),
    };
    const series = chooseHints(store, reviews, lab, {} as Opened, undefined);
    return series?.hints.map(({ passage }) => idOf(passage));
  }

  it('name the passage of each item once', () => {
    expect(listPassages(stated)).toEqual(['sidecars#overview', 'priority#overview', 'jobs#overview']);
  });

  it('name that of a hidden cause only in the last hint', () => {
    expect(listPassages(hidden)).toEqual([symptom, undefined, cause]);
  });

  it('name none for a task that was saved without passages', () => {
    expect(listPassages(savedWithout)).toEqual([undefined, undefined, undefined]);
  });
});

describe('F8', () => {
  const open = (lab: Lab, results: CheckResult[] | undefined, isCauseNamed = false) =>
    idOf(docs.findOpenPassage(lab, results, isCauseNamed));

  it('opens the passage of the first open item', () => {
    expect(open(stated, undefined)).toBe('sidecars#overview');
    expect(open(stated, failItems(stated, 2, 3))).toBe('priority#overview');
    expect(open(stated, failItems(stated))).toBeUndefined();
  });

  it('opens that of the cause once it is named, unless another cause is still hidden', () => {
    const twoCauses = getLab('wl-rollout-stuck');

    expect([open(hidden, undefined), open(hidden, undefined, true)]).toEqual([symptom, cause]);
    expect(open(twoCauses, failItems(twoCauses, 2), true)).toBe('pods#overview');
  });

  it("opens a stated item's own passage in a task that hides a fault", () => {
    const lab = getLab('sn-pod-port-conflict');
    expect([open(lab, undefined), open(lab, failItems(lab, 2))]).toEqual(['pods#overview', 'services#overview']);
  });
});

describe("an exam's report", () => {
  function report(lab: Lab, results: CheckResult[], found: Partial<SavedDiagnosis> = {}, opened = true) {
    const task = { opened, results } as unknown as TaskRecord;
    const saved = { key: '', diagnosis: undefined, hasStarted: false, isComplete: true, ...found };
    const { passages } = addDiagnosedPassages({ ...task, ...listTaskPassages(lab, task, pages) }, saved);
    return listLostPassages(passages, results).map(idOf);
  }
  const chain = { symptom: null, steps: [], cause: {} } as unknown as SavedDiagnosis['chain'] & {};

  it('names a passage for every lost item of a displayed task, also if it waits for another', () => {
    expect(report(stated, failItems(stated, 1, 3))).toEqual(['sidecars#overview', 'jobs#overview']);
    expect(report(stated, failItems(stated, 1, 3), {}, false)).toEqual([]);
  });

  it('names that of the symptom for an untouched fault, and that of the cause after work on it', () => {
    const results = failItems(hidden, 1, 2);

    expect(report(hidden, results, { chain })).toEqual([symptom]);
    expect(report(hidden, results, { hasStarted: true })).toEqual([symptom]);
    expect(report(hidden, results, { hasStarted: true, chain })).toEqual([cause]);
  });

  it('names one passage for the symptom of an incident', () => {
    const lab =
      generateIncident(readIncidentCatalog(), { level: 1, layer: 'control-plane', seed: 0 }) ?? expect.unreachable();
    const results = failItems(lab).map(({ items: _items, ...result }) => ({ ...result, passed: false }));

    expect(report(lab, results, { chain })).toEqual([lab.symptoms?.[0]?.passage]);
  });

  it('prefers the passage with the wrong field, for its item only', () => {
    const results = failItems(stated, 1, 2);
    const passage = docs.findOpenPassage(hidden, undefined, false);
    const check = results.find(({ items }) => items?.includes(2))?.id ?? '';
    const diagnosis = { ...sampleDiagnosis, gap: { rule: [], details: [], passage, check } };

    expect(report(stated, results, { diagnosis, hasStarted: true })).toEqual(['sidecars#overview', symptom]);
  });
});
