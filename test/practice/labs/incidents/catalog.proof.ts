// Tests the catalog of faults and what is drawn from it, without running a cluster.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { drawIncident } from '#practice/labs/incidents/draw.ts';
import { faultSchemaDocument } from '#practice/labs/incidents/schema.ts';
import { symptomNames, symptoms } from '#practice/labs/incidents/symptoms.ts';
import {
  chooseIncidentSeed,
  faultLayerNames,
  formatIncidentId,
  loadFault,
  outlineIncident,
  parseIncidentId,
} from '#practice/labs/index.ts';
import { createIncident, createIncidentWith } from './proof.ts';

const catalog = readIncidentCatalog();
const readLabsFile = (path: string): string =>
  readFileSync(new URL(`../../../../labs/incidents/${path}`, import.meta.url), 'utf8').replaceAll('\r', '');

describe('the catalog', () => {
  it('has unique fault IDs', () => {
    const ids = catalog.faults.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
  });

  // Few faults prevent a drain and nothing else.
  it.each(symptomNames.filter((name) => name !== 'drain'))('has at least five causes of the symptom %s', (name) => {
    expect(catalog.faults.filter(({ symptom }) => symptom === name).length).toBeGreaterThanOrEqual(5);
  });

  it('has a current schema file', () => {
    expect(JSON.parse(readLabsFile('fault.schema.json'))).toEqual(faultSchemaDocument());
  });

  it.each([
    ['layer: services', 'layer: service', `3:8: must be one of ${faultLayerNames.join(', ')}`],
    ['changes: [service]', 'needs: [mesh]', '9:8: no application has all of these features'],
    [
      'set selector service __TIER__',
      'set selector service __DB__',
      '11:3: __DB__ is not defined by the application shop',
    ],
    ['as: failing-requests', 'as: no-pods', '7:16: belongs to the symptom pods'],
    ['as: failing-requests', 'as: http-status', '7:11: http-status needs a subject'],
    ['changes: [service]', "mayChange: [{object: Deployment web, field: '('}]", '9:45: Invalid regular expression'],
    ['changes: [service]', 'candidates: {other-side: {}}', '9:26: must have either right or wrong'],
  ])('reports the position of an error: %s to %s', (from, to, message) => {
    const text = readLabsFile('faults/services/service-selector.yaml').replace(from, to);
    expect(() => loadFault('service-selector.yaml', text, catalog.applications)).toThrow(
      `service-selector.yaml:${message}`,
    );
  });
});

describe('drawing', () => {
  it.each(faultLayerNames)('finds an incident of each level with a fault in the layer %s', (layer) => {
    for (const level of [1, 2, 3] as const) {
      const options = { level, layer, seed: 7 };
      const { faults = [], distractions } = drawIncident(catalog, options) ?? {};
      expect(faults.map((fault) => fault.layer)).toContain(layer);
      expect(Math.min(faults.length, 3)).toBe(level);
      expect(distractions).toHaveLength(level === 3 ? 2 : 0);
      expect(parseIncidentId(formatIncidentId(options))).toEqual(options);
    }
  });

  it('starts at most a quarter of the level 3 incidents with the same symptom', () => {
    const titles = Array.from({ length: 1000 }, (_, seed) => outlineIncident(catalog, { level: 3, seed })?.title);
    const counts = symptomNames.map((name) => titles.filter((title) => title?.endsWith(symptoms[name].title)).length);
    expect(counts.reduce((sum, count) => sum + count)).toBe(titles.length);
    expect(Math.max(...counts)).toBeLessThanOrEqual(titles.length / 4);
  });

  it.each([1, 2, 3] as const)('chooses seeds that do not repeat a fault in six incidents of level %i', (level) => {
    const history = ['ts-kubelet-stopped'];
    const faults = Array.from({ length: 6 }, () => {
      const options = { level, seed: chooseIncidentSeed(catalog, { level, seed: 100 }, history) };
      history.push(formatIncidentId(options));
      return drawIncident(catalog, options)?.faults.map(({ id }) => id);
    }).flat();
    expect(history[1]).toBe(`incident-${level}-100`);
    expect(faults).toEqual([...new Set(faults)]);
  });

  it('repeats the oldest fault once the user has met all faults of a layer', () => {
    const history: string[] = [];
    const options = { level: 1, layer: 'rbac', seed: 1 } as const;
    const count = catalog.faults.filter(({ layer }) => layer === options.layer).length;
    const faults = Array.from({ length: count + 1 }, () => {
      const chosen = { ...options, seed: chooseIncidentSeed(catalog, options, history) };
      history.push(formatIncidentId(chosen));
      return drawIncident(catalog, chosen)?.faults[0]?.id;
    });
    expect(new Set(faults).size).toBe(count);
    expect(faults.at(-1)).toBe(faults[0]);
  });

  it('reports the symptoms that an unavailable API hides', () => {
    const faults = catalog.faults.filter(({ id }) => id === 'etcd-image' || id === 'sandbox-image');
    expect(createIncident({ level: 2, seed: 1 }, { ...catalog, faults }).task).toContain(
      '\n`kubectl` commands fail for all administrators. There were other reports before that. Several teams report that their new Pods do not start, or start only on some nodes.\n',
    );
  });

  it('does not depend on the order of the catalog', () => {
    const reversed = { ...catalog, faults: [...catalog.faults].reverse() };
    expect(createIncident({ level: 3, seed: 5 }, reversed)).toEqual(createIncident({ level: 3, seed: 5 }));
  });

  it.each(['incident-4-1', 'incident-1-disk-1', 'incident-1-01', 'incident-1', 'ts-kubelet-stopped'])(
    '%s is not an incident',
    (id) => expect(parseIncidentId(id)).toBeUndefined(),
  );

  it('shows the same lab for all faults that have the same observation', () => {
    const shown = new Map<string, unknown>();
    for (const { id, observed } of catalog.faults.filter(({ needs }) => needs.length === 0)) {
      const { incident: _, solution: __, explanation: ___, checks, ...lab } = createIncidentWith(id, 1);
      const visible = { ...lab, checks: checks.map(({ id, title, why, weight }) => ({ id, title, why, weight })) };
      expect(visible).toEqual(shown.get(JSON.stringify(observed)) ?? visible);
      shown.set(JSON.stringify(observed), visible);
    }
  });

  it('draws the faults from which saved results were derived', () => {
    const faultsOf = (level: 1 | 2, seed: number) => drawIncident(catalog, { level, seed })?.faults.map(({ id }) => id);
    expect([750003, 750011, 750015].flatMap((seed) => faultsOf(1, seed))).toEqual([
      'route-parent',
      'role-verb',
      'claim-size',
    ]);
    expect(faultsOf(2, 740003)).toContain('metrics-server-port');
  });
});

describe('a ticket of level 1', () => {
  it('names the node, the error and the end state, and omits the application', () => {
    const { task, minutes } = createIncidentWith('kubelet-stopped', 1);
    expect(minutes).toBe(7);
    expect(task).toMatchInlineSnapshot(`
      "**Context**

      Monitoring reports that at least one node is unhealthy. Node \`node02\` is in the \`NotReady\` state.

      **Task**

      1. Identify the root cause, and fix it permanently.
      2. Ensure that \`node02\` is \`Ready\` and can run Pods.

      Do not lose data, delete other teams' workloads, change what the application does, or grant more access than is
      needed. Do not remove or weaken probes, resource requests and limits, policies, security settings or other safeguards.
      You may correct their values.
      "
    `);
  });

  it('describes the application if its requests fail', () => {
    expect(createIncidentWith('ingress-class', 1).task.split('**Task**')[0]).toMatchInlineSnapshot(`
      "**Context**

      In namespace \`grocery\`, an Ingress sends requests to \`web\`, which calls \`orders\`. Its database is \`orders-db\`.

      Users report that some or all requests to the application fail. \`curl -sS -H Host:grocery.example.com 172.30.1.200\` returns HTTP status 404.

      "
    `);
  });

  it('combines three reports with three instructions', () => {
    const tasks = Array.from({ length: 60 }, (_, seed) => createIncidentWith('apiserver-flag', seed).task);
    expect(new Set(tasks).size).toBe(9);
  });
});
