// Helm's installer scripts, and the release archives on get.helm.sh. Every archive contains the simulated helm.
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { elfHeader } from '#lib/formats/elf.ts';
import { packTar } from '#lib/formats/tar.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { WebResponse } from '#lib/wire/index.ts';
import { currentRelease } from '#releases/index.ts';
import type { Project } from './project.ts';

/** The last release of each major version. That of Helm 4 is the one that the current release simulates. */
const latest = { 3: 'v3.20.0', 4: currentRelease.tools.helm.build.Version };

const installer = (major: keyof typeof latest): string => `#!/usr/bin/env bash
# Installs Helm ${major}. Options: --version VERSION, --no-sudo
set -e
: "\${HELM_INSTALL_DIR:=/usr/local/bin}" "\${USE_SUDO:=true}"
while [ $# -gt 0 ]; do
  case $1 in
    --version | -v) DESIRED_VERSION=$2; shift ;;
    --no-sudo) USE_SUDO=false ;;
    *) echo "Accepted cli arguments are: [--version|-v <desired_version>] [--no-sudo]"; exit 1 ;;
  esac
  shift
done
tag=\${DESIRED_VERSION:-${latest[major]}}
tag=v\${tag#v}
if [ -f "$HELM_INSTALL_DIR/helm" ]; then
  installed=$("$HELM_INSTALL_DIR/helm" version --template='{{ .Version }}')
  if [ "$installed" = "$tag" ]; then
    echo "Helm $tag is already \${DESIRED_VERSION:-latest}"
    exit 0
  fi
  echo "Helm $tag is available. Changing from version $installed."
fi

archive=helm-$tag-linux-amd64.tar.gz
directory=$(mktemp -d)
trap 'status=$?; rm -rf "$directory"; [ $status = 0 ] || echo "Failed to install helm"' EXIT
cd "$directory"
echo "Downloading https://get.helm.sh/$archive"
curl -fsSLO "https://get.helm.sh/$archive"
printf 'Verifying checksum... '
[ "$(sha256sum "$archive" | cut -d' ' -f1)" = "$(curl -fsSL "https://get.helm.sh/$archive.sha256")" ]
echo Done.
tar -xzf "$archive"
echo "Preparing to install helm into $HELM_INSTALL_DIR"
if [ "$(id -u)" != 0 ] && [ "$USE_SUDO" = true ]; then
  sudo cp linux-amd64/helm "$HELM_INSTALL_DIR/helm"
else
  cp linux-amd64/helm "$HELM_INSTALL_DIR/helm"
fi
echo "helm installed into $HELM_INSTALL_DIR/helm"
`;

export const helmProject: Project = {
  repository: 'helm/helm',
  tags: /^v[34]\.\d+\.\d+$/,
  newest: latest[4],
  files: { 'scripts/get-helm-3': () => installer(3), 'scripts/get-helm-4': () => installer(4) },
};

function buildArchive(): string {
  const at = Date.parse('2026-03-01T12:00:00Z');
  const entries = [
    { name: 'linux-amd64', directory: true, text: '', mode: 0o755, at },
    { name: 'linux-amd64/helm', directory: false, text: `${elfHeader}helm`, mode: 0o755, at },
  ];
  return gzipSync(Buffer.from(packTar(entries), 'latin1')).toString('latin1');
}

const text = (body: string): WebResponse => ({ status: 200, body, headers: { 'Content-Type': 'text/plain' } });

/** Returns undefined for a URL that is not a release file for Linux on AMD64. */
export function serveHelmRelease(url: string): WebResponse | undefined {
  const pointer = /^https:\/\/get\.helm\.sh\/helm([34]?)-latest-version$/.exec(url);
  if (pointer) return text(`${latest[pointer[1] === '3' ? 3 : 4]}\n`);

  const [, name, tag, suffix] =
    /^https:\/\/get\.helm\.sh\/(helm-(v[34]\.\d+\.\d+)-linux-amd64\.tar\.gz)(\.sha256|\.sha256sum)?$/.exec(url) ?? [];
  if (!name) return undefined;

  const body = buildArchive();
  const checksum = createHash('sha256').update(Buffer.from(body, 'latin1')).digest('hex');
  if (suffix) return text(suffix === '.sha256' ? `${checksum}\n` : `${checksum}  ${name}\n`);

  const notice = tag === latest[4] ? undefined : formatLimitNotice(`Helm ${tag}`, `The archive contains ${latest[4]}.`);
  return { status: 200, body, headers: { 'Content-Type': 'application/x-tar' }, notice };
}
