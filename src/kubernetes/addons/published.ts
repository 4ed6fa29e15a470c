// Serves manifests at their commonly used URLs, without any real network access. To support another project, add an
// entry to `projects`.
import { getOwn } from '#lib/json.ts';
import { explainUnresolvedHost, isKnownSite } from '#lib/unsimulated/index.ts';
import { downloadAdvice, formatLimitNotice, helmAdvice } from '#lib/unsimulated/notice.ts';
import type { Download, WebResponse } from '#lib/wire/index.ts';
import { argoCdProject } from './argoCd.ts';
import { addCommentedPoolCidr, calico } from './calico/manifest.ts';
import { customResources, hasSeparateCrdManifest, tigeraDefinitions, tigeraOperator } from './calico/operator.ts';
import { certManagerProjects } from './certManager/manifest.ts';
import { cfsslProject } from './cfssl.ts';
import { describeRegistryChart, serveChartUrl } from './charts/index.ts';
import { criDockerdProject } from './criDockerd.ts';
import { parseExampleUrl, readExample } from './examples/index.ts';
import { flannel } from './flannel.ts';
import { gatewayApi } from './gatewayApi.ts';
import { helmProject, serveHelmRelease } from './helmReleases.ts';
import { ingressNginx } from './ingressNginx.ts';
import { localPath } from './localPath.ts';
import { metallb } from './metallb.ts';
import { metricsServer } from './metricsServer.ts';
import { nginxGateway, nginxGatewayDefinitions } from './nginxGateway.ts';
import { documents, kustomizeDirectory, type Manifest, type Project } from './project.ts';
import { verticalPodAutoscalerDefinitions, verticalPodAutoscalerRbac } from './verticalPodAutoscaler.ts';
import { weave } from './weave.ts';

const flannelManifest: Manifest = (tag) =>
  documents(flannel({ version: tag, plugin: Number(tag.split('.')[1]) < 28 ? 'v1.8.0-flannel1' : 'v1.9.1-flannel3' }));
const calicoManifest: Manifest = (tag) => addCommentedPoolCidr(documents(calico(tag)));

const ingressNginxManifest =
  (options: { service?: 'NodePort' }): Manifest =>
  (tag) =>
    documents(ingressNginx({ version: tag.replace('controller-', ''), ...options }));

/** The Gateway API release that each minor version of NGINX Gateway Fabric 2 installs. */
const gatewayApiTags = ['v1.3.0', 'v1.3.0', 'v1.3.0', 'v1.4.1', 'v1.4.1', 'v1.5.1', 'v1.5.1', 'v1.6.1'];
const gatewayApiForFabric =
  (channel: string): Manifest =>
  (tag) =>
    documents(gatewayApi(gatewayApiTags[Number(tag.split('.')[1])], channel));

/** The repository has one file per CRD, named after its group and plural. */
const gatewayApiFiles = (channel: string): Record<string, Manifest> =>
  Object.fromEntries(
    ['gatewayclasses', 'gateways', 'grpcroutes', 'httproutes', 'referencegrants'].map((plural): [string, Manifest] => [
      `config/crd/${channel}/gateway.networking.k8s.io_${plural}.yaml`,
      (tag) => documents(gatewayApi(tag, channel).filter(({ spec }) => spec.names?.plural === plural)) || undefined,
    ]),
  );

const projects: readonly Project[] = [
  argoCdProject,
  ...certManagerProjects,
  cfsslProject,
  criDockerdProject,
  helmProject,
  {
    repository: 'flannel-io/flannel',
    tags: /^v0\.2\d\.\d+$/,
    newest: 'v0.28.9',
    attached: { 'kube-flannel.yml': flannelManifest },
    files: {
      'Documentation/kube-flannel.yml': flannelManifest,
      ...kustomizeDirectory('Documentation/kustomization/kube-flannel', flannelManifest),
    },
  },
  {
    repository: 'projectcalico/calico',
    tags: /^v3\.(2\d|3[0-2])\.\d+$/,
    newest: 'v3.32.1',
    files: {
      'manifests/calico.yaml': calicoManifest,
      'manifests/operator-crds.yaml': (tag) =>
        hasSeparateCrdManifest(tag) ? documents(tigeraDefinitions()) : undefined,
      'manifests/tigera-operator.yaml': (tag) => documents(tigeraOperator(tag)),
      'manifests/custom-resources.yaml': (tag) => documents(customResources(tag)),
    },
    elsewhere: [
      [
        /^(?:docs\.projectcalico\.org|projectcalico\.docs\.tigera\.io)\/(?:(?:archive\/)?v3\.\d+\/)?manifests\/calico\.yaml$/,
        'v3.25.0',
        'manifests/calico.yaml',
      ],
    ],
  },
  {
    repository: 'weaveworks/weave',
    tags: /^v2\.8\.1$/,
    newest: 'v2.8.1',
    attached: {
      'weave-daemonset-k8s.yaml': () => documents(weave()),
      'weave-daemonset-k8s-1.11.yaml': () => documents(weave()),
    },
  },
  {
    repository: 'kubernetes-sigs/metrics-server',
    tags: /^v0\.[78]\.\d+$/,
    newest: 'v0.8.1',
    files: kustomizeDirectory('manifests/overlays/release', (tag) => documents(metricsServer(tag))),
    attached: { 'components.yaml': (tag) => documents(metricsServer(tag)) },
  },
  {
    repository: 'kubernetes/autoscaler',
    tags: /^((refs\/heads\/)?vpa-release-1\.[0-7]|vertical-pod-autoscaler(-|\/v)1\.[0-7]\.\d)$/,
    newest: 'vertical-pod-autoscaler-1.7.1',
    files: {
      'vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml': (tag) => documents(verticalPodAutoscalerDefinitions(tag)),
      'vertical-pod-autoscaler/deploy/vpa-rbac.yaml': (tag) => documents(verticalPodAutoscalerRbac(tag)),
    },
  },
  {
    repository: 'rancher/local-path-provisioner',
    tags: /^v0\.0\.\d+$/,
    newest: 'v0.0.32',
    files: kustomizeDirectory('deploy', (tag) => documents(localPath(tag)), 'local-path-storage.yaml'),
  },
  {
    repository: 'kubernetes/ingress-nginx',
    tags: /^controller-v1\.\d+\.\d+$/,
    newest: 'controller-v1.14.1',
    files: {
      ...kustomizeDirectory('deploy/static/provider/cloud', ingressNginxManifest({}), 'deploy.yaml'),
      ...kustomizeDirectory(
        'deploy/static/provider/baremetal',
        ingressNginxManifest({ service: 'NodePort' }),
        'deploy.yaml',
      ),
    },
  },
  {
    repository: 'metallb/metallb',
    tags: /^v0\.1[3-5]\.\d+$/,
    newest: 'v0.15.3',
    files: {
      'config/manifests/metallb-native.yaml': (tag) => documents(metallb(tag)),
      ...kustomizeDirectory('config/native', (tag) => documents(metallb(tag))),
    },
  },
  {
    repository: 'nginx/nginx-gateway-fabric',
    tags: /^v2\.\d+\.\d+$/,
    newest: 'v2.7.2',
    files: {
      'deploy/crds.yaml': () => documents(nginxGatewayDefinitions()),
      'deploy/default/deploy.yaml': (tag) => documents(nginxGateway({ version: tag.slice(1) })),
      'deploy/nodeport/deploy.yaml': (tag) => documents(nginxGateway({ version: tag.slice(1), service: 'NodePort' })),
      ...kustomizeDirectory('config/crd', () => documents(nginxGatewayDefinitions())),
      ...kustomizeDirectory('config/crd/gateway-api/standard', gatewayApiForFabric('standard')),
      ...kustomizeDirectory('config/crd/gateway-api/experimental', gatewayApiForFabric('experimental')),
    },
  },
  // Of version 1, whose controller has a different design, only the Gateway API CRDs are served.
  ...['nginx', 'nginxinc'].map((owner) => ({
    repository: `${owner}/nginx-gateway-fabric`,
    tags: /^v1\.[0-6]\.\d+$/,
    newest: 'v1.6.2',
    files: kustomizeDirectory('config/crd/gateway-api/standard', (tag) =>
      documents(gatewayApi(`v1.${Math.floor(Math.max(0, Number(tag.split('.')[1]) - 1) / 2)}.0`)),
    ),
  })),
  {
    repository: 'kubernetes-sigs/gateway-api',
    tags: /^v1\.[0-6]\.\d+$/,
    newest: 'v1.6.1',
    attached: {
      'standard-install.yaml': (tag) => documents(gatewayApi(tag)),
      'experimental-install.yaml': (tag) => documents(gatewayApi(tag, 'experimental')),
    },
    files: {
      ...kustomizeDirectory('config/crd', (tag) => documents(gatewayApi(tag))),
      ...kustomizeDirectory('config/crd/experimental', (tag) => documents(gatewayApi(tag, 'experimental'))),
      ...gatewayApiFiles('standard'),
      ...gatewayApiFiles('experimental'),
    },
    limit: [
      /\/experimental(-install\.yaml|\/resources\.yaml)/,
      formatLimitNotice(
        'the experimental channel of Gateway API',
        'The file has only the kinds and fields of the standard channel.',
      ),
    ],
  },
];

const github = 'https://github.com';
const raw = 'https://raw.githubusercontent.com';
const assets = 'https://release-assets.githubusercontent.com';

const redirectTo = (location: string): WebResponse => ({ status: 302, body: '', headers: { Location: location } });
const file = (text: string | undefined): WebResponse =>
  text === undefined
    ? { status: 404, body: '404: Not Found' }
    : { status: 200, body: text, headers: { 'Content-Type': 'text/plain; charset=utf-8' } };

/** Resolves a Git ref to a release tag. Branches resolve to the latest release. */
const tagOf = ({ tags, newest }: Project, reference: string): string | undefined =>
  /^(refs\/heads\/)?(master|main|stable|HEAD)$/.test(reference)
    ? newest
    : tags.exec(reference.replace('refs/tags/', ''))?.[0];

const assetsOf = ({ attached = {} }: Project, tag: string): Readonly<Record<string, Manifest>> =>
  typeof attached === 'function' ? attached(tag) : attached;

const serveManifest = ({ limit }: Project, path: string, text: string | undefined): WebResponse => ({
  ...file(text),
  notice: limit?.[0].test(`/${path}`) ? limit[1] : undefined,
});

function serveReleaseAsset(
  project: Project,
  [release = '', tag = '', name = '']: readonly string[],
  isStored: boolean,
): WebResponse | undefined {
  const { repository, tags, newest } = project;
  const isLatest = release === 'latest' && tag === 'download';
  const manifest = getOwn(assetsOf(project, isLatest ? newest : tag), name);
  if (!manifest) return undefined;
  if (isLatest) return redirectTo(`${github}/${repository}/releases/download/${newest}/${name}`);
  if (!tags.test(tag)) return file(undefined);
  return isStored
    ? serveManifest(project, name, manifest(tag))
    : redirectTo(`${assets}/${repository}/download/${tag}/${name}`);
}

/** Serves a repository file, given a path such as `main/deploy/x.yaml` or `refs/tags/v1.0.0/deploy/x.yaml`. */
function serveRepositoryFile(project: Project, refAndPath: string): WebResponse | undefined {
  for (const [path, manifest] of Object.entries(project.files ?? {})) {
    const tag = refAndPath.endsWith(`/${path}`) && tagOf(project, refAndPath.slice(0, -path.length - 1));
    if (tag) return serveManifest(project, path, manifest(tag));
  }
  return undefined;
}

function serveProjectUrl(project: Project, url: string): WebResponse | undefined {
  const { repository, elsewhere = [], files = {} } = project;
  const below = (root: string): string | undefined =>
    url.startsWith(`${root}/${repository}/`) ? url.slice(root.length + repository.length + 2) : undefined;
  const page = below(github);
  const text = below(raw);
  const asset = below(assets);
  if (page?.startsWith('releases/')) return serveReleaseAsset(project, page.split('/').slice(1), false);
  if (page?.startsWith('raw/'))
    return serveRepositoryFile(project, page.slice(4)) && redirectTo(`${raw}/${repository}/${page.slice(4)}`);
  if (asset !== undefined) return serveReleaseAsset(project, asset.split('/'), true);
  if (text !== undefined) return serveRepositoryFile(project, text);

  const [, tag = '', path = ''] = elsewhere.find(([address]) => address.test(url.replace('https://', ''))) ?? [];
  return path ? file(files[path]?.(tag)) : undefined;
}

/** Matches the URLs of package signing keys. The key contents are never verified. */
const keys =
  /^https:\/\/(?:pkgs\.k8s\.io\/core:\/stable:\/v1\.\d+\/deb\/Release\.key|download\.docker\.com\/linux\/(?:debian|ubuntu)\/gpg)$/;
const keyOf = (url: string): string =>
  `-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n${(
    Buffer.from(`key of ${url}`)
      .toString('base64')
      .match(/.{1,64}/g) ?? []
  ).join('\n')}\n-----END PGP PUBLIC KEY BLOCK-----\n`;

function findPublishedResponse(address: string): WebResponse | undefined {
  const url = address.replace(/^http:/, 'https:').replace(/[?#].*$/, '');
  if (keys.test(url)) return file(keyOf(url));
  const example = parseExampleUrl(url);
  if (example !== undefined) return file(readExample(example));
  for (const project of projects) {
    const response = serveProjectUrl(project, url);
    if (response) return response;
  }
  return serveHelmRelease(url) ?? serveChartUrl(address.replace(/^https?:\/\//, ''));
}

/** Lists the release assets and the files that a project's newest release has. */
const listServedPaths = (project: Project): string[] =>
  Object.keys({ ...assetsOf(project, project.newest), ...project.files })
    .filter((name) => !name.endsWith('/resources.yaml'))
    .map((name) => name.replace(/kustomization\.yaml$/, ''));

/** Software that the lab provides in another way than as a download. */
const substitutes: readonly (readonly [address: RegExp, advice: string])[] = [
  [
    /\/containernetworking\/plugins\//,
    'The Kubernetes repository has the plugins. Run "apt-get install kubernetes-cni".',
  ],
  [/\/kubernetes-sigs\/cri-tools\//, 'The Kubernetes repository has crictl. Run "apt-get install cri-tools".'],
  [/\/(containerd\/containerd|opencontainers\/runc)\//, 'Run "apt-get install containerd", which includes runc.'],
  [
    /\/(etcd-io|coreos)\/etcd\/releases\/|googleapis\.com\/etcd\//,
    'Control plane nodes have etcdctl and etcdutl. Run "etcdctl version" there.',
  ],
  [/(baltocdn|buildkite)\.com\/helm/, helmAdvice],
];

/** Names the closest thing to a chart that is not served: another version, its project's manifest, or a similar chart. */
function describeChartAlternative(address: string): string {
  const words = address.split('/');
  const isGateway = /gateway-helm|kgateway/.test(address);
  const chart = describeRegistryChart(isGateway ? ['nginx-gateway-fabric'] : words);
  if (chart) return chart;
  const project = projects.find(({ repository }) => words.includes(repository.replace(/^.*\//, '')));
  const manifest = project && Object.keys(assetsOf(project, project.newest)).find((name) => /\.ya?ml$/.test(name));
  return manifest
    ? `Run "kubectl apply -f ${github}/${project.repository}/releases/latest/download/${manifest}" instead.`
    : 'Run "helm search hub" to list the simulated charts.';
}

/** Names what the lab serves in place of a URL. It names only the newest release, because older ones may lack a file. */
function describeAlternatives(address: string): string {
  const substitute = substitutes.find(([pattern]) => pattern.test(address));
  if (substitute) return substitute[1];
  if (/\/index\.yaml$|(chart|helm).*\.tgz$|\/v2\/.*\/(manifests|tags)\//.test(address))
    return describeChartAlternative(address);

  const project = projects.find(({ repository }) => address.includes(`/${repository}/`));
  if (project) {
    const names = listServedPaths(project);
    const examples = `${names.slice(0, 4).join(', ')}${names.length > 4 ? ' and others' : ''}`;
    return `For ${project.repository} ${project.newest}, the lab serves ${examples}.`;
  }

  if (/(k8s\.io|kubernetes\.io|\/website)\/(.*\/)?examples\//.test(address))
    return 'Copy the manifest from the documentation page instead.';
  if (/\.(ya?ml|json)$/.test(address)) return downloadAdvice;

  const names = [...new Set(projects.map(({ repository }) => repository.replace(/^.*\//, '')))].sort();
  return `The lab is offline, but serves k8s.io/examples and the releases of ${names.join(', ')}.`;
}

/**
 * Returns the response for the URL of a manifest, chart or signing key. Any other file on a known site gets a 404 with
 * a notice. Returns undefined for home pages and for other sites.
 */
export function servePublishedUrl(address: string): WebResponse | undefined {
  const response = findPublishedResponse(address);
  const [, host = '', path = ''] = /^https?:\/\/([^/:?#]*)[^/?#]*([^?#]*)/.exec(address) ?? [];
  if ((response && response.status !== 404) || !isKnownSite(host)) return response;
  // Hosts such as get.k3s.io serve an installation script in place of a home page.
  if (path.length <= 1 && !host.startsWith('get.')) return undefined;
  const notice = explainUnresolvedHost(host) ?? formatLimitNotice('this URL', describeAlternatives(address));
  return { ...file(undefined), notice };
}

/** Like `servePublishedUrl`, but follows redirects. */
export function download(address: string): Download | undefined {
  const response = servePublishedUrl(address);
  const next = response?.headers?.Location;
  return next === undefined
    ? response && { code: response.status, text: response.body, notice: response.notice }
    : download(next);
}
