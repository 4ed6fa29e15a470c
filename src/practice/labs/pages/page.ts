// The types and helpers for a documentation page: text about Kubernetes, with manifests and commands to copy.
import type { ProfileName } from '#cluster/profiles/names.ts';
import { type DocsLink, domains, type Lab } from '../lab.ts';

/** The page directories, in listing order. */
export const pageGroups = { kubectl: 'kubectl', ...domains } as const;

export type PageGroup = keyof typeof pageGroups;

/** An official page that tasks cite, with the term that finds it. */
interface PassageSource extends DocsLink {
  /** The IDs of the sections that end with it. */
  passages: readonly string[];
}

/** The most links that are shown below a passage. */
export const maxPassageLinks = 2;

export interface DocsPage {
  id: string;
  /** The pages of the tutorials are derived from their steps, and have no directory. */
  group: PageGroup | 'tutorials';
  title: string;
  /** The competency that the page covers, as worded in the curriculum. Undefined if it applies to all of them. */
  competency?: string;
  /** The IDs of the skills that the page explains, main skill first. */
  skills?: readonly string[];
  /** The cluster profile on which the page's examples work unchanged. */
  profile: ProfileName;
  /** The ID of a page whose commands must run first on a new cluster. */
  after?: string;
  /** The IDs of the pages that a task is offered together with this one. */
  seeAlso?: readonly string[];
  /** Further search keywords. */
  keywords: readonly string[];
  /** An exam offers the page for the tasks that have one of these links. */
  docs?: readonly DocsLink[];
  sources?: readonly PassageSource[];
  /** The IDs of the sections that the real exam's documentation lacks. Tests and exams close them. */
  memorize?: readonly string[];
  /** Markdown. */
  text: string;
}

/** A part of a page: prose or a fenced code block. */
export interface PagePart {
  /**
   * The info string of the code block: `yaml` can be applied, `bash` can be run, `bash on node01` runs on that host,
   * and `yaml fragment` is part of a larger manifest.
   */
  fence?: string;
  text: string;
}

/** Splits a page into its parts, in order. */
export const splitPageParts = ({ text }: Pick<DocsPage, 'text'>): PagePart[] =>
  text.split(/^(```.*\n[\s\S]*?^```)$/m).flatMap((piece): PagePart[] => {
    const [, fence, inside] = /^```(.*)\n([\s\S]*)```$/.exec(piece) ?? [];
    if (fence !== undefined && inside !== undefined) return [{ fence, text: inside }];
    return piece.trim() === '' ? [] : [{ text: piece.trim() }];
  });

export const formatBashFence = (host: string | undefined): string => (host ? `bash on ${host}` : 'bash');

/** The host on which a block's commands run, or undefined for the base host. */
export const codeBlockHost = ({ fence = '' }: PagePart): string | undefined => /^bash on (\S+)$/.exec(fence)?.[1];

/** The lines of a code block as they are displayed. */
export function codeBlockLines(part: PagePart): string[] {
  const host = codeBlockHost(part);
  return [...(host ? [`# on ${host}`] : []), ...part.text.trimEnd().split('\n')];
}

/** The first sentence of a page, without Markdown formatting. */
export const firstSentence = ({ text }: Pick<DocsPage, 'text'>): string =>
  /^.*?[.:](?=\s|$)/.exec(text.trim().replace(/[`*]/g, '').replace(/\s+/g, ' '))?.[0] ?? '';

/** The file name for a manifest, taken from the name of its first object. */
export const manifestFileName = ({ id }: Pick<DocsPage, 'id'>, manifest: string): string =>
  `${/^metadata:\n(?: {2}.*\n)*? {2}name: *([\w.-]+)/m.exec(manifest)?.[1] ?? id}.yaml`;

/** The pages related to a lab: those that it lists, or else the first page for its competency. */
export function relatedPagesFor(
  { pages: named, competency }: Pick<Lab, 'pages' | 'competency'>,
  pages: readonly DocsPage[],
): DocsPage[] {
  if (named) return named.flatMap((id) => pages.find((page) => page.id === id) ?? []);
  return pages.filter((page) => page.competency === competency).slice(0, 1);
}
