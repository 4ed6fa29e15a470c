// Tests how the steps of several faults are combined.
import { expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { composeIncidentSolution } from '#practice/labs/incidents/solution.ts';
import { outlineScript } from '#practice/walkthrough/outline.ts';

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

it('repairs a node before its metrics', () => {
  expect(listTitles('metrics-server-stopped', 'reserved-memory')).toMatchInlineSnapshot(`
    [
      "Confirm the symptom",
      "Read the Ready condition",
      "Look at the kubelet service",
      "Read the kubelet's journal",
      "Find the setting",
      "Correct the unit",
      "Confirm what still fails",
      "Look at metrics-server, which provides the Metrics API",
      "Scale it up",
      "Verify that every node has metrics",
      "Verify that the nodes are healthy",
    ]
  `);
});

it('repairs the Pod network before metrics-server', () => {
  const repairs = ['Restore the name of the plugin', 'Declare the port on which the program listens'];
  expect(listTitles('metrics-server-port', 'cni-plugin-missing')?.filter((title) => repairs.includes(title))).toEqual(
    repairs,
  );
});

it('follows the request at once if both faults leave the same trace', () => {
  expect(listTitles('kube-dns-port', 'egress-dns')).toMatchInlineSnapshot(`
    [
      "Confirm the symptom",
      "List the Deployments",
      "Read the log of __FRONT__",
      "Look at the CoreDNS Pods",
      "Compare the target ports with the port of CoreDNS",
      "Forward both protocols to port 53",
      "Confirm what still fails",
      "List the Deployments",
      "Read the log of __FRONT__",
      "Look at the CoreDNS Pods",
      "Read the NetworkPolicies",
      "Allow DNS",
      "Verify that the application responds",
    ]
  `);
});
