// The goals that create a ConfigMap or a Secret, and pass it to a Deployment as variables or files.

import type { DocsLink } from '../../labs/lab.ts';
import { asSlight, expectValue, limitChanges, objectCheck, type TaskCheck } from '../checks.ts';
import {
  appArguments,
  awaitNewPods,
  containerFields,
  containerNamed,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  execInApp,
  listUpdateChecks,
  otherSettingsConstraint,
  pausedScript,
  podFields,
  rolloutStep,
  scaledScript,
  showApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs, seeExplain } from '../docs.ts';
import { defineGoal, type TaskGoal } from '../family.ts';
import { type Fields, mergeFields } from '../manifests.ts';
import { neutralNames } from '../names.ts';
import { combineRequirements, type Requirement } from '../requirements.ts';
import { adminKubectl, patchCommand, script, spareScript, stepComment, taskScript } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList, gradedBy, paragraph, taughtIn } from '../text.ts';
import { listApplicationObjects } from './application.ts';

type Kind = 'ConfigMap' | 'Secret';
type Usage = 'variable' | 'all-variables' | 'directory' | 'single-file';

interface ConfigurationSpec extends TaskApp {
  kind: Kind;
  source: 'literal' | 'file' | 'env-file';
  /** A task refers to the first entry alone. The second one shows whether more than that is exposed. */
  entries: [[string, string], [string, string]];
  isImmutable: boolean;
  usages: Usage[];
}

const objectName = ({ app, kind }: ConfigurationSpec): string => `${app}-${kind === 'Secret' ? 'auth' : 'config'}`;

function describeSource(spec: ConfigurationSpec): { text: string; flags: string; files: Record<string, string> } {
  const { entries, source } = spec;
  const [[key, value], second] = entries;
  const lines = entries.map((entry) => entry.join('='));
  if (source === 'literal')
    return {
      text: `with ${codeList(lines)}`,
      flags: lines.map((line) => `--from-literal=${line}`).join(' '),
      files: {},
    };
  if (source === 'env-file')
    return {
      text: 'with one key for each line of `~/app.env`',
      flags: '--from-env-file=app.env',
      files: { 'app.env': `${lines.join('\n')}\n` },
    };
  return {
    text: `with the contents of \`~/value.txt\` as the key ${code(key)}, and with ${code(second.join('='))}`,
    flags: `--from-file=${key}=value.txt --from-literal=${second.join('=')}`,
    files: { 'value.txt': value },
  };
}

interface UsageDetails extends Pick<Requirement, 'step' | 'passage' | 'fields'> {
  why: string;
  wrong: [comment: string, fields: Fields];
  /** CEL for the setting in the Pod template. */
  that: string;
  /** Runs in the container. */
  test: [command: string, output: string, expect: string];
}

function describeVariables(spec: ConfigurationSpec): Record<'variable' | 'all-variables', UsageDetails> {
  const { app, kind, entries } = spec;
  const [[key, value], [otherKey, otherValue]] = entries;
  const source = objectName(spec);
  const main = containerNamed(app);
  const field = kind === 'Secret' ? 'secret' : 'configMap';
  return {
    variable: {
      step: `Set the container's environment variable ${code(`APP_${key}`)} from the key ${code(key)}.`,
      why: `\`valueFrom.${field}KeyRef\` sets one variable from one key, and keeps the value out of the Pod template.`,
      fields: containerFields(app, {
        env: [{ name: `APP_${key}`, valueFrom: { [`${field}KeyRef`]: { name: source, key } } }],
      }),
      wrong: [
        'You copied the value into the Pod template instead of referring to its key.',
        containerFields(app, { env: [{ name: `APP_${key}`, value }] }),
      ],
      that: `env(${main}).exists(e, e.name == "APP_${key}" && e.key == "${key}" && e.${field} == "${source}")`,
      test: [`printenv APP_${key}`, value, `the value of ${key} in APP_${key}`],
    },
    'all-variables': {
      step: 'Expose every key as an environment variable of the same name, without listing the keys.',
      why: '`envFrom` creates a variable for every key, including keys that are added before a later restart.',
      fields: containerFields(app, { envFrom: [{ [`${field}Ref`]: { name: source } }] }),
      wrong: [
        'You added a prefix to the names of the variables.',
        containerFields(app, { envFrom: [{ prefix: 'X_', [`${field}Ref`]: { name: source } }] }),
      ],
      that: `envFrom(${main}).exists(e, e.prefix == "" && e.${field} == "${source}")`,
      test: [`printenv ${otherKey}`, otherValue, `the variable ${otherKey}`],
    },
  };
}

/** CEL for what a container has in each list. */
const describeUsage = {
  env: (container: string) =>
    `env(${container}).map(e, e.name + (e.key == "" ? " with a literal value" : " from the key " + e.key + " of " + e.configMap + e.secret))`,
  envFrom: (container: string) =>
    `envFrom(${container}).map(e, e.configMap + e.secret + (e.prefix == "" ? "" : " with the prefix " + e.prefix))`,
  volumeMounts: () => 'describeMounts(object)',
};

function describeMounts(spec: ConfigurationSpec): Record<'directory' | 'single-file', UsageDetails> {
  const { app, kind, entries } = spec;
  const [[key, value], [otherKey, otherValue]] = entries;
  const source = objectName(spec);
  const main = containerNamed(app);
  const field = kind === 'Secret' ? 'secret' : 'configMap';
  const nameField = kind === 'Secret' ? 'secretName' : 'name';
  const mount = (fields: Fields): Fields =>
    mergeFields(
      containerFields(app, { volumeMounts: [{ name: source, ...fields }] }),
      podFields({ volumes: [{ name: source, [field]: { [nameField]: source } }] }),
    );
  const mounts = (condition: string): string =>
    `volumeMounts(${main}).exists(m, ${condition} && volumes(object).exists(v, v.name == m.name && v.${field}s == ["${source}"]))`;
  const directory = `/etc/${app}`;
  const file = `/etc/nginx/${app}.txt`;
  const renamesKeys = `volumes(object).exists(v, has(v.projected) || v.?${field}.?items.hasValue())`;
  return {
    directory: {
      step: `Mount all keys as files in ${code(directory)}, and mark the mount as read-only.`,
      why: `A \`${field}\` volume has one file for each key, and \`readOnly\` is a field of the mount.`,
      fields: mount({ mountPath: directory, readOnly: true }),
      wrong: ['The mount is not read-only.', mount({ mountPath: directory })],
      that: mounts(`m.mountPath == "${directory}" && m.readOnly && m.subPath == ""`),
      test: [
        `cat ${directory}/${key} ${directory}/${otherKey}`,
        value + otherValue,
        `both keys as files in ${directory}`,
      ],
    },
    'single-file': {
      step: `Mount only the key ${code(key)} as the file ${code(file)}, without hiding the other files in that directory.`,
      passage: 'volumes#mount-one-file-or-subdirectory',
      why: 'A mount with `subPath` adds a single file. Without it, the mount path becomes a directory.',
      fields: mount({ mountPath: file, subPath: key }),
      wrong: ['The mount has no `subPath`, so the path becomes a directory.', mount({ mountPath: file })],
      that: mounts(`m.mountPath == "${file}" && (m.subPath == "${key}" || m.subPath != "" && ${renamesKeys})`),
      test: [`cat ${file}`, value, `the value of ${key} in ${file}`],
    },
  };
}

/** The list of the container to which each usage adds one entry. */
const changedLists: Record<Usage, keyof typeof describeUsage> = {
  variable: 'env',
  'all-variables': 'envFrom',
  directory: 'volumeMounts',
  'single-file': 'volumeMounts',
};

const usageNouns: Record<Usage, string> = {
  variable: 'the required variable, from its key of',
  'all-variables': 'variables without a prefix for all keys of',
  directory: 'the required directory as a read-only mount of',
  'single-file': 'the required file as a mount of one key (subPath) of',
};

const detailUsage = (spec: ConfigurationSpec, usage: Usage): UsageDetails =>
  ({ ...describeVariables(spec), ...describeMounts(spec) })[usage];

function createEffectCheck(spec: ConfigurationSpec, usage: Usage): TaskCheck {
  const { app, namespace } = spec;
  const { why, test } = detailUsage(spec, usage);
  const [command, output, expect] = test;

  return {
    id: `effect-${usage}`,
    kind: 'host',
    title: `The container has ${expect}`,
    why,
    weight: 5,
    needs: ['*'],
    host: 'controlplane',
    run: { result: `sleep 20; ${adminKubectl} exec -n ${namespace} deployment/${app} -c ${app} -- ${command}` },
    conditions: [
      { that: `result.stdout.trim() == "${output}"`, expect, found: '(result.stdout + result.stderr).trim()' },
    ],
  };
}

function forbidOtherEntries({ app, namespace, usages }: ConfigurationSpec): TaskCheck {
  const lists = [...usages.map((usage) => `${changedLists[usage]}(${containerNamed(app)})`), 'volumes(object)'];
  return asSlight(
    limitChanges(
      deploymentTarget(app, namespace),
      'other-entries',
      'The container has no other variables or mounts',
      'An additional variable or mount can change how the application behaves.',
      {
        that: lists.map((list) => `size(${list}) <= 1`).join(' && '),
        expect: 'only the required variables, mounts and volumes',
      },
    ),
  );
}

function requireUsage(spec: ConfigurationSpec, usage: Usage): Requirement {
  const { app, kind, namespace } = spec;
  const source = objectName(spec);
  const { step, passage, why, fields, wrong, that } = detailUsage(spec, usage);
  const check = objectCheck(
    deploymentTarget(app, namespace),
    usage,
    `The container uses ${kind} ${source} as required`,
    why,
    {
      that,
      expect: `${usageNouns[usage]} ${kind} ${source}`,
      found: describeUsage[changedLists[usage]](containerNamed(app)),
    },
  );
  return {
    id: usage,
    step,
    ...(passage && { passage }),
    explanation: why,
    checks: [check],
    fields,
    mistake: { comment: wrong[0], fields: wrong[1] },
  };
}

function createDataCheck(spec: ConfigurationSpec): TaskCheck {
  const { kind, namespace, entries, isImmutable } = spec;
  const encode = (value: string): string => (kind === 'Secret' ? Buffer.from(value).toString('base64') : value);
  const keys = entries.map(([key]) => key).sort();
  return objectCheck(
    { resource: `${kind.toLowerCase()}s`, namespace, name: objectName(spec) },
    'data',
    `${kind} ${objectName(spec)} has the required content`,
    'An application finds its settings only under the exact keys, and a stray newline becomes part of a value.',
    expectValue(
      '(object.data.map(key, key) + object.?binaryData.orValue({}).map(key, key)).sort()',
      keys,
      `the keys ${keys.join(', ')}`,
    ),
    ...entries.map(([key, value]) => ({
      that: `object.data["${key}"] == "${encode(value)}"`,
      expect: `the given value for ${key}`,
      found: `"${key}" in object.data ? ${kind === 'Secret' ? '"a different value"' : `object.data["${key}"]`} : "only the keys " + object.data.map(key, key).sort().join(", ")`,
    })),
    isImmutable && expectValue('object.?immutable.orValue(false)', true, `an immutable ${kind}`),
  );
}

function docsOf(kind: Kind, usage: Usage): DocsLink {
  const isMount = changedLists[usage] === 'volumeMounts';
  if (kind === 'ConfigMap')
    return kubernetesDocs(
      'ConfigMaps',
      'concepts/configuration/configmap',
      'configmap',
      `Using ConfigMaps as ${isMount ? 'files from a Pod' : 'environment variables'}`,
    );
  const variables =
    usage === 'variable'
      ? 'Define container environment variables using Secret data'
      : 'Configure all key-value pairs in a Secret as container environment variables';
  return kubernetesDocs(
    'Distribute Credentials Securely Using Secrets',
    'tasks/inject-data-application/distribute-credentials-secure',
    'distribute credentials',
    isMount ? 'Create a Pod that has access to the secret data through a Volume' : variables,
  );
}

function solveConfiguration(
  spec: ConfigurationSpec,
  create: string,
  freeze: string | false,
  { fields, explanation }: Pick<Requirement, 'fields' | 'explanation'>,
): Pick<Subtask, 'run' | 'verify'> {
  const { app, kind, source, usages, entries } = spec;
  const notes = {
    literal: undefined,
    file: '`--from-file=KEY=FILE` sets the key. Without `KEY=`, the file name becomes the key.',
    'env-file':
      '`--from-env-file` creates one key for each line. `--from-file` would store the whole file under one key.',
  };
  const [[key], [otherKey]] = entries;
  const tests: Record<Usage, string> = {
    variable: `printenv APP_${key}`,
    'all-variables': `printenv ${key} ${otherKey}`,
    directory: `ls /etc/${app}`,
    'single-file': `cat /etc/nginx/${app}.txt`,
  };
  return {
    run: script(
      stepComment(`Create the ${kind}`, notes[source]),
      create,
      freeze &&
        script(
          stepComment('Make it immutable', '`immutable` is a top-level field, as `kubectl explain` shows.'),
          freeze,
        ),
      stepComment(
        'Use it in the Deployment',
        paragraph(explanation, usages.includes('single-file') && seeExplain('pod.spec.containers.volumeMounts')),
        ...usages.map((usage) => docsOf(kind, usage)),
      ),
      patchCommand(appArguments(spec), fields),
    ),
    verify: script(
      awaitNewPods(spec),
      showApp(spec, '^ +(?:Environment.*|Mounts):|^ {6}\\S'),
      ...usages.map((usage) => execInApp(spec, tests[usage])),
    ),
  };
}

export const configureGoal = (kind: Kind): TaskGoal =>
  defineGoal<ConfigurationSpec>({
    id: kind.toLowerCase(),
    draw(draw, level) {
      const setting = draw.fork('key').pick(['THEME', 'LAYOUT', 'PROFILE', 'CHANNEL', 'BANNER', 'TENANT']);
      const [first, second] = kind === 'Secret' ? ['PASSWORD', 'USERNAME'] : [setting, 'REGION'];
      const usages: Usage[] = [draw.pick(['variable', 'all-variables']), draw.pick(['directory', 'single-file'])];
      return {
        ...drawTaskApp(draw),
        kind,
        source: level === 1 ? 'literal' : draw.pick(['literal', 'file', 'env-file']),
        entries: [
          [first, `${draw.name(neutralNames)}-${draw.int(10, 99)}`],
          [second, draw.name(neutralNames)],
        ],
        isImmutable: level === 3,
        usages: draw.sample(usages, level === 1 ? 1 : 2),
      };
    },
    outline: ({ source, usages, isImmutable }) => ({
      title: `Configure an application with a ${kind}`,
      skills: [kind === 'Secret' ? 'secrets' : 'configmaps', 'manifests'],
      minutes: (isImmutable ? 3 : 2) + 2 * usages.length,
      shape: [source, ...usages, isImmutable && 'immutable'],
    }),
    build(spec) {
      const { namespace, isImmutable, usages } = spec;
      const { text, flags, files } = describeSource(spec);
      const subject = `${objectName(spec)} -n ${namespace}`;
      const create = `kubectl create ${kind === 'Secret' ? 'secret generic' : 'configmap'}`;
      const freeze = isImmutable && `kubectl patch ${kind.toLowerCase()} ${subject} -p '{"immutable":true}'`;
      const task = combineRequirements(
        kind === 'Secret' ? 'secrets#use-a-secret-in-a-pod' : 'configmaps#use-a-configmap-in-a-pod',
        usages.map((usage) => requireUsage(spec, usage)),
        (fields) => script(`${create} ${subject} ${flags}`, freeze, patchCommand(appArguments(spec), fields)),
      );
      const lists = usages.map((usage) => changedLists[usage]);
      const paths = lists.map((field) => `spec.template.spec.containers.*.${field}`);
      if (lists.includes('volumeMounts')) paths.push('spec.template.spec.volumes');

      const subtask: Subtask = {
        ...task,
        steps: [
          gradedBy(
            `Create ${isImmutable ? 'an immutable' : 'a'} ${kind} named ${code(objectName(spec))} in that namespace, ${text}.`,
            'data',
          ),
          ...task.steps,
          taughtIn('deployments#update-a-deployment', rolloutStep),
        ],
        passage: kind === 'Secret' ? 'secrets#overview' : 'configmaps#overview',
        checks: [createDataCheck(spec), ...task.checks, ...usages.map((usage) => createEffectCheck(spec, usage))],
        ...solveConfiguration(spec, `${create} ${subject} ${flags}`, freeze, task),
        explanation: `A container reads its variables only when it starts. The kubelet updates the files of a mounted ${kind} when its data changes, unless the mount has a \`subPath\`.`,
      };
      return composeTask([subtask], {
        profile: 'solo',
        verify: stepComment(
          'Verify what the container sees',
          'A variable must refer to its key instead of having a copy of the value. `(ro)` marks a read-only mount.',
        ),
        namespace,
        docs: usages.map((usage) => docsOf(kind, usage)),
        files,
        given: Object.keys(files),
        setup: listApplicationObjects(spec),
        context: [`The container of the ${describeApp(spec)} needs new settings.`],
        constraints: [otherSettingsConstraint],
        hints: [
          `${code(`${create} --help`)} lists the sources of keys. Then use ${code(`kubectl edit ${appArguments(spec)}`)}.`,
        ],
        checks: [...listUpdateChecks(spec, paths), forbidOtherEntries(spec)],
        violations: [
          taskScript(
            'other-variable',
            'You also set another variable.',
            `kubectl set env ${appArguments(spec)} DEBUG=true`,
          ),
        ],
        mistakes: [
          pausedScript(spec, task.run),
          scaledScript(spec, task.run),
          spareScript('data', patchCommand(appArguments(spec), task.fields)),
        ],
      });
    },
  });
