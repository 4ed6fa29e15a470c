// Lists and searches the documentation pages, and finds the pages related to a lab.

import { hasOneCause, listOpenChecks, selectPassages } from '../diagnosis/passages.ts';
import type { TaskDocs } from '../diagnosis/text/teaching.ts';
import { parseGeneratedId } from '../families/id.ts';
import {
  type CheckResult,
  type DocsLink,
  type DocsPage,
  type FoundPage,
  type Lab,
  relatedPagesFor,
  searchPages,
} from '../labs/index.ts';
import { type DocsPassage, findPassage } from '../labs/pages/passages.ts';
import type { SessionStore } from './sessionStore.ts';

type LabTopics = Pick<Lab, 'pages' | 'competency' | 'skills'>;

export class DocsCatalog {
  constructor(private readonly store: Pick<SessionStore, 'pages'>) {}

  all(): readonly DocsPage[] {
    return this.store.pages();
  }

  /** `isClosed` is the result of `Session.areDocsSectionsClosed`. */
  search(query: string, isClosed = false): FoundPage[] {
    return searchPages(this.all(), query, isClosed);
  }

  /** Returns the pages related to a lab. A generated task that lists none gets those for its main skill. */
  for(lab: LabTopics & Pick<Lab, 'id'>): DocsPage[] {
    const pages = parseGeneratedId(lab.id) && !lab.pages ? this.forSkills(lab.skills?.slice(0, 1)) : [];
    return pages.length > 0 ? pages : relatedPagesFor(lab, this.all());
  }

  /** Like `for`, but a task that lists no pages gets those for its skills, if there are any. */
  forTask(lab: LabTopics): DocsPage[] {
    const pages = lab.pages ? [] : this.forSkills(lab.skills);
    return this.withSeeAlso(pages.length > 0 ? pages : relatedPagesFor(lab, this.all()));
  }

  /** Returns the passage of the first open item. Without `results`, that is the first item. */
  findOpenPassage(
    lab: Lab,
    results: readonly CheckResult[] | undefined,
    isCauseNamed: boolean,
  ): DocsPassage | undefined {
    const { first, cause } = selectPassages(lab, listOpenChecks(lab, results));
    // The cause that was named may be that of another item.
    return findPassage(this.all(), (isCauseNamed && hasOneCause(lab) && cause) || first);
  }

  /** The pages in which a diagnosis looks for a field. Those of an incident's skills would reveal its other faults. */
  forDiagnosis(lab: Lab): TaskDocs {
    return { all: this.all(), related: lab.incident ? [] : this.forTask(lab) };
  }

  /** Returns the pages that cite the same documentation as these links, or else the best match for each title. */
  linkedBy(links: readonly DocsLink[]): DocsPage[] {
    const pageOf = ({ url }: DocsLink): string => url.replace(/\/?(#.*)?$/, '');
    const cites = (link: DocsLink) => (page: DocsPage) => page.docs?.some((own) => pageOf(own) === pageOf(link));
    const citing = links.flatMap((link) => this.all().filter(cites(link)));
    return this.withSeeAlso(
      citing.length > 0 ? citing : links.flatMap(({ title }) => this.search(title)[0]?.page ?? []),
    );
  }

  private withSeeAlso(pages: readonly DocsPage[]): DocsPage[] {
    const others = this.all().filter(({ id }) => pages.some(({ seeAlso }) => seeAlso?.includes(id)));
    return [...new Set([...pages, ...others])];
  }

  private forSkills(skills: readonly string[] = []): DocsPage[] {
    return [...new Set(skills.flatMap((skill) => this.all().filter((page) => page.skills?.includes(skill))))];
  }
}
