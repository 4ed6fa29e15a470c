// The registries of `why`: an explainer for each kind of question, and the ways to find the first question.

import { explainAccess } from './access.ts';
import { explainDeletion, listDeletionSymptoms } from './deletion.ts';
import { explainApiServer, findApiFailure } from './hosts/apiServer.ts';
import { explainComponent } from './hosts/components.ts';
import { explainEtcdAlarm, findAlarmFailure, listAlarmSymptoms } from './hosts/etcdAlarm.ts';
import { explainEtcdDialError, findEtcdDialError } from './hosts/etcdClient.ts';
import { explainReplacedData, listReplacedDataSymptoms } from './hosts/etcdData.ts';
import { explainApiService, explainKubeletApi, findProxyFailure } from './hosts/kubeletApi.ts';
import { explainNode } from './hosts/node.ts';
import { explainAgent, explainProgram } from './hosts/program.ts';
import { explainRefusedRequest, listRefusalSymptoms } from './hosts/refusals.ts';
import { explainMirrorPod, explainStaticPod } from './hosts/staticPod.ts';
import { listHostSymptoms } from './hosts/symptoms.ts';
import { findCommandError } from './input/command.ts';
import { findExtraDash } from './input/extraDash.ts';
import { findKustomizationError } from './input/kustomization.ts';
import { findManifestError, findStaleVersion } from './input/manifest.ts';
import { findPatchError } from './input/patches.ts';
import { explainConnection } from './network/connection.ts';
import { explainLookup, explainSearchErrors } from './network/dns.ts';
import { findFailedConnection } from './network/flows.ts';
import { explainRoute, listRouteSymptoms } from './network/routes.ts';
import { explainService, listServiceSymptoms } from './network/service.ts';
import { explainOutput } from './output.ts';
import { explainPod } from './pods/index.ts';
import { explainRequest, findFailedRequest } from './requests.ts';
import { explainScheduling } from './scheduling.ts';
import { explainStatus, listStatusSymptoms } from './status.ts';
import { explainClaim } from './storage.ts';
import { listUnhealthyWorkloads } from './subjects.ts';
import type { CommandTrace, Explainer, Question, QuestionKind, Symptom, WhyContext } from './types.ts';
import { explainAutoscaler } from './workloads/autoscaling.ts';
import { explainWorkload } from './workloads/index.ts';

export const explainers: { readonly [Kind in QuestionKind]?: Explainer<Kind> } = {
  // Commands, workloads, storage and access
  command: ({ trace }, context) => {
    const rejected =
      trace.shell &&
      (findCommandError(trace, trace.shell, context) ??
        findManifestError(trace, context) ??
        findKustomizationError(trace, context) ??
        findPatchError(trace, context) ??
        findStaleVersion(trace, context) ??
        findExtraDash(trace, trace.shell, context));
    if (rejected) return rejected;

    const next = findCommandFailure(trace, context);
    const dialError = findEtcdDialError(trace);
    // The network's explainers know more about a packet that was dropped.
    const isDropped = next?.about === 'connection' && !['open', 'refused'].includes(next.flow.outcome);
    if (dialError && !isDropped) return explainEtcdDialError(dialError, context);
    return next ? { steps: [], next } : explainOutput(trace, context);
  },
  request: explainRequest,
  workload: explainWorkload,
  autoscaler: explainAutoscaler,
  pod: explainPod,
  scheduling: explainScheduling,
  claim: explainClaim,
  access: explainAccess,
  deletion: explainDeletion,
  status: explainStatus,
  // The network
  connection: explainConnection,
  lookup: explainLookup,
  searchErrors: explainSearchErrors,
  service: explainService,
  route: explainRoute,
  // Hosts and the control plane
  node: explainNode,
  mirrorPod: explainMirrorPod,
  staticPod: explainStaticPod,
  component: explainComponent,
  program: explainProgram,
  refusal: explainRefusedRequest,
  agent: explainAgent,
  etcdAlarm: explainEtcdAlarm,
  etcdData: explainReplacedData,
  apiServer: explainApiServer,
  kubeletApi: explainKubeletApi,
  apiService: explainApiService,
};

/** Each returns the question for a command's failure, if it recognizes one. The first result is used. */
const failureFinders: readonly ((trace: CommandTrace, context: WhyContext) => Question | undefined)[] = [
  findAlarmFailure,
  // The way to the API server, and from there to a kubelet or an aggregated API
  findProxyFailure,
  findApiFailure,
  // API requests
  findFailedRequest,
  // Connections
  findFailedConnection,
];

/** Each lists what is unhealthy in one layer. The lowest layer comes first, because it can cause the others. */
const symptomFinders: readonly ((context: WhyContext) => Symptom[])[] = [
  // Hosts and the control plane
  listAlarmSymptoms,
  listHostSymptoms,
  listReplacedDataSymptoms,
  listRefusalSymptoms,
  // Workloads and storage
  listUnhealthyWorkloads,
  // Services and routes
  listServiceSymptoms,
  listRouteSymptoms,
  // Objects that cannot be deleted
  listDeletionSymptoms,
  // Any other object that reports a failure
  listStatusSymptoms,
];

export function findCommandFailure(trace: CommandTrace, context: WhyContext): Question | undefined {
  for (const find of failureFinders) {
    const question = find(trace, context);
    if (question) return question;
  }
  return undefined;
}

/** Lists each subject once, with the question of its lowest layer. */
export const listSymptoms = (context: WhyContext): Symptom[] =>
  symptomFinders
    .flatMap((find) => find(context))
    .filter(({ subject }, i, all) => all.findIndex((each) => each.subject === subject) === i);
