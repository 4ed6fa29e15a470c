// The Debian packages of cri-dockerd, for every release and distribution.
import type { Project } from './project.ts';

const distributions = [
  ...['buster', 'bullseye', 'bookworm', 'trixie'].map((name) => `debian-${name}`),
  ...['bionic', 'focal', 'jammy', 'noble'].map((name) => `ubuntu-${name}`),
];

/** Builds a .deb file that dpkg can read. It contains only the control file. */
const packageFile = (version: string): string =>
  `!<arch>\ndebian-binary\n2.0\ncontrol.tar.xz\nPackage: cri-dockerd\nVersion: ${version}\nArchitecture: amd64\ndata.tar.xz\n`;

export const criDockerdProject: Project = {
  repository: 'Mirantis/cri-dockerd',
  tags: /^v0\.[2-4]\.\d+$/,
  newest: 'v0.3.21',
  attached: (tag) =>
    Object.fromEntries(
      distributions
        .map((distribution) => `${tag.slice(1)}.3-0.${distribution}`)
        .map((version) => [`cri-dockerd_${version}_amd64.deb`, () => packageFile(version)]),
    ),
};
