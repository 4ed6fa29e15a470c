// Tests how the steps of several faults are combined.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { composeIncidentSolution } from '#practice/labs/incidents/solution.ts';
import { outlineScript } from '#practice/session/walkthrough/outline.ts';

function listTitles(...ids: string[]): string[] | undefined {
  const faults = ids.flatMap((id) => readIncidentCatalog().faults.filter((fault) => fault.id === id));
  return outlineScript(composeIncidentSolution(faults))?.map(({ title }) => title);
}

it('follows the request only for the last fault that breaks it', () => {
  expect(listTitles('coredns-stopped', 'namespace-label')).toMatchInlineSnapshot();
});

it('repairs the logs before an investigation that reads them', () => {
  expect(listTitles('metrics-server-tls', 'kubelet-port-blocked')).toMatchInlineSnapshot();
});
