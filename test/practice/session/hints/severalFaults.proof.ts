// Proves that a hint, its command and its passages are about one fault of an incident that has several.
import { expect, it } from 'vitest';
import type { ClusterState } from '#cluster/index.ts';
import { findFailureChain } from '#practice/diagnosis/why/failure.ts';
import type { IncidentLevel } from '#practice/labs/incidents/types.ts';
import type { PreparedLabCluster } from '#practice/runner/prepare.ts';
import { listPassagesOf } from '#practice/session/hints/text.ts';
import { runRepair } from '../../labs/incidents/help.ts';
import {
  brokenState,
  createIncident,
  healthyState,
  type Incident,
  prepareIncident,
} from '../../labs/incidents/proof.ts';
import { isChanged } from '../../why/incidents.ts';
import { listHints } from './growth.ts';

function expectOneFault(lab: Incident, present: PreparedLabCluster, hasStarted: boolean): void {
  const diagnose = () => ({ diagnosis: undefined, hasStarted, isComplete: true });
  const hints = listHints(lab, present, hasStarted ? diagnose : undefined);
  const [, way, cause] = hints;
  const named = lab.incident.faults.filter((each) => cause?.text.includes(each.hints.at(-1) ?? ''));
  const fault = named[0] ?? expect.unreachable(`no fault is named: ${way?.text}`);
  const passages = hints.map((hint) => listPassagesOf(hint).map(({ page, section }) => `${page.id}#${section.id}`));

  expect(named).toHaveLength(1);
  expect(passages).toEqual([[fault.symptomPassage], [], [fault.passage]]);
  expect(way?.text).toContain(fault.hints[0]);

  // Without a place, the hints have only the fault's own texts.
  if (!cause?.text.includes(`${fault.hints.at(-1)} Look at`)) {
    expect(way?.text).toBe(fault.hints.slice(0, -1).join('\n\n'));
    return;
  }

  const alone = brokenState({ ...lab, incident: { ...lab.incident, faults: [fault] } });
  const states: [ClusterState, ClusterState] = [healthyState(lab), alone];
  const { where = [] } = findFailureChain(present.state, lab, [])?.cause ?? {};
  expect(
    where.some((place) => isChanged(place, states)),
    cause.text,
  ).toBe(true);
}

function proveHints(level: IncidentLevel, seed: number): void {
  const lab = createIncident({ level, seed });
  const start = prepareIncident(lab);
  const [firstRepair = ''] = lab.solution.split(/^(?=# Confirm what still fails)/m);
  expectOneFault(lab, start, false);

  if (firstRepair !== lab.solution) expectOneFault(lab, { ...start, state: runRepair(start, firstRepair).state }, true);
}

it.each([
  ['the chain reaches another fault', 214418],
  ['the first failed check has the symptom of another fault', 94200],
])('the hints follow one fault if %s', (_, seed) => proveHints(2, seed));

for (const level of [2, 3] as const)
  for (let seed = 1; seed <= 10; seed++)
    it(`the hints of incident-${level}-${seed} follow one fault`, { tags: ['nightly'] }, () => proveHints(level, seed));
