// The Linux binaries of cfssl, which the documentation's certificate pages download.
import { elfHeader } from '#lib/formats/elf.ts';
import type { Project } from './project.ts';

export const cfsslProject: Project = {
  repository: 'cloudflare/cfssl',
  tags: /^v1\.(4\.1|5\.0|6\.[0-5])$/,
  newest: 'v1.6.5',
  attached: (tag) =>
    Object.fromEntries(
      ['cfssl', 'cfssljson', 'cfssl-certinfo'].map((name) => [
        `${name}_${tag.slice(1)}_linux_amd64`,
        () => elfHeader + name,
      ]),
    ),
};
