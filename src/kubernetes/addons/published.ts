// Serves manifests at their commonly used URLs, without any real network access. To support another project, add an
// entry to `projects`.
import type { KubeObject } from '../apimachinery/object.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { WebResponse } from '#lib/wire/index.ts';
import { calico, addCommentedPoolCidr } from './calico/manifest.ts';
import { serveChartUrl } from './charts/index.ts';
import { customResources, hasSeparateCrdManifest, tigeraDefinitions, tigeraOperator } from './calico/operator.ts';
import { parseExampleUrl, readExample } from './examples/index.ts';
import { flannel } from './flannel.ts';
import { gatewayApi } from './gatewayApi.ts';
import { ingressNginx } from './ingressNginx.ts';
import { localPath } from './localPath.ts';
import { metallb } from './metallb.ts';
import { metricsServer } from './metricsServer.ts';
import { nginxGateway, nginxGatewayDefinitions } from './nginxGateway.ts';
import { weave } from './weave.ts';

/** Returns a file's contents in the tagged release, or undefined if that release has no such file. */
type Manifest = (tag: string) => string | undefined;

interface Project {
  /** The GitHub repository, as `owner/name`. */
  repository: string;
  /** Matches the release tags. `newest` is the latest tag, which is also served for branches. */
  tags: RegExp;
  newest: string;
  /** Release assets by file name. */
  attached?: Readonly<Record<string, Manifest>>;
  /** Files in the repository, by path. */
  files?: Readonly<Record<string, Manifest>>;
  /** Legacy documentation URLs, each with the tag and file that it serves. */
  elsewhere?: readonly (readonly [address: RegExp, tag: string, path: string])[];
}

const documents = (objects: readonly KubeObject[]): string => objects.map(toYaml).join('---\n');

const flannelManifest: Manifest = (tag) =>
  documents(flannel({ version: tag, plugin: Number(tag.split('.')[1]) < 28 ? 'v1.8.0-flannel1' : 'v1.9.1-flannel3' }));
const calicoManifest: Manifest = (tag) => addCommentedPoolCidr(documents(calico(tag)));

/** Builds a .deb stub that dpkg can read. It contains only the control file. */
const packageFile = (name: string, version: string): string =>
  `!<arch>\ndebian-binary\n2.0\ncontrol.tar.xz\nPackage: ${name}\nVersion: ${version}\nArchitecture: amd64\ndata.tar.xz\n`;

const criDockerdVersion = '0.3.21.3-0.debian-bookworm';

const projects: readonly Project[] = [
  {
    repository: 'Mirantis/cri-dockerd',
    tags: /^v0\.3\.21$/,
    newest: 'v0.3.21',
    attached: { [`cri-dockerd_${criDockerdVersion}_amd64.deb`]: () => packageFile('cri-dockerd', criDockerdVersion) },
  },
  {
    repository: 'flannel-io/flannel',
    tags: /^v0\.2\d\.\d+$/,
    newest: 'v0.28.9',
    attached: { 'kube-flannel.yml': flannelManifest },
    files: { 'Documentation/kube-flannel.yml': flannelManifest },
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
    attached: { 'components.yaml': (tag) => documents(metricsServer(tag)) },
  },
  {
    repository: 'rancher/local-path-provisioner',
    tags: /^v0\.0\.\d+$/,
    newest: 'v0.0.32',
    files: { 'deploy/local-path-storage.yaml': (tag) => documents(localPath(tag)) },
  },
  {
    repository: 'kubernetes/ingress-nginx',
    tags: /^controller-v1\.\d+\.\d+$/,
    newest: 'controller-v1.14.1',
    files: {
      'deploy/static/provider/cloud/deploy.yaml': (tag) =>
        documents(ingressNginx({ version: tag.replace('controller-', '') })),
      'deploy/static/provider/baremetal/deploy.yaml': (tag) =>
        documents(ingressNginx({ version: tag.replace('controller-', ''), service: 'NodePort' })),
    },
  },
  {
    repository: 'metallb/metallb',
    tags: /^v0\.1[3-5]\.\d+$/,
    newest: 'v0.15.3',
    files: { 'config/manifests/metallb-native.yaml': (tag) => documents(metallb(tag)) },
  },
  {
    repository: 'nginx/nginx-gateway-fabric',
    tags: /^v2\.\d+\.\d+$/,
    newest: 'v2.7.2',
    files: {
      'deploy/crds.yaml': () => documents(nginxGatewayDefinitions()),
      'deploy/default/deploy.yaml': (tag) => documents(nginxGateway({ version: tag.slice(1) })),
      'deploy/nodeport/deploy.yaml': (tag) => documents(nginxGateway({ version: tag.slice(1), service: 'NodePort' })),
    },
  },
  {
    repository: 'kubernetes-sigs/gateway-api',
    tags: /^v1\.[0-6]\.\d+$/,
    newest: 'v1.6.1',
    attached: {
      'standard-install.yaml': (tag) => documents(gatewayApi(tag)),
      'experimental-install.yaml': (tag) => documents(gatewayApi(tag, 'experimental')),
    },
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
  /^(refs\/heads\/)?(master|main|HEAD)$/.test(reference) ? newest : tags.exec(reference.replace('refs/tags/', ''))?.[0];

function serveReleaseAsset(
  { repository, tags, newest, attached = {} }: Project,
  [release = '', tag = '', name = '']: readonly string[],
  isStored: boolean,
): WebResponse | undefined {
  const manifest = attached[name];
  if (!manifest) return undefined;
  if (release === 'latest' && tag === 'download')
    return redirectTo(`${github}/${repository}/releases/download/${newest}/${name}`);
  if (!tags.test(tag)) return file(undefined);
  return isStored ? file(manifest(tag)) : redirectTo(`${assets}/${repository}/download/${tag}/${name}`);
}

/** Serves a repository file, given a path such as `main/deploy/x.yaml` or `refs/tags/v1.0.0/deploy/x.yaml`. */
function serveRepositoryFile(project: Project, refAndPath: string): WebResponse | undefined {
  const path = Object.keys(project.files ?? {}).find((each) => refAndPath.endsWith(`/${each}`));
  if (path === undefined) return undefined;
  const tag = tagOf(project, refAndPath.slice(0, -path.length - 1));
  return file(tag && project.files?.[path]?.(tag));
}

function serveProjectUrl(project: Project, url: string): WebResponse | undefined {
  const { repository, elsewhere = [], files = {} } = project;
  const below = (root: string): string | undefined =>
    url.startsWith(`${root}/${repository}/`) ? url.slice(root.length + repository.length + 2) : undefined;
  const [page, text, asset] = [below(github), below(raw), below(assets)];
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

/** Returns the response for the URL of a manifest, chart or signing key, or undefined for any other URL. */
export function servePublishedUrl(address: string): WebResponse | undefined {
  const url = address.replace(/^http:/, 'https:').replace(/[?#].*$/, '');
  if (keys.test(url)) return file(keyOf(url));
  const example = parseExampleUrl(url);
  if (example !== undefined) return file(readExample(example));
  for (const project of projects) {
    const response = serveProjectUrl(project, url);
    if (response) return response;
  }
  return serveChartUrl(address.replace(/^https?:\/\//, ''));
}

/** Like `servePublishedUrl`, but follows redirects. */
export function download(address: string): { code: number; text: string } | undefined {
  const response = servePublishedUrl(address);
  const next = response?.headers?.Location;
  return next === undefined ? response && { code: response.status, text: response.body } : download(next);
}
