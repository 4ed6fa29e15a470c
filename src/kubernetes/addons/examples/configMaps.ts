// Documentation examples for ConfigMaps.
import {
  config,
  container,
  type DocsExamples,
  deployment,
  emptyDir,
  envFromKey,
  envValueFrom,
  labeled,
  mounts,
  pod,
  readOnlyMount,
  withPorts,
  withResources,
  withShellCommand,
} from './builders.ts';

const busybox = 'registry.k8s.io/busybox:1.27.2';
const demo = (more: object) =>
  pod('dapi-test-pod', [container('test-container', busybox, more)], { restartPolicy: 'Never' });
const special = (name: string, map: string, key: string) => envValueFrom(name, { configMapKeyRef: { name: map, key } });
const configVolume = (configMap: object) =>
  pod(
    'dapi-test-pod',
    [
      container('test-container', busybox, {
        ...withShellCommand('items' in configMap ? 'cat /etc/config/keys' : 'ls /etc/config/'),
        ...mounts(['config-volume', '/etc/config']),
      }),
    ],
    {
      volumes: [{ name: 'config-volume', configMap: { name: 'special-config', ...configMap } }],
      restartPolicy: 'Never',
    },
  );

const immutableConfig = (date: string, company: string) =>
  config(`company-name-${date}`, { company_name: company }, { immutable: true });
const namedDeployment = (name: string, containers: object[], spec: object = {}) => {
  const labels = { 'app.kubernetes.io/name': name };
  return deployment(name, 3, labels, containers, { ...labeled(labels), pod: spec });
};
const repeating = (line: string, more: object) =>
  container('alpine', 'alpine:3', { ...withShellCommand(`while true; do ${line}; sleep 10; done;`), ...more });
const configMapVolume = (name: string) => ({ name: 'config-volume', configMap: { name } });
const printingKey = (name: string, configMap: string, text: string, key: string) =>
  namedDeployment(
    name,
    [
      repeating(`echo "$(date) ${text} $(cat /etc/config/${key})"`, {
        ...withPorts(80),
        ...mounts(['config-volume', '/etc/config']),
      }),
    ],
    { volumes: [configMapVolume(configMap)] },
  );
const colorServer = container('nginx', 'nginx', mounts(['shared-data', '/usr/share/nginx/html']));
const colorWriter = repeating(
  'echo "$(date) My preferred color is $(cat /etc/config/color)" > /pod-data/index.html',
  mounts(['shared-data', '/pod-data'], ['config-volume', '/etc/config']),
);
const colorVolumes = [emptyDir('shared-data'), configMapVolume('color')];

export const configMapExamples: DocsExamples = {
  'configmap/configmaps': [
    config('special-config', { 'special.how': 'very' }, { metadata: { namespace: 'default' } }),
    config('env-config', { log_level: 'INFO' }, { metadata: { namespace: 'default' } }),
  ],
  'configmap/configmap-multikeys': config(
    'special-config',
    { SPECIAL_LEVEL: 'very', SPECIAL_TYPE: 'charm' },
    { metadata: { namespace: 'default' } },
  ),
  'pods/pod-single-configmap-env-variable': demo({
    ...withShellCommand('env'),
    env: [special('SPECIAL_LEVEL_KEY', 'special-config', 'special.how')],
  }),
  'pods/pod-multiple-configmap-env-variable': demo({
    ...withShellCommand('env'),
    env: [
      special('SPECIAL_LEVEL_KEY', 'special-config', 'special.how'),
      special('LOG_LEVEL', 'env-config', 'log_level'),
    ],
  }),
  'pods/pod-configmap-envFrom': demo({
    ...withShellCommand('env'),
    envFrom: [{ configMapRef: { name: 'special-config' } }],
  }),
  'pods/pod-configmap-env-var-valueFrom': demo({
    command: ['/bin/echo', '$(SPECIAL_LEVEL_KEY) $(SPECIAL_TYPE_KEY)'],
    env: [
      special('SPECIAL_LEVEL_KEY', 'special-config', 'SPECIAL_LEVEL'),
      special('SPECIAL_TYPE_KEY', 'special-config', 'SPECIAL_TYPE'),
    ],
  }),
  'pods/pod-configmap-volume': configVolume({}),
  'pods/pod-configmap-volume-specific-key': configVolume({ items: [{ key: 'SPECIAL_LEVEL', path: 'keys' }] }),
  'pods/config/redis-pod': pod(
    'redis',
    [
      container('redis', 'redis:8.0.2', {
        command: ['redis-server', '/redis-master/redis.conf'],
        env: [{ name: 'MASTER', value: 'true' }],
        ...withPorts(6379),
        ...withResources(undefined, { cpu: '0.1' }),
        ...mounts(['data', '/redis-master-data'], ['config', '/redis-master']),
      }),
    ],
    {
      volumes: [
        { name: 'data', emptyDir: {} },
        {
          name: 'config',
          configMap: { name: 'example-redis-config', items: [{ key: 'redis-config', path: 'redis.conf' }] },
        },
      ],
    },
  ),
  'pods/config/example-redis-config': config('example-redis-config', {
    'redis-config': 'maxmemory 2mb\nmaxmemory-policy allkeys-lru\n',
  }),

  'configmap/game.properties':
    'enemies=aliens\nlives=3\nenemies.cheat=true\nenemies.cheat.level=noGoodRotten\nsecret.code.passphrase=UUDDLRLRBABAS\nsecret.code.allowed=true\nsecret.code.lives=30',
  'configmap/ui.properties': 'color.good=purple\ncolor.bad=yellow\nallow.textmode=true\nhow.nice.to.look=fairlyNice\n',
  'configmap/game-env-file.properties':
    'enemies=aliens\nlives=3\nallowed="true"\n\n# An env file can have comments and blank lines.\n',
  'configmap/ui-env-file.properties': 'color=purple\ntextmode=true\nhow=fairlyNice\n',
  'configmap/configure-pod': pod(
    'configmap-demo-pod',
    [
      container('demo', 'alpine', {
        command: ['sleep', '3600'],
        env: ['player_initial_lives', 'ui_properties_file_name'].map((key) =>
          envFromKey(key.toUpperCase(), 'configMap', 'game-demo', key),
        ),
        volumeMounts: [readOnlyMount('config', '/config')],
      }),
    ],
    {
      volumes: [
        {
          name: 'config',
          configMap: {
            name: 'game-demo',
            items: ['game.properties', 'user-interface.properties'].map((key) => ({ key, path: key })),
          },
        },
      ],
    },
  ),
  'configmap/env-configmap': pod('env-configmap', [
    container('app', 'busybox:latest', {
      ...withShellCommand('printenv'),
      envFrom: [{ configMapRef: { name: 'myconfigmap' } }],
    }),
  ]),
  'configmap/immutable-configmap': immutableConfig('20150801', 'ACME, Inc.'),
  'configmap/new-immutable-configmap': immutableConfig('20240312', 'Fiktivesunternehmen GmbH'),

  'deployments/deployment-with-configmap-as-volume': printingKey(
    'configmap-volume',
    'sport',
    'My preferred sport is',
    'sport',
  ),
  'deployments/deployment-with-immutable-configmap-as-volume': printingKey(
    'immutable-configmap-volume',
    'company-name-20150801',
    'The name of the company is',
    'company_name',
  ),
  'deployments/deployment-with-configmap-as-envvar': namedDeployment('configmap-env-var', [
    repeating('echo "$(date) The basket is full of $FRUITS"', {
      ...withPorts(80),
      env: [envFromKey('FRUITS', 'configMap', 'fruits', 'fruits')],
    }),
  ]),
  'deployments/deployment-with-configmap-two-containers': namedDeployment(
    'configmap-two-containers',
    [colorServer, colorWriter],
    { volumes: colorVolumes },
  ),
  'deployments/deployment-with-configmap-and-sidecar-container': namedDeployment(
    'configmap-sidecar-container',
    [colorServer],
    { initContainers: [{ ...colorWriter, restartPolicy: 'Always' }], volumes: colorVolumes },
  ),
};
