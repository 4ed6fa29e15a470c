// Verifies `why` on an incident with one fault: it names something that was changed, and nothing after the repair.
import { loadTranslations } from '#app/content/translations.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { explainReportedSymptom } from '#practice/diagnosis/why/symptom.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { formatWhere } from '#practice/why/format.ts';
import type { Chain, Location } from '#practice/why/types.ts';
import type { Incident } from '../labs/incidents/proof.ts';
import { formatChain, listMissingEvidence } from './evidence.ts';

/** The workloads that an injection creates only to show its symptom. */
const bystanders = /^(preview|notebook|scratch)/;

export function isChanged(location: Location, states: readonly [ClusterState, ClusterState]): boolean {
  if ('text' in location) {
    // It may ask for a new object of a kind of which one was deleted.
    const words = formatWhere([location], loadTranslations('en')).split(' ');
    const count = ({ etcd }: ClusterState): number =>
      Object.values(etcd.keys).filter(({ value }: Json) => words.includes(value.kind)).length;
    return words.includes('new') && count(states[0]) > count(states[1]);
  }
  const [before, after] = states.map(({ etcd, hosts }) => {
    if ('kind' in location) {
      const objects: Json[] = Object.values(etcd.keys).map(({ value }) => value);
      const { kind, name, namespace } = location;
      const found = objects.find(
        (each) => each.kind === kind && each.metadata?.name === name && each.metadata.namespace === namespace,
      );
      const { metadata, status, ...content } = found ?? {};
      return kind === 'Pod' || bystanders.test(name)
        ? undefined
        : [content, status?.phase, metadata?.labels, metadata?.annotations];
    }
    const { path } = location;
    const host = hosts.find(({ name }) => name === location.host);
    if (path === 'iptables') return host?.kernel?.filter;
    if (/^\w+\.service$/.test(path)) return host?.units[path.replace('.service', '')]?.active === 'inactive';
    if (host?.gone?.includes(path)) return 'removed';
    return Object.entries(host?.files ?? {}).flatMap(([each, { text }]) =>
      `${each}/`.startsWith(`${path}/`) ? [each, text] : [],
    );
  });
  return !deepEqual(before, after);
}

interface WhyProof {
  explanation: Chain;
  isNamed: boolean;
  chain: string;
  problems: string[];
}

export function proveWhy({ incident }: Incident, healthy: ClusterState, broken: ClusterState): WhyProof {
  const { symptom, repair = '' } = incident.faults[0] ?? {};
  const saved = JSON.stringify(broken);
  const explanation = explainReportedSymptom(broken, symptom);
  const { cause } = explanation;
  const problems = listMissingEvidence(broken, explanation);
  if (JSON.stringify(broken) !== saved) problems.push('the cluster was changed');
  if (cause && !cause.where.some((location) => isChanged(location, [healthy, broken])))
    problems.push('the cause is wrong');
  const cluster = new Cluster(copyClusterState(broken), false);
  runScript(cluster, repair);
  const repaired = explainReportedSymptom(cluster.state, symptom);
  if (repaired.cause) problems.push(`after the repair:\n${formatChain(repaired)}`);
  return { explanation, isNamed: cause !== undefined, chain: formatChain(explanation), problems };
}
