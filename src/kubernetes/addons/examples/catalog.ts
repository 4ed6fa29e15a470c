// All documentation examples. To add a topic, create its file and list it here.

import { apiExamples } from './api.ts';
import { applicationExamples } from './applications.ts';
import type { DocsExamples } from './builders.ts';
import { configMapExamples } from './configMaps.ts';
import { environmentExamples } from './environment.ts';
import { ingressExamples } from './ingress.ts';
import { jobExamples } from './jobs.ts';
import { loggingExamples } from './logging.ts';
import { podExamples } from './pods.ts';
import { queueWorkerExamples } from './queueWorkers.ts';
import { quotaExamples } from './quotas.ts';
import { replicatedMysqlExamples } from './replicatedMysql.ts';
import { resourceExamples } from './resources.ts';
import { schedulingExamples } from './scheduling.ts';
import { secretExamples } from './secrets.ts';
import { securityExamples } from './security.ts';
import { serviceExamples } from './services.ts';
import { statefulSetExamples } from './statefulSets.ts';
import { storageExamples } from './storage.ts';
import { workloadExamples } from './workloads.ts';

export const docsExamples: DocsExamples = {
  ...apiExamples,
  ...applicationExamples,
  ...configMapExamples,
  ...environmentExamples,
  ...ingressExamples,
  ...jobExamples,
  ...loggingExamples,
  ...podExamples,
  ...queueWorkerExamples,
  ...quotaExamples,
  ...replicatedMysqlExamples,
  ...resourceExamples,
  ...schedulingExamples,
  ...secretExamples,
  ...securityExamples,
  ...serviceExamples,
  ...statefulSetExamples,
  ...storageExamples,
  ...workloadExamples,
};
