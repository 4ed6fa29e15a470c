// A broken constraint now limits the score, so the checks of a saved task get the marks that a new one has. Never
// update these tables: they describe released tasks.
import { mapValues } from '#lib/json.ts';
import type { UnchangedSpec } from '#practice/labs/checks/unchanged.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { Migration } from '../savedKinds.ts';

/** By the ID of a lab or a family. */
type TaskTable<Entry> = Readonly<Record<string, Entry>>;

const slight = { slight: true };
const limited = { maxPoints: 60 };

/** The new fields, by the ID of the check. `ID:KIND` is for an ID that checks of several kinds have. */
const marks: TaskTable<Readonly<Record<string, object>>> = {
  'ca-helm-template-no-crds': { 'file-values': slight, 'release-values': slight },
  'ca-kubeconfig-inspect': { untouched: slight },
  'sn-gateway-basic': { 'other-routes': slight },
  'sn-ingress-paths': { 'other-hosts': slight },
  'sn-nodeport-handover': { address: limited },
  'ts-cni-config-missing': { north: { fields: ['metadata.uid'] } },
  'wl-config-env-and-files': { 'other-variables': slight },
  'wl-hpa-behavior': { 'scale-up': slight },
  // Unlike the new checks, these two fail during a rollout.
  'sn-clusterip-endpoints-file': { 'readiness-kept': slight },
  'wl-one-pod-per-node': { 'workers-only': slight },
  'gen-cluster': { available: limited, 'rest:unchanged': slight },
  'gen-network-policy': { 'other-traffic': limited },
  'gen-packaging': { 'other-values:file': slight, rules: slight },
  'gen-scheduling': { 'one-constraint': slight, 'other-quotas': slight, 'other-ranges': slight, 'other-rules': slight },
  'gen-services': { 'other-entries': slight, 'other-ports': slight },
  'gen-storage': { 'other-mounts': slight },
  'gen-workloads': { 'no-additions': slight, 'other-entries': slight, 'other-requests': slight },
};

/** The checks of labs whose objects may be recreated. */
const recreatableChecks: TaskTable<readonly string[]> = {
  'ca-kustomize-overlay': ['stage-running', 'stage-service'],
  'ca-rbac-controller-forbidden': ['account'],
  'ca-rbac-revoke-secrets': ['role', 'pod-role', 'cluster-role'],
  'ca-rbac-subresources': ['binding-kept'],
  'ca-upgrade-worker': ['workload'],
  'sn-dns-name-forms': ['service-kept'],
  'sn-ingress-hosts-to-routes': ['gateway', 'route', 'brochure', 'tickets', 'tides'],
  'sn-ingress-repair': ['deployments'],
  'sn-nodeport-handover': ['seeds-kept', 'preview-kept'],
  'ts-crashloop-previous-logs': ['configmap-kept', 'script-kept'],
  'ts-cross-node-traffic': ['north', 'south'],
  'ts-egress-policy-dns': ['closed-kept', 'way-kept', 'pod-kept'],
  'ts-namespace-triage': ['dispatch-kept', 'planner-kept', 'maps-kept', 'signals-kept'],
  'ts-pending-maintenance-leftovers': ['deployment-kept'],
  'ts-readiness-no-endpoints': ['service-kept', 'conf-kept'],
  'ts-service-named-port': ['listens'],
  'ts-service-selector': ['deployment-kept'],
  'ts-three-tier-chain': ['secret-kept', 'store-kept', 'web-kept', 'settings-kept'],
  'ts-webhook-blocks-requests': ['other-kept'],
  'wl-affinity-rules': ['cache-kept'],
  'wl-dedicated-node': ['ledger-kept', 'porter-kept'],
  'wl-hpa-one-container': ['template'],
  'wl-priority-preempt': ['others-kept', 'deck-kept'],
  'wl-scale-pod-owner': ['similar-name', 'similar-labels'],
  'wl-vpa-policy': ['deployment-kept'],
};

/** The resources that may be recreated in a family's check `unchanged`. */
const recreatableResources: TaskTable<RegExp> = {
  'gen-cluster': /^deployments/,
  'gen-network-policy': /./,
  'gen-rbac': /./,
  'gen-routing': /./,
  'gen-scheduling': /^(deployments|priorityclasses)/,
  'gen-services': /^(deployments|pods|services|statefulsets)/,
  'gen-storage': /^deployments/,
  'gen-workloads': /^(daemonsets|deployments|services|statefulsets)/,
};

function allowRecreating(task: string, check: UnchangedSpec): UnchangedSpec {
  const isListed = recreatableChecks[task]?.includes(check.id);
  const resources = check.id === 'unchanged' ? recreatableResources[task] : undefined;
  if (!isListed && !resources) return check;

  const objects = check.objects?.map((selection) => {
    const { resource = '', fields = [] } = selection;
    // Only a rollback, which forbids recreating its Deployment, selects fields.
    const isAllowed = isListed || (resources?.test(resource) && fields.length === 0);
    return isAllowed ? { ...selection, allowRecreate: true } : selection;
  });
  return {
    ...check,
    ...(check.resource && { allowRecreate: true }),
    ...(check.fields && { fields: check.fields.filter((path) => path !== 'metadata.uid') }),
    ...(objects && { objects }),
  };
}

function markChecks(lab: Lab): Lab {
  if (lab.source) return lab;

  const task = lab.id.replace(/^(gen-.+)-\d-\d+$/, '$1');
  const own = marks[task] ?? {};
  const forbidsOnlyAdditions = lab.checks.some(({ id }) => id === 'other-quotas' || id === 'other-ranges');
  const checks = lab.checks.map(
    ({ maxPointsIfHarmful, ...check }: UnchangedSpec & { maxPointsIfHarmful?: number }) => ({
      ...allowRecreating(task, check),
      ...(maxPointsIfHarmful !== undefined && { maxPoints: maxPointsIfHarmful }),
      ...(forbidsOnlyAdditions && check.id === 'unchanged' && slight),
      ...(own[check.id] ?? own[`${check.id}:${check.kind}`]),
    }),
  );
  return { ...lab, checks };
}

export const markConstraints: Migration = { labs: (labs) => mapValues(labs, markChecks) };
