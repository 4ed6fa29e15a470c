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
  expect(listTitles('coredns-stopped', 'namespace-label')).toMatchInlineSnapshot(`
    [
      "Confirm the symptom",
      "Look at CoreDNS",
      "Scale it up",
      "Confirm what still fails",
      "List the Deployments",
      "Read the log of the Ingress controller",
      "Compare the policy of __FRONT__ with the controller's namespace",
      "Label the namespace",
      "Verify that the application responds",
    ]
  `);
});

it('repairs the logs before an investigation that reads them', () => {
  expect(listTitles('metrics-server-tls', 'kubelet-port-blocked')).toMatchInlineSnapshot(`
    [
      "Confirm the symptom",
      "Check that the kubelet listens on the port in the error",
      "List the firewall rules",
      "Delete the rule",
      "Confirm what still fails",
      "Look at metrics-server, which provides the Metrics API",
      "Read its log",
      "Let metrics-server skip the verification",
      "Verify that every node has metrics",
      "Verify that logs can be read on every node",
    ]
  `);
});
