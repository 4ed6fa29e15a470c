// Matches a failed Pod against a Job's podFailurePolicy. Mirrors pkg/controller/job/pod_failure_policy.go.
import type {
  Job,
  Pod,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyOnPodConditionsPattern,
} from '../../apis/types.ts';

export interface PodFailurePolicyMatch {
  action: 'FailJob' | 'FailIndex' | 'Ignore' | 'Count';
  /** The message of the Job's condition when the action is FailJob. */
  message: string;
}

export function matchPodFailurePolicy(job: Job, pod: Pod): PodFailurePolicyMatch {
  const rules = job.spec.podFailurePolicy?.rules ?? [];
  for (const [index, rule] of rules.entries()) {
    const reason = rule.onExitCodes
      ? matchOnExitCodes(rule.onExitCodes, pod)
      : matchOnPodConditions(rule.onPodConditions ?? [], pod);
    if (reason) return { action: rule.action, message: `${reason} matching ${rule.action} rule at index ${index}` };
  }
  return { action: 'Count', message: '' };
}

function matchOnExitCodes(
  { containerName, operator, values }: PodFailurePolicyOnExitCodesRequirement,
  pod: Pod,
): string | undefined {
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  for (const { name, state } of statuses) {
    const code = state?.terminated?.exitCode;
    if (!code || (containerName && containerName !== name)) continue;
    if (values.includes(code) === (operator === 'In'))
      return `Container ${name} for pod ${pod.metadata.namespace}/${pod.metadata.name} failed with exit code ${code}`;
  }
  return undefined;
}

function matchOnPodConditions(
  patterns: readonly PodFailurePolicyOnPodConditionsPattern[],
  pod: Pod,
): string | undefined {
  const found = patterns.find(({ type, status }) =>
    (pod.status?.conditions ?? []).some((c) => c.type === type && c.status === (status ?? 'True')),
  );
  return found && `Pod ${pod.metadata.namespace}/${pod.metadata.name} has condition ${found.type}`;
}
