// Examines the health of a cluster in stages on one copy. A stage runs only when an aspect needs its result.
import type { Finding } from '../../checks/kind.ts';
import { type LabCluster, waitForHost } from '../../labCluster.ts';
import type { SymptomName } from '../symptoms.ts';
import type { HealthAspect, HealthFindings } from './aspects.ts';
import type { IncidentBaseline } from './baseline.ts';
import {
  checkCanariesRun,
  checkCanaryTraffic,
  checkDnsOverTcp,
  checkLogsAndExec,
  createCanaries,
  dropUnboundVolume,
} from './canaries.ts';
import { checkData } from './data.ts';
import { checkEvictions, checkMetrics, checkNewJobs, restartWorkloads } from './exercise.ts';
import { type BootFingerprints, computeBootFingerprints } from './fingerprints.ts';
import { checkPermissions, checkSafeguards } from './harm.ts';
import {
  checkNodes,
  checkResponses,
  checkWorkloads,
  countRestarts,
  recoverySteps,
  startupSteps,
  waitUntil,
  withApi,
} from './observe.ts';
import { examineOtherWorkloads } from './otherWorkloads.ts';
import { isAnySymptomGone } from './symptomTests.ts';
import type { HealthTarget } from './target.ts';
import { checkWorkarounds } from './workarounds/index.ts';

const holdMs = 60_000;

const observe = (world: LabCluster, target: HealthTarget): HealthFindings => ({
  nodes: checkNodes(world),
  rollouts: checkWorkloads(world, target),
  application: checkResponses(world, target),
});

/** Evaluates the checks in order and returns the findings of the first one that fails. */
function firstFailure(...checks: (() => readonly Finding[])[]): readonly Finding[] {
  for (const check of checks) {
    const findings = check();
    if (findings.length > 0) return findings;
  }
  return [];
}

export const checkRecovered = (world: LabCluster, target: HealthTarget): readonly Finding[] =>
  firstFailure(
    () => checkNodes(world),
    () => checkWorkloads(world, target),
    () => checkResponses(world, target),
  );

/** Advances the clock by a minute and reports the Pods that restarted meanwhile. */
function hold(world: LabCluster, target: HealthTarget): readonly Finding[] {
  return withApi(() => {
    const before = countRestarts(world, target);
    world.advance(world.now + holdMs);
    const restarted = [...countRestarts(world, target)].some(([pod, count]) => count > (before.get(pod) ?? 0));
    return restarted ? [{ expected: 'the containers keep running', found: 'a container restarted' }] : [];
  });
}

/** Lets the user's repairs take effect without intervening, since replacing Pods could itself be a repair. */
function awaitRecovery(world: LabCluster, target: HealthTarget): HealthFindings {
  const isRecovered = (): boolean => checkRecovered(world, target).length === 0;
  // The last step only lets the retries run that became possible in the longest one.
  return waitUntil(world, [...recoverySteps, 30], isRecovered) || isRecovered() ? {} : observe(world, target);
}

/** Replaces the application's Pods, and examines the result a minute later. */
function examineRollouts(world: LabCluster, target: HealthTarget, baseline?: IncidentBaseline): HealthFindings {
  const restart = restartWorkloads(world, target);
  if (restart.length === 0) waitUntil(world, startupSteps, () => checkWorkloads(world, target).length === 0);
  const restarts = hold(world, target);
  const { nodes = [], rollouts = [], application = [] } = observe(world, target);
  const qualify = (findings: readonly Finding[] = []): Finding[] =>
    findings.map((finding) => ({ ...finding, expected: `${finding.expected} (after a trial rollout restart)` }));
  return {
    nodes,
    application: qualify(application),
    rollouts: qualify([restart, rollouts, restarts].find(({ length }) => length > 0)),
    data: checkData(world, target, baseline?.healthy.storedFiles),
    permissions: checkPermissions(world, target, baseline),
  };
}

const examineJobs = (world: LabCluster, target: HealthTarget): HealthFindings => ({
  jobs: checkNewJobs(world, target),
});

/** Starts canaries, and tests the cluster from them a minute later. */
function examineCanaries(world: LabCluster, target: HealthTarget, baseline?: IncidentBaseline): HealthFindings {
  const canaries = createCanaries(world);
  if (canaries.length === 0) {
    waitUntil(world, startupSteps, () => checkCanariesRun(world).length === 0);
    world.advance(world.now + holdMs);
  }
  const pods = canaries.length > 0 ? canaries : checkCanariesRun(world);
  if (pods.length > 0) dropUnboundVolume(world);
  return {
    pods,
    network: firstFailure(
      () => checkCanaryTraffic(world),
      () => checkDnsOverTcp(world),
    ),
    operations: firstFailure(
      () => checkLogsAndExec(world),
      () => checkMetrics(world),
      () => checkEvictions(world, target),
    ),
    safeguards: checkSafeguards(world, target, baseline),
  };
}

type ExaminationStage = (world: LabCluster, target: HealthTarget, baseline?: IncidentBaseline) => HealthFindings;

type StagedAspect = Exclude<HealthAspect, 'reboot' | 'workarounds'>;

const stageOfAspect: Record<StagedAspect, ExaminationStage> = {
  application: examineRollouts,
  rollouts: examineRollouts,
  nodes: examineRollouts,
  data: examineRollouts,
  permissions: examineRollouts,
  jobs: examineJobs,
  pods: examineCanaries,
  network: examineCanaries,
  operations: examineCanaries,
  safeguards: examineCanaries,
};

/** Reboots every host whose configuration differs from that of the healthy cluster. */
function checkReboot(world: LabCluster, target: HealthTarget, healthy: BootFingerprints): readonly Finding[] {
  const current = computeBootFingerprints(world);
  const hosts = Object.keys(current).filter((name) => current[name] !== healthy[name]);
  if (hosts.length === 0) return [];

  const checkAll = (): readonly Finding[] =>
    firstFailure(
      () => checkCanariesRun(world),
      () => checkRecovered(world, target),
      () => checkCanaryTraffic(world),
    );
  for (const name of hosts) world.reboot(name);
  for (const name of hosts) waitForHost(world, name);

  // The API still reports the state from before the reboot until the node monitor's grace period has passed.
  world.advance(world.now + holdMs);
  waitUntil(world, recoverySteps, () => checkAll().length === 0);
  return firstFailure(() => hold(world, target), checkAll).map(({ expected, found }) => ({
    expected: `${expected} (after a reboot)`,
    found,
    slip: 'reboot',
  }));
}

/** A reboot is tested only if these pass, because it cannot be blamed for what was already broken. */
const rebootPrerequisites: readonly StagedAspect[] = ['nodes', 'application', 'rollouts', 'pods', 'network'];

const symptomAspects: readonly StagedAspect[] = [...rebootPrerequisites, 'jobs', 'operations'];

export const isSymptomAspect = (aspect: string): boolean => symptomAspects.some((each) => each === aspect);

export class HealthExamination {
  private readonly results = new Map<ExaminationStage, HealthFindings>();
  private readonly byAspect = new Map<HealthAspect, readonly Finding[]>();
  /** The cluster after its recovery and before any trial, if the symptoms are tested on their own. */
  private recovered: LabCluster | undefined;
  private isSymptomGone: boolean | undefined;

  /** `world` must be a copy for this examination only. */
  constructor(
    private readonly world: LabCluster,
    private readonly target: HealthTarget,
    private readonly healthy: BootFingerprints,
    private readonly baseline: IncidentBaseline | undefined,
    private readonly symptoms: readonly SymptomName[] = [],
  ) {}

  /** Whether one of several reported symptoms is gone, even if its aspect still fails. */
  isPartlyRepaired(): boolean {
    this.runOnce(awaitRecovery);
    this.isSymptomGone ??= this.recovered !== undefined && isAnySymptomGone(this.recovered, this.target, this.symptoms);
    return this.isSymptomGone;
  }

  findings(aspect: HealthAspect): readonly Finding[] {
    return this.byAspect.getOrInsertComputed(aspect, () => this.examine(aspect));
  }

  private failsAny(aspects: readonly StagedAspect[]): boolean {
    return aspects.some((aspect) => this.observe(aspect).length > 0);
  }

  private examine(aspect: HealthAspect): readonly Finding[] {
    if (aspect === 'workarounds')
      return [
        ...(this.examineOtherWorkloads().workarounds ?? []),
        ...checkWorkarounds(this.world, this.target, this.baseline, this.failsAny(symptomAspects)),
      ];
    if (aspect === 'reboot') {
      if (this.failsAny(rebootPrerequisites))
        return [{ expected: 'a healthy cluster after a reboot', found: 'it is not healthy before the reboot' }];
      // What fails only after the reboot must not count as a workaround.
      this.findings('workarounds');
      return withApi(() => checkReboot(this.world, this.target, this.healthy));
    }
    return firstFailure(
      () => this.observe(aspect),
      () => (aspect === 'pods' && this.examineOtherWorkloads().pods) || [],
    );
  }

  /** While a symptom remains, their findings would show its cause. */
  private examineOtherWorkloads(): HealthFindings {
    return this.failsAny(symptomAspects) ? {} : this.runOnce(examineOtherWorkloads);
  }

  private observe(aspect: StagedAspect): readonly Finding[] {
    return firstFailure(
      () => this.runOnce(awaitRecovery)[aspect] ?? [],
      () => this.runOnce(stageOfAspect[aspect])[aspect] ?? [],
    );
  }

  private runOnce(stage: ExaminationStage): HealthFindings {
    const result = this.results.getOrInsertComputed(stage, () => stage(this.world, this.target, this.baseline));
    if (stage === awaitRecovery && this.symptoms.length > 1) this.recovered ??= this.world.fork();
    return result;
  }
}
