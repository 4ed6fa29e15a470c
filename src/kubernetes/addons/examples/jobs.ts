// Documentation examples for Jobs and CronJobs.
import { envVars } from '../objects.ts';
import {
  container,
  type DocsExamples,
  emptyDir,
  job,
  labeled,
  mounts,
  object,
  pod,
  service,
  withPorts,
  withResources,
  withShellCommand,
  workload,
} from './builders.ts';

const bash = (line: string) => container('main', 'docker.io/library/bash:5', { command: ['bash'], args: ['-c', line] });
const python = (name: string, image: string, ...lines: string[]) =>
  container(name, image, { command: ['python3', '-c', `import os, sys\n${lines.join('\n')}\n`] });
const readIndex = 'index = int(os.environ["JOB_COMPLETION_INDEX"])';
const onExit42 = (action: string) => ({ action, onExitCodes: { containerName: 'main', operator: 'In', values: [42] } });
const ignoreDisruptions = { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] };
const policyJob = (
  name: string,
  main: object,
  [completions, parallelism, backoffLimit]: number[],
  ...rules: object[]
) =>
  job(`job-pod-failure-policy-${name}`, [main], {
    completions,
    parallelism,
    backoffLimit,
    podFailurePolicy: { rules },
  });
const indexed = (completions: number, parallelism: number) => ({ completions, parallelism, completionMode: 'Indexed' });
const reversing = (spec: object) =>
  job(
    'indexed-job',
    [
      container('worker', 'docker.io/library/busybox', {
        command: ['rev', '/input/data.txt'],
        ...mounts(['input', '/input']),
      }),
    ],
    { ...indexed(5, 3), pod: spec },
  );
const queueJob = (name: string, worker: object, more: object) =>
  job(name, [worker], { ...more, parallelism: 2, podMetadata: { name }, pod: { restartPolicy: 'OnFailure' } });
const rabbitmq = { 'app.kubernetes.io/name': 'task-queue', 'app.kubernetes.io/component': 'rabbitmq' };

export const jobExamples: DocsExamples = {
  'application/job/cronjob': object('batch/v1', 'CronJob', 'hello', {
    spec: {
      schedule: '* * * * *',
      jobTemplate: {
        spec: {
          template: {
            spec: {
              containers: [
                container('hello', 'busybox:1.28', {
                  imagePullPolicy: 'IfNotPresent',
                  ...withShellCommand('date; echo Hello from the Kubernetes cluster'),
                }),
              ],
              restartPolicy: 'OnFailure',
            },
          },
        },
      },
    },
  }),
  'controllers/job': job(
    'pi',
    [container('pi', 'perl:5.34.0', { command: ['perl', '-Mbignum=bpi', '-wle', 'print bpi(2000)'] })],
    { backoffLimit: 4 },
  ),
  'application/job/indexed-job': reversing({
    initContainers: [
      container('input', 'docker.io/library/bash', {
        command: [
          'bash',
          '-c',
          'items=(foo bar baz qux xyz)\necho ${items[$JOB_COMPLETION_INDEX]} > /input/data.txt\n',
        ],
        ...mounts(['input', '/input']),
      }),
    ],
    volumes: [emptyDir('input')],
  }),
  'application/job/indexed-job-vol': reversing({
    volumes: [
      {
        name: 'input',
        downwardAPI: {
          items: [
            {
              path: 'data.txt',
              fieldRef: { fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']" },
            },
          ],
        },
      },
    ],
  }),
  'application/job/job-tmpl': job(
    'process-item-$ITEM',
    [container('c', 'busybox:1.28', { command: ['sh', '-c', 'echo Processing item $ITEM && sleep 5'] })],
    { ...labeled({ jobgroup: 'jobexample' }), podMetadata: { name: 'jobexample', labels: { jobgroup: 'jobexample' } } },
  ),

  'controllers/job-pod-failure-policy-failjob': policyJob(
    'failjob',
    bash('echo "Hello world! I\'m going to exit with 42 to simulate a software bug." && sleep 30 && exit 42'),
    [8, 2, 6],
    onExit42('FailJob'),
  ),
  'controllers/job-pod-failure-policy-ignore': policyJob(
    'ignore',
    bash('echo "Hello world! I\'m going to exit with 0 (success)." && sleep 90 && exit 0'),
    [4, 2, 0],
    ignoreDisruptions,
  ),
  'controllers/job-pod-failure-policy-config-issue': policyJob(
    'config-issue',
    container('main', 'non-existing-repo/non-existing-image:example'),
    [8, 2, 6],
    { action: 'FailJob', onPodConditions: [{ type: 'ConfigIssue' }] },
  ),
  'controllers/job-pod-failure-policy-example': policyJob(
    'example',
    bash('echo "Hello world!" && sleep 5 && exit 42'),
    [12, 3, 6],
    onExit42('FailJob'),
    ignoreDisruptions,
  ),
  'controllers/job-backoff-limit-per-index-example': job(
    'job-backoff-limit-per-index-example',
    [python('example', 'python', 'print("Hello world")', readIndex, 'sys.exit(1 if index % 2 == 0 else 0)')],
    { ...indexed(10, 3), backoffLimitPerIndex: 1, maxFailedIndexes: 5 },
  ),
  'controllers/job-backoff-limit-per-index-failindex': job(
    'job-backoff-limit-per-index-failindex',
    [python('main', 'docker.io/library/python:3', readIndex, 'sys.exit({0: 1, 1: 42}.get(index, 0))')],
    {
      ...indexed(4, 2),
      backoffLimitPerIndex: 1,
      backoffLimit: 6,
      podFailurePolicy: { rules: [onExit42('FailIndex')] },
    },
  ),
  'controllers/job-success-policy': job(
    'job-success',
    [python('main', 'python', readIndex, 'sys.exit(0 if index == 2 else 1)')],
    { ...indexed(10, 10), successPolicy: { rules: [{ succeededIndexes: '0,2-3', succeededCount: 1 }] } },
  ),

  'application/job/rabbitmq/rabbitmq-service': service(
    'rabbitmq-service',
    rabbitmq,
    [{ port: 5672 }],
    labeled({ component: 'rabbitmq' }),
  ),
  'application/job/rabbitmq/rabbitmq-statefulset': workload(
    'StatefulSet',
    'rabbitmq',
    rabbitmq,
    [
      container('rabbitmq', 'rabbitmq', {
        ...withPorts(5672),
        ...withResources({ memory: '16M' }, { cpu: '250m', memory: '512M' }),
        ...mounts(['rabbitmq-data', '/var/lib/rabbitmq']),
      }),
    ],
    {
      ...labeled({ component: 'rabbitmq' }),
      replicas: 1,
      serviceName: 'rabbitmq-service',
      pod: { volumes: [emptyDir('rabbitmq-data')] },
    },
  ),
  'application/job/rabbitmq/job': queueJob(
    'job-wq-1',
    container('c', 'gcr.io/<project>/job-wq-1', {
      env: envVars({ BROKER_URL: 'amqp://guest:guest@rabbitmq-service:5672', QUEUE: 'job1' }),
    }),
    { completions: 8 },
  ),
  'application/job/redis/redis-pod': pod(
    'redis-master',
    [container('master', 'redis', { env: envVars({ MASTER: 'true' }), ...withPorts(6379) })],
    labeled({ app: 'redis' }),
  ),
  'application/job/redis/redis-service': service('redis', { app: 'redis' }, [{ port: 6379, targetPort: 6379 }]),
  'application/job/redis/job': queueJob('job-wq-2', container('c', 'gcr.io/myproject/job-wq-2'), {}),
};
